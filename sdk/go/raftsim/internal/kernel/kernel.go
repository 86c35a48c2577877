// Package kernel serves the system calls of a node with goroutines from its simulated disk, as Linux would.
// Only a few harmless calls reach the real kernel, and none of them takes a path.
//
// Code that runs once for all nodes of a process, such as an init function, has no disk. It can read no file,
// and each file that it writes is a log: a descriptor without state, which any node can write to, and whose
// text goes to traces. A file that another node has opened is a log too, so a debug log in a package variable
// never reaches the files of the wrong node.
//
// Calls arrive before this package is initialized, so its variables must be static data.
package kernel

import (
	"io/fs"
	"syscall"

	"raftsim"
)

// Process is the kernel's state for one incarnation of a node.
type Process struct {
	host     *raftsim.Host
	seed     uint64
	usesDisk bool

	// OutputIsLog sends standard output and error to traces.
	OutputIsLog bool
	// LastLog is the beginning of the last write to a log.
	LastLog []byte

	descriptors map[int]*description // A descriptor that was closed stays, with nil.
	openCount   uint64
	inodes      map[uint64]*inode // The files that are open or mapped, by their ids.
	directory   description       // The working directory.
	provided    map[string]bool   // The initial directories that are known to be on the disk.

	mappings      []mapping
	cached        []*inode // Those with a cache.
	isWritingBack bool
}

// NewProcess returns a process without open files. Unless it uses its disk, all its files are logs.
func NewProcess(host *raftsim.Host, seed uint64, usesDisk bool) *Process {
	return &Process{
		host: host, seed: seed, usesDisk: usesDisk, directory: description{kind: directory, path: root},
		descriptors: map[int]*description{}, inodes: map[uint64]*inode{}, provided: map[string]bool{},
	}
}

// outside stands for the code that belongs to no node. It may run on several threads, so it never changes.
var outside = Process{directory: description{kind: directory, path: root}}

// caller is a process as one system call sees it.
type caller struct {
	*Process
	hasDisk     bool
	isShared    bool // The code runs once for all nodes.
	isObserving bool // It runs in Status or Entry, which must not change the disk.
}

// Unsupported is the error of a call that is not simulated. It gives the reason.
type Unsupported string

func (u Unsupported) Error() string { return string(u) }

const (
	notSimulated = Unsupported("it is not simulated")
	notOwn       = Unsupported("the file is only a log, because it was opened by another node, " +
		"by an init function or with Options.FilesAreLogs")
)

// forward is the error of a call that the real kernel must serve.
type forward struct{}

func (forward) Error() string { return "the call is for the real kernel" }

// Serve carries out a call of a node, or of other code if p is nil. The error is a [syscall.Errno] or
// [Unsupported]. With any other, the real kernel must get the call.
func Serve(p *Process, call *Call) (int64, error) {
	isShared := p == nil || call.IsInSharedOnce
	if p == nil {
		p = &outside
	}
	result, err := caller{p, p.usesDisk && !isShared, isShared, call.IsObserving}.serve(call)
	if wrapped, ok := err.(*fs.PathError); ok {
		err = wrapped.Err
	}
	return result, err
}

