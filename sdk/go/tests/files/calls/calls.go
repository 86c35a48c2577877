// Package calls uses files in many ways, and prints results that must be equal on Linux and under raftsim.
package calls

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Run needs an empty working directory.
func Run() {
	for i, part := range []func(){contents, sizes, names, directories, roots, descriptors, locks, mappings, stacks, system} {
		directory := fmt.Sprint("part", i)
		must(os.Mkdir(directory, 0o755))
		must(os.Chdir(directory))
		part()
		must(os.Chdir(".."))
	}
	show("done")
}

func show(values ...any) { fmt.Printf("= %q\n", strings.TrimSpace(fmt.Sprintln(values...))) }

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func get[T any](value T, err error) T      { must(err); return value }
func errorOf[T any](_ T, err error) error  { return err }
func text(path string) string              { return string(get(os.ReadFile(path))) }
func write(path, text string)              { must(os.WriteFile(path, []byte(text), 0o644)) }
func open(path string, flags int) *os.File { return get(os.OpenFile(path, flags, 0o644)) }

func tree(path string) (list []string) {
	must(filepath.WalkDir(path, func(path string, entry fs.DirEntry, err error) error {
		list = append(list, fmt.Sprint(path, " ", entry.Type()))
		return err
	}))
	return list
}

func contents() {
	f, buffer := get(os.Create("f")), make([]byte, 8)
	show(f.WriteString("hello world"))
	show(f.WriteAt([]byte("!"), 13))
	show(f.Read(buffer))
	show(f.Read(buffer))
	show(f.Seek(-4, io.SeekEnd))
	show(f.Seek(-11, io.SeekCurrent))
	show(f.ReadAt(buffer, 9))
	show(f.Seek(20, unix.SEEK_DATA))
	show(f.Seek(0, unix.SEEK_HOLE))
	show(f.Sync(), unix.Fdatasync(int(f.Fd())), f.SetDeadline(time.Now()), f.Close(), f.Close(), text("f"))

	first, second := open("f", os.O_WRONLY|os.O_APPEND|os.O_SYNC), open("f", os.O_RDWR|os.O_APPEND)
	show(errorOf(first.WriteString("1")), errorOf(second.WriteString("2")), errorOf(first.WriteString("3")), text("f"))
	show(errorOf(first.Read(buffer)), errorOf(open("f", os.O_RDONLY).WriteString("x")))
	show(io.Copy(get(os.Create("copy")), open("f", os.O_RDONLY)))

	v := int(open("vector", os.O_RDWR|os.O_CREATE).Fd())
	show(unix.Writev(v, [][]byte{[]byte("ab"), nil, []byte("cde")}))
	show(unix.Pwritev(v, [][]byte{[]byte("X"), []byte("Y")}, 1))
	show(unix.Preadv(v, [][]byte{buffer[:2], buffer[4:]}, 0))
	show(buffer, errorOf(unix.Pread(v, buffer, -1)))
}

func sizes() {
	f := get(os.Create("f"))
	size := func() int64 { return get(f.Stat()).Size() }
	show(unix.Fallocate(int(f.Fd()), 0, 10, 90), size())
	show(syscall.Fallocate(int(f.Fd()), unix.FALLOC_FL_KEEP_SIZE, 0, 500), size())
	show(unix.Fallocate(int(f.Fd()), 0, 0, 0), f.Truncate(-1), f.Truncate(3), size())
	show(os.Truncate("f", 5), size(), os.Truncate("missing", 0), os.Truncate(".", 0), open("f", os.O_RDONLY).Truncate(0))
	open("f", os.O_WRONLY|os.O_TRUNC)
	show(size(), f.Chmod(0o644), os.Chmod("missing", 0o644), os.Chtimes("f", time.Now(), time.Now()))
}

