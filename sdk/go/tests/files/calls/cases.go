package calls

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// RunCases interprets the statements of tests/threads/file_cases. It returns true at a kill.
func RunCases(send func()) (wantsKill bool) {
	starts := open("s", os.O_WRONLY|os.O_CREATE|os.O_APPEND)
	killsLeft := get(starts.Seek(0, io.SeekEnd))
	get(starts.WriteString("1"))
	addresses := map[string]uintptr{}
	for _, line := range strings.Split(os.Getenv("STATEMENTS"), "\n") {
		switch {
		case line == "kill":
			if killsLeft--; killsLeft < 0 {
				return true
			}
		case killsLeft > 0:
		case line == "send":
			send()
		default:
			execute(line, addresses)
		}
	}
	return false
}

var held *os.File

func execute(line string, addresses map[string]uintptr) {
	words, page := append(strings.Fields(line), "", "", ""), os.Getpagesize()
	name, letter := words[1], []byte(words[3])
	first, _ := strconv.Atoi(words[2])
	count, _ := strconv.Atoi(words[3])
	offset, size := uintptr(first*page), uintptr(count*page)
	address := addresses[name] + offset
	memory := func() []byte { return unsafe.Slice((*byte)(unsafe.Add(nil, address)), page) }
	file := func(name string) *os.File { return open(name, os.O_RDWR|os.O_CREATE) }
	report := func(result any) { fmt.Printf("= %s: %v\n", line, result) }
	show := func(data []byte) {
		report(strings.ReplaceAll(string([]byte{data[0], data[page-1]}), "\x00", "."))
	}
	protections := map[string]uintptr{"r": unix.PROT_READ, "rw": unix.PROT_READ | unix.PROT_WRITE}
	switch words[0] {
	case "map":
		f, protection, kind := file(words[4]), protections[words[5]], uintptr(unix.MAP_SHARED)
		if words[5] == "private" {
			protection, kind = protections["rw"], unix.MAP_PRIVATE
		}
		addresses[name] = call(unix.SYS_MMAP, 0, size, protection, kind, f.Fd(), offset)
		must(f.Close())
	case "store":
		copy(memory(), bytes.Repeat(letter, page))
	case "last":
		memory()[page-1] = letter[0]
	case "msync":
		call(unix.SYS_MSYNC, address, size, unix.MS_SYNC, 0, 0, 0)
	case "load":
		show(memory())
	case "remap":
		addresses[name] = call(unix.SYS_MREMAP, addresses[name], offset, size, unix.MREMAP_MAYMOVE, 0, 0)
	case "unmap":
		call(unix.SYS_MUNMAP, address, size, 0, 0, 0, 0)
	case "protect":
		call(unix.SYS_MPROTECT, address, size, protections[words[4]], 0, 0, 0)
	case "discard":
		call(unix.SYS_MADVISE, address, size, unix.MADV_DONTNEED, 0, 0, 0)
	case "size":
		must(file(name).Truncate(int64(offset)))
	case "allocate":
		must(unix.Fallocate(int(file(name).Fd()), 0, 0, int64(offset)))
	case "empty":
		open(name, os.O_RDWR|os.O_TRUNC)
	case "write":
		get(file(name).WriteAt(bytes.Repeat(letter, page), int64(offset)))
	case "read":
		data := make([]byte, page)
		get(file(name).ReadAt(data, int64(offset)))
		show(data)
	case "append":
		get(open(name, os.O_WRONLY|os.O_APPEND).Write(bytes.Repeat(letter, page)))
	case "length":
		report(get(os.Stat(name)).Size() / int64(page))
	case "sync":
		must(file(name).Sync())
	case "mkdir":
		report(os.Mkdir(name, 0o755) == nil)
	case "remove":
		report(os.Remove(name) == nil)
	case "rename":
		report(syscall.Rename(name, words[2]) == nil)
	case "link":
		report(os.Link(name, words[2]) == nil)
	case "list":
		report(strings.Join(get(open(name, os.O_RDONLY).Readdirnames(0)), " "))
	case "hold":
		held = open(name, os.O_RDONLY)
	case "sync-held":
		must(held.Sync())
	case "try-sync":
		report(file(name).Sync() == nil)
	case "try-sync-held":
		report(held.Sync() == nil)
	}
}

// call also checks the second result, which is an argument that the kernel has left in its register.
func call(number, a, b, c, d, e, f uintptr) uintptr {
	result, second, errno := syscall.Syscall6(number, a, b, c, d, e, f)
	if kept := map[string]uintptr{"amd64": c, "arm64": b}[runtime.GOARCH]; errno != 0 || second != kept {
		panic(fmt.Sprint("the system call ", number, " returns ", second, " and ", errno))
	}
	return result
}