// serve must not keep an argument anywhere but on the stack. See Call.
func (p caller) serve(c *Call) (int64, error) {
	switch c.Number {
	case syscall.SYS_OPENAT:
		return p.open(c.at(0), c.Int(2))
	case syscall.SYS_CLOSE:
		return 0, p.close(c.Int(0))
	case syscall.SYS_DUP:
		return p.duplicate(c.Int(0))
	case syscall.SYS_DUP3:
		return p.duplicateTo(c.Int(0), c.Int(1))
	case syscall.SYS_FCNTL:
		return p.control(c)
	case syscall.SYS_FLOCK:
		return 0, p.lockFile(c.Int(0), c.Int(1))

	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_READV, syscall.SYS_PREADV,
		syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV:
		return p.transfer(c)
	case syscall.SYS_LSEEK:
		return p.seek(c.Int(0), c.Int64(1), c.Int(2))
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		return 0, p.sync(c.Int(0))
	case syscall.SYS_FTRUNCATE:
		return 0, p.truncate(c.Int(0), c.Int64(1))
	case syscall.SYS_TRUNCATE:
		return 0, p.truncateName(c.name(0), c.Int64(1))
	case syscall.SYS_FALLOCATE:
		return 0, p.allocate(c.Int(0), c.Int(1), c.Int64(2), c.Int64(3))
	case syscall.SYS_FADVISE64, syscall.SYS_READAHEAD, syscall.SYS_SYNC_FILE_RANGE, syscall.SYS_FCHMOD, syscall.SYS_FCHOWN:
		_, err := p.description(c.Int(0))
		return 0, err

	case syscall.SYS_MMAP:
		return p.mmap(c.Int64(1), c.Int(2), c.Int(3), c.Int(4), c.Int64(5))
	case syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MSYNC, syscall.SYS_MADVISE, syscall.SYS_MPROTECT,
		syscall.SYS_MLOCK, syscall.SYS_MUNLOCK:
		return p.changeMapping(c)

	case syscall.SYS_MKDIRAT:
		return 0, p.mkdir(c.at(0))
	case syscall.SYS_UNLINKAT:
		return 0, p.remove(c.at(0), c.Int(2)&atRemoveDirectory != 0)
	case syscall.SYS_RENAMEAT:
		return 0, p.rename(c.at(0), c.at(2), 0)
	case sysRenameat2:
		return 0, p.rename(c.at(0), c.at(2), c.Int(4))
	case syscall.SYS_LINKAT:
		return 0, p.link(c.at(0), c.at(2))
	case syscall.SYS_SYMLINKAT:
		return 0, p.symlink()
	case syscall.SYS_READLINKAT:
		return p.readLink(c.at(0), c.Bytes(2))
	case syscall.SYS_GETDENTS64:
		return p.list(c.Int(0), c.Bytes(1))
	case syscall.SYS_GETCWD:
		return p.getcwd(c.Bytes(0))
	case syscall.SYS_CHDIR:
		return 0, p.chdir(c.name(0))
	case syscall.SYS_FCHDIR:
		return 0, p.chdir(name{c.Int(0), "."})

	case syscall.SYS_FSTAT:
		return 0, p.stat(name{c.Int(0), ""}, atEmptyPath, (*syscall.Stat_t)(c.Pointer(1)))
	case sysFstatat:
		return 0, p.stat(c.at(0), c.Int(3), (*syscall.Stat_t)(c.Pointer(2)))
	case syscall.SYS_FSTATFS:
		return 0, p.statfs(name{c.Int(0), ""}, atEmptyPath, (*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_STATFS:
		return 0, p.statfs(c.name(0), 0, (*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_FACCESSAT, sysFaccessat2:
		return 0, p.access(c.at(0), c.Int(2))
	case syscall.SYS_FCHMODAT, sysFchmodat2, syscall.SYS_FCHOWNAT, syscall.SYS_UTIMENSAT:
		return 0, p.setAttributes(c.at(0))
	}
	return p.serveOther(c)
}

// serveOther has the calls that do not use the disk.
func (p caller) serveOther(c *Call) (int64, error) {
	switch c.Number {
	case sysGetrandom:
		return readRandom(c.Bytes(0)), nil
	case syscall.SYS_CLOCK_GETTIME:
		return 0, getTime(c.Int(0), (*syscall.Timespec)(c.Pointer(1)))
	case syscall.SYS_CLOCK_GETRES:
		return 0, getResolution(c.Int(0), (*syscall.Timespec)(c.Pointer(1)))
	case syscall.SYS_GETTIMEOFDAY:
		getTimeOfDay((*syscall.Timeval)(c.Pointer(0)))
		return 0, nil
	case syscall.SYS_NANOSLEEP:
		return 0, sleep(clockMonotonic, 0, (*syscall.Timespec)(c.Pointer(0)))
	case syscall.SYS_CLOCK_NANOSLEEP:
		return 0, sleep(c.Int(0), c.Int(1), (*syscall.Timespec)(c.Pointer(2)))
	case syscall.SYS_KILL:
		// Lock files use the signal 0 to ask whether their owner is alive.
		if c.Int(1) == 0 {
			return 0, findProcess(c.Int(0))
		}

	// Programs expect systems that lack these, and then take another way.
	case syscall.SYS_IOCTL:
		return 0, syscall.ENOTTY
	case syscall.SYS_GETXATTR, syscall.SYS_LGETXATTR, syscall.SYS_FGETXATTR, syscall.SYS_SETXATTR, syscall.SYS_LSETXATTR,
		syscall.SYS_FSETXATTR, syscall.SYS_LISTXATTR, syscall.SYS_LLISTXATTR, syscall.SYS_FLISTXATTR:
		return 0, syscall.ENOTSUP
	case sysCopyFileRange, syscall.SYS_SENDFILE, syscall.SYS_SPLICE, sysStatx, sysOpenat2, sysPidfdOpen, sysIOUringSetup:
		return 0, syscall.ENOSYS

	case syscall.SYS_GETPID, syscall.SYS_GETPPID, syscall.SYS_GETTID, syscall.SYS_GETPGID, syscall.SYS_GETUID,
		syscall.SYS_GETEUID, syscall.SYS_GETGID, syscall.SYS_GETEGID, syscall.SYS_GETGROUPS, syscall.SYS_UNAME,
		syscall.SYS_SYSINFO, syscall.SYS_GETRUSAGE, syscall.SYS_TIMES, syscall.SYS_GETRLIMIT, syscall.SYS_SETRLIMIT,
		syscall.SYS_PRLIMIT64, syscall.SYS_GETPRIORITY, syscall.SYS_SCHED_GETAFFINITY, syscall.SYS_SCHED_YIELD,
		syscall.SYS_MINCORE:
		return 0, forward{}
	}
	return p.serveLegacy(c)
}