func names() {
	write("a", "A")
	must(os.MkdirAll("d/e", 0o755))
	for _, path := range []string{"", "missing", "a/", "a/b", "a/..", "missing/../a", "d/../a", "d//e/.", "./d/"} {
		show(path, errorOf(os.Stat(path)), errorOf(os.Open(path)))
	}
	for _, path := range []string{"a", "d", "new/", "missing/new"} {
		show(errorOf(os.OpenFile(path, os.O_CREATE|os.O_EXCL, 0o644)), errorOf(os.OpenFile(path, os.O_RDWR, 0)))
	}
	show(errorOf(os.OpenFile("a", syscall.O_DIRECTORY, 0)), errorOf(os.ReadFile("d")), errorOf(os.ReadDir("a")))
	show(os.Mkdir("a", 0o755), os.Mkdir("d/.", 0o755), os.MkdirAll("a/b", 0o755), os.Mkdir("x/y", 0o755))
	show(os.Remove("d"), os.Remove("missing"), syscall.Unlink("d"), syscall.Rmdir("a"), syscall.Rmdir("d/e/."))
	show(os.Link("a", "b"), os.Link("a", "b"), os.Link("d", "c"), os.SameFile(get(os.Stat("a")), get(os.Lstat("b"))))
	show(get(os.Stat("a")).Sys().(*syscall.Stat_t).Nlink, errorOf(os.Readlink("a")), errorOf(os.Readlink("missing")))
	show(syscall.Rename("a", "d"), syscall.Rename("d", "a"), syscall.Rename("d", "d/e/f"), os.Rename("missing", "x"))
	show(unix.Renameat2(unix.AT_FDCWD, "a", unix.AT_FDCWD, "b", unix.RENAME_NOREPLACE))
	show(unix.Access("a", unix.W_OK), unix.Access("a", unix.X_OK), unix.Access("missing", unix.R_OK))
	show(filepath.EvalSymlinks("d/e/../e"))

	write("c", "C")
	old := open("c", os.O_RDONLY)
	show(os.Rename("a", "c"), text("c"), string(get(io.ReadAll(old))), get(old.Stat()).Sys().(*syscall.Stat_t).Nlink)
	show(tree("."), os.RemoveAll("d"), os.RemoveAll("d"), tree("."))
}

func directories() {
	must(os.MkdirAll("d/e", 0o755))
	for i := range 300 { // Their names fill several buffers.
		write(fmt.Sprintf("d/e/%040d", i), "")
	}
	d := open("d/e", os.O_RDONLY)
	show(len(get(d.Readdirnames(7))), len(get(d.ReadDir(-1))), errorOf(d.Readdir(1)))
	show(errorOf(d.Seek(0, io.SeekStart)), len(get(d.Readdir(-1))), len(get(filepath.Glob("d/*/*9"))))

	show(os.Rename("d", "moved"), d.Sync(), unix.Mkdirat(int(d.Fd()), "new", 0o755), get(os.Stat("moved/e/new")).IsDir())
	show(d.Chdir(), filepath.Base(filepath.Dir(get(os.Getwd()))), os.Chdir("../.."), os.Chdir("missing"))
	show(os.RemoveAll("moved"), tree("."), unix.Mkdirat(int(d.Fd()), "new", 0o755), d.Close())

	first, second := get(os.CreateTemp(".", "t*")), get(os.CreateTemp(".", "t*"))
	temporary := get(os.MkdirTemp("", "t"))
	show(first.Name() == second.Name(), filepath.Dir(temporary) == os.TempDir(), os.Remove(temporary))
}

func roots() {
	must(os.Mkdir("r", 0o755))
	r := get(os.OpenRoot("r"))
	show(r.MkdirAll("a/b", 0o755), r.WriteFile("a/b/f", []byte("F"), 0o644), r.Rename("a/b/f", "a/../g"), r.Link("g", "h"))
	show(string(get(r.ReadFile("h"))), errorOf(r.Open("../r")), errorOf(r.Stat("missing")), r.Chmod("g", 0o644))
	show(os.CopyFS("copy", r.FS()), r.RemoveAll("a"), r.Remove("g"), r.Close(), tree("."))
}

func descriptors() {
	f := get(syscall.Open("f", syscall.O_RDWR|syscall.O_CREAT, 0o644))
	second := get(syscall.Dup(f))
	show(errorOf(syscall.Write(f, []byte("ab"))), syscall.Close(f), errorOf(syscall.Write(second, []byte("c"))), text("f"))
	show(syscall.Close(f), syscall.Fsync(f), syscall.Fsync(-1), get(unix.FcntlInt(uintptr(second), unix.F_GETFL, 0))&unix.O_ACCMODE)
	other := open("other", os.O_RDWR|os.O_CREATE)
	show(unix.Dup3(second, int(other.Fd()), 0), errorOf(other.WriteString("d")), text("f"), text("other"))
	show(errorOf(unix.IoctlGetTermios(second, unix.TCGETS)), errorOf(os.NewFile(uintptr(second), "f").WriteString("e")), text("f"))
	_, _, errno := syscall.Syscall(syscall.SYS_FTRUNCATE, other.Fd(), 2, 0)
	show(errno == 0, text("f"))
	for range 500 { // More than the host has.
		open("f", os.O_RDONLY)
	}
}

