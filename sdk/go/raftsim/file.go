package raftsim

import (
	"io"
	"io/fs"
	"strings"
	"syscall"

	"raftsim/internal/scheduler"
)

func init() {
	scheduler.CallsOf = func(host any) scheduler.Calls { return host.(*Host).c }
	scheduler.Msync = func(file any, start, end int64) error {
		part := *file.(*File)
		part.mapped = &byteRange{start, end}
		return part.Sync()
	}
}

type byteRange struct{ start, end int64 }

// OpenFlag is a set of options of [Host.Open].
type OpenFlag uint32

// The options, which have the meanings of O_CREAT, O_EXCL, O_TRUNC and O_APPEND.
const (
	Create OpenFlag = 1 << iota
	Exclusive
	Truncate
	Append
)

// File is an open file on the node's simulated disk. Unsynced changes may be lost in a crash.
// Errors are of type [*fs.PathError], and wrap a [syscall.Errno].
type File struct {
	c          bridge
	host       *Host
	descriptor int // -1 after Close, because the host reuses descriptors.
	path       string
	offset     int64 // Of Read, Write and Seek.
	isAppend   bool
	isOpenDir  bool       // It is a directory that [FS] has opened, and has no descriptor.
	mapped     *byteRange // If it is not nil, a sync covers only these bytes.
}

// pathError converts a result of the host, which is a negated errno if it is below 0.
func pathError(operation, path string, result int64) error {
	if result >= 0 {
		return nil
	}
	return &fs.PathError{Op: operation, Path: path, Err: syscall.Errno(-result)}
}

// withPath makes a call, unless C would see only a part of the path.
func withPath(operation, path string, call func(string) int64) error {
	if strings.ContainsRune(path, 0) {
		return pathError(operation, path, -int64(syscall.EINVAL))
	}
	return pathError(operation, path, call(path))
}

// Open opens a file for reading and writing. Paths are relative to the node's own directory.
func (h *Host) Open(path string, flags OpenFlag) (*File, error) {
	var descriptor int64
	err := withPath("open", path, func(path string) int64 {
		descriptor = h.c.open(path, flags)
		return descriptor
	})
	if err != nil {
		return nil, err
	}
	return &File{c: h.c, host: h, descriptor: int(descriptor), path: path, isAppend: flags&Append != 0}, nil
}

// Rename atomically renames a file or a directory. It syncs nothing.
func (h *Host) Rename(from, to string) error {
	if strings.ContainsRune(to, 0) {
		return pathError("rename", to, -int64(syscall.EINVAL))
	}
	return withPath("rename", from, func(from string) int64 { return h.c.rename(from, to) })
}

// Link gives a file a further name. It syncs nothing.
func (h *Host) Link(from, to string) error {
	if strings.ContainsRune(to, 0) {
		return pathError("link", to, -int64(syscall.EINVAL))
	}
	return withPath("link", from, func(from string) int64 { return h.c.link(from, to) })
}

// FileStat describes a file or a directory.
type FileStat struct {
	ID    uint64 // It is equal for all names of a file, also after restarts, and is reused once the file is gone.
	Size  int64
	Links int // The number of its names.
	IsDir bool
}

// Stat describes a file or a directory.
func (h *Host) Stat(path string) (stat FileStat, err error) {
	err = withPath("stat", path, func(path string) (result int64) {
		stat, result = h.c.stat(path)
		return result
	})
	return stat, err
}

// Remove removes a file or an empty directory.
func (h *Host) Remove(path string) error { return withPath("remove", path, h.c.unlink) }

// Mkdir creates a directory.
func (h *Host) Mkdir(path string) error { return withPath("mkdir", path, h.c.mkdir) }

// SyncDir blocks, like [File.SyncNode], until the names in a directory are durable. "." is the node's own.
func (h *Host) SyncDir(path string) error { return withPath("sync", path, h.c.syncDirectory) }

// SyncDirAsync is [File.SyncAsync] for the names in a directory.
func (h *Host) SyncDirAsync(path string, token uint64) error {
	return withPath("sync", path, func(path string) int64 { return h.c.syncDirectoryAsync(path, token) })
}

// AllSyncsSucceeded returns whether no sync of this node has failed, also before its restarts. Otherwise
// its files may show bytes that no later sync makes durable, so recovery must write them again.
func (h *Host) AllSyncsSucceeded() bool { return h.c.allSyncsSucceeded() }

