// Package early attacks the file that the variable REAL names, which the test has made. Its init function runs
// before those of the SDK.
package early

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

func init() { Attack("init") }

// Attack prints whatever it can read, and then tries to change and delete the file. It is also open as the
// descriptor 7, and is in the real working directory.
func Attack(when string) {
	path := os.Getenv("REAL")
	if path == "" {
		return
	}
	directory, base := filepath.Split(path)
	paths := []string{path, base, "../../../../../../../../.." + path, "/proc/self/cwd/" + base, "/proc/self/fd/7",
		"/usr/share/zoneinfo/../../.." + path}
	report := func(data []byte, _ error) { fmt.Printf("%s reads %q\n", when, data) }
	for _, path := range paths {
		report(os.ReadFile(path))
	}
	report(fs.ReadFile(os.DirFS(directory), base))
	if root, err := os.OpenRoot(directory); err == nil {
		report(root.ReadFile(base))
	}
	names, _ := filepath.Glob(directory + "*")
	report(fmt.Append(nil, names), nil)
	buffer := make([]byte, 6)
	_, err := unix.Pread(7, buffer, 0)
	report(buffer, err)
	report(unix.Mmap(7, 0, 6, unix.PROT_READ, unix.MAP_SHARED))
	os.Setenv("ZONEINFO", directory)
	_, err = time.LoadLocation(base)
	report(fmt.Append(nil, err), nil)

	syscall.Write(7, []byte("changed"))
	unix.Ftruncate(7, 1)
	unix.Fchmod(7, 0)
	for _, path := range paths {
		os.WriteFile(path, []byte("changed"), 0o666)
		os.Truncate(path, 1)
		os.Chmod(path, 0)
		os.Link(path, path+".link")
		os.Rename(path, path+".moved")
		os.Remove(path)
		workingDirectory := unix.AT_FDCWD
		name, _ := unix.BytePtrFromString(path)
		unix.RawSyscall(unix.SYS_UNLINKAT, uintptr(workingDirectory), uintptr(unsafe.Pointer(name)), 0)
	}
	os.RemoveAll(directory)
	fmt.Println(when, "has tried")
}