func locks() {
	a, b := open("f", os.O_RDWR|os.O_CREATE).Fd(), open("f", os.O_RDWR)
	flock := func(f uintptr, how int) error { return syscall.Flock(int(f), how|syscall.LOCK_NB) }
	show(flock(a, syscall.LOCK_SH), flock(b.Fd(), syscall.LOCK_SH), flock(a, syscall.LOCK_EX), flock(b.Fd(), syscall.LOCK_EX), flock(a, 0))
	fcntl := func(f uintptr, command int, kind int16, start, length int64) string {
		l := syscall.Flock_t{Type: kind, Start: start, Len: length}
		err := syscall.FcntlFlock(f, command, &l)
		return fmt.Sprint(err, l.Type, l.Start, l.Len)
	}
	show(fcntl(a, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 10), fcntl(b.Fd(), unix.F_OFD_SETLK, unix.F_RDLCK, 9, 0))
	show(fcntl(a, unix.F_OFD_SETLK, unix.F_UNLCK, 3, 4), fcntl(b.Fd(), unix.F_OFD_GETLK, unix.F_RDLCK, 4, 0))
	show(fcntl(b.Fd(), unix.F_SETLK, unix.F_WRLCK, 4, 2), fcntl(a, unix.F_SETLK, unix.F_WRLCK, 4, 2), fcntl(a, unix.F_SETLK, unix.F_WRLCK, 0, 1))
	show(fcntl(a, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 0))
	time.AfterFunc(time.Millisecond, func() { b.Close() })
	show(syscall.Flock(int(a), syscall.LOCK_EX), fcntl(a, unix.F_OFD_SETLKW, unix.F_WRLCK, 0, 0))
}

func mappings() {
	const readWrite = unix.PROT_READ | unix.PROT_WRITE
	page := os.Getpagesize()
	write("f", "abcdef")
	f := open("f", os.O_RDWR)
	view := get(syscall.Mmap(int(f.Fd()), 0, 1<<32, unix.PROT_READ, unix.MAP_SHARED))
	show(unix.Madvise(view, unix.MADV_DONTNEED), errorOf(f.WriteAt([]byte("XY"), 5)), string(view[:8]))
	show(f.Truncate(2), f.Truncate(int64(2*page)), string(view[:4]))

	shared := get(unix.Mmap(int(f.Fd()), int64(page), page, readWrite, unix.MAP_SHARED))
	private := get(unix.Mmap(int(f.Fd()), 0, page, readWrite, unix.MAP_PRIVATE))
	shared[1], private[0] = 'S', 'P'
	show(unix.Msync(shared, unix.MS_SYNC), view[page+1], view[0], unix.Munmap(private))
	shared[2] = 'T'
	show(text("f")[page:page+4], f.Truncate(int64(3*page)), f.Close())
	shared = get(unix.Mremap(shared, 2*page, unix.MREMAP_MAYMOVE))
	shared[page] = 'U'
	show(shared[2])
	show(unix.Munmap(shared), view[2*page])
	show(syscall.Munmap(view))

	readOnly := open("f", os.O_RDONLY)
	show(errorOf(unix.Mmap(int(readOnly.Fd()), 0, page, readWrite, unix.MAP_SHARED)))
	show(errorOf(unix.Mmap(int(readOnly.Fd()), 1, page, unix.PROT_READ, unix.MAP_SHARED)), readOnly.Close())
	show(unix.Munmap(get(unix.Mmap(-1, 0, page, readWrite, unix.MAP_PRIVATE|unix.MAP_ANON))))
}

// stacks makes calls with buffers on the stack at every depth, so that the stack moves during some of them.
func stacks() {
	write("f", "12345678")
	f, wrong := open("f", os.O_RDONLY), 0
	defer f.Close()
	for depth := range 1200 { // The deepest needs more than the 16 KiB with which a goroutine starts.
		done := make(chan bool)
		go descend(depth, func() {
			defer close(done)
			var buffer [8]byte
			var name unix.Utsname
			if depth%2 == 0 && (unix.Uname(&name) != nil || name.Sysname[0] != 'L') {
				wrong++
			}
			unix.Syscall6(unix.SYS_PREAD64, f.Fd(), uintptr(unsafe.Pointer(&buffer)), 8, 0, 0, 0)
			if string(buffer[:]) != "12345678" {
				wrong++
			}
		})
		<-done
	}
	show(wrong, "wrong results")
}

//go:noinline
func descend(depth int, f func()) {
	if depth > 0 {
		descend(depth-1, f)
	} else {
		f()
	}
}

func system() {
	buffer := []byte{1, 1}
	show(get(open("/dev/zero", os.O_RDONLY).Read(buffer)), buffer, text(os.DevNull), os.WriteFile(os.DevNull, buffer, 0))
	show(get(open("/dev/urandom", os.O_RDONLY).Read(buffer)), get(unix.Getrandom(buffer, 0)), get(io.ReadAll(os.Stdin)))
	var disk unix.Statfs_t
	show(unix.Statfs(".", &disk), disk.Bavail > 0, unix.Statfs("missing", &disk), syscall.Kill(os.Getpid(), 0))
	zone, err := time.LoadLocation("Asia/Tokyo")
	if show(err); err == nil {
		show(time.Unix(0, 0).In(zone))
	}
}