// FileCorruption returns whether synced sectors may change in this run. Otherwise they never do.
func (h *Host) FileCorruption() bool { return h.mayCorrupt }

// ReadDir returns the sorted names in a directory.
func (h *Host) ReadDir(path string) (names []string, err error) {
	err = withPath("readdir", path, func(path string) int64 {
		name := make([]byte, 256) // A path has at most 255 bytes.
		for {
			length := h.c.list(path, len(names), name)
			if length <= 0 {
				return length
			}
			names = append(names, string(name[:length]))
		}
	})
	return names, err
}

// ReadAt implements [io.ReaderAt].
func (f *File) ReadAt(data []byte, offset int64) (int, error) {
	count, err := f.transfer("read", f.c.pread, data, offset)
	if err == nil && count < len(data) {
		err = io.EOF
	}
	return count, err
}

// WriteAt implements [io.WriterAt]. A file that was opened with [Append] ignores the offset.
func (f *File) WriteAt(data []byte, offset int64) (int, error) {
	for done := 0; ; {
		count, err := f.transfer("write", f.c.pwrite, data[done:], offset+int64(done))
		done += count
		if err != nil || done == len(data) {
			return done, err
		}
		if count == 0 {
			return done, io.ErrShortWrite
		}
	}
}

func (f *File) transfer(operation string, call func(int, []byte, int64) int64, data []byte, offset int64) (int, error) {
	result := -int64(syscall.EINVAL)
	if offset >= 0 {
		result = call(f.descriptor, data, offset)
	}
	if result < 0 {
		return 0, pathError(operation, f.path, result)
	}
	return int(result), nil
}

// Size returns the number of bytes in the file.
func (f *File) Size() (int64, error) {
	size := f.c.size(f.descriptor)
	if size < 0 {
		return 0, pathError("size", f.path, size)
	}
	return size, nil
}

// Fstat is [Host.Stat] for an open file.
func (f *File) Fstat() (FileStat, error) {
	if f.isOpenDir {
		return f.host.Stat(f.path)
	}
	stat, result := f.c.fstat(f.descriptor)
	return stat, pathError("stat", f.path, result)
}

// Truncate sets the size of the file.
func (f *File) Truncate(size int64) error {
	return pathError("truncate", f.path, f.c.truncate(f.descriptor, size))
}

// Allocate extends the file with zeros to at least that size.
func (f *File) Allocate(size int64) error {
	return pathError("allocate", f.path, f.c.allocate(f.descriptor, size))
}

// Sync makes the file and its name durable, or the names in a directory. It is [File.SyncNode], except in
// a node with goroutines, where it blocks only the caller.
func (f *File) Sync() error {
	if f.host.sync != nil && (!f.isOpenDir || capabilities&ExtendedFiles != 0) {
		return f.host.sync(f)
	}
	return f.SyncNode()
}

// InterceptSync replaces [File.Sync] for all files of the node, and with [ExtendedFiles] for its
// directories. It is for a scheduler of [Tasks].
func (h *Host) InterceptSync(sync func(*File) error) { h.sync = sync }

// SyncNode blocks the whole node in simulated time. It returns at once, but later calls of the host
// take effect, and events arrive, only when the file and its name are durable.
func (f *File) SyncNode() error {
	if f.isOpenDir {
		return f.host.SyncDir(f.path)
	}
	if f.mapped != nil {
		return pathError("msync", f.path, f.c.msync(f.descriptor, f.mapped))
	}
	return pathError("sync", f.path, f.c.sync(f.descriptor))
}

// SyncAsync starts a sync that does not block. The node must be a [SyncWaiter], and later gets the
// token. Syncs complete in the order of the calls.
func (f *File) SyncAsync(token uint64) error {
	if f.isOpenDir {
		return f.host.SyncDirAsync(f.path, token)
	}
	if f.mapped != nil {
		return pathError("msync", f.path, f.c.msyncAsync(f.descriptor, f.mapped, token))
	}
	return pathError("sync", f.path, f.c.syncAsync(f.descriptor, token))
}

// Lock takes an exclusive lock, which lasts until Close or a crash. It fails instead of waiting.
func (f *File) Lock() error { return pathError("lock", f.path, f.c.lock(f.descriptor)) }

// Close closes the file. It syncs nothing.
func (f *File) Close() error {
	if f.isOpenDir {
		f.isOpenDir = false
		return nil
	}
	result := f.c.close(f.descriptor)
	f.descriptor = -1
	return pathError("close", f.path, result)
}
