package raftsim

// This file adds what a library's own storage code expects of package os.

import (
	"errors"
	"io"
	"io/fs"
	"path"
	"strings"
	"syscall"
	"time"
)

// FS is the node's disk, with the functions of package os that the file system interfaces of libraries
// usually have. The node's directory is both the root and the working directory, so a path may be absolute.
type FS struct{ host *Host }

// FS returns the node's file system.
func (h *Host) FS() FS { return FS{h} }

// relative turns a path into one of the host.
func relative(name string) string {
	if !path.IsAbs(name) {
		return name
	}
	if name = strings.TrimLeft(name, "/"); name == "" {
		return "."
	}
	return name
}

// OpenFile is [Host.Open].
func (s FS) OpenFile(name string, flags OpenFlag) (*File, error) {
	return s.host.Open(relative(name), flags)
}

// Create creates or truncates a file.
func (s FS) Create(name string) (*File, error) { return s.OpenFile(name, Create|Truncate) }

// Open opens an existing file or a directory. A directory supports only Stat, the syncs and Close, and must
// not be renamed while it is open.
func (s FS) Open(name string) (*File, error) {
	f, err := s.OpenFile(name, 0)
	if errors.Is(err, syscall.EISDIR) {
		return &File{c: s.host.c, host: s.host, descriptor: -1, path: relative(name), isOpenDir: true}, nil
	}
	return f, err
}

// Stat describes a file or a directory. It opens a file for a moment.
func (s FS) Stat(name string) (fs.FileInfo, error) {
	f, err := s.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return f.Stat()
}

// List returns the sorted names in a directory.
func (s FS) List(name string) ([]string, error) { return s.host.ReadDir(relative(name)) }

// Rename is [Host.Rename].
func (s FS) Rename(from, to string) error { return s.host.Rename(relative(from), relative(to)) }

// Link is [Host.Link].
func (s FS) Link(from, to string) error { return s.host.Link(relative(from), relative(to)) }

// Remove removes a file or an empty directory.
func (s FS) Remove(name string) error { return s.host.Remove(relative(name)) }

// RemoveAll removes a file, or a directory with all that it holds. It succeeds if the name does not exist.
func (s FS) RemoveAll(name string) error {
	children, err := s.List(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil && !errors.Is(err, syscall.ENOTDIR) {
		return err
	}
	for _, child := range children {
		if err := s.RemoveAll(name + "/" + child); err != nil {
			return err
		}
	}
	return s.Remove(name)
}

// MkdirAll creates a directory and its missing parents. It syncs nothing, and ignores the mode.
func (s FS) MkdirAll(name string, _ fs.FileMode) error {
	parts := strings.Split(relative(name), "/")
	for i := range parts {
		directory := strings.Join(parts[:i+1], "/")
		info, err := s.Stat(directory)
		if errors.Is(err, fs.ErrNotExist) {
			err = s.host.Mkdir(directory)
		} else if err == nil && !info.IsDir() {
			err = pathError("mkdir", directory, -int64(syscall.ENOTDIR))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Lock creates a file if it is missing, and holds [File.Lock] on it until Close.
func (s FS) Lock(name string) (io.Closer, error) {
	f, err := s.OpenFile(name, Create)
	if err != nil {
		return nil, err
	}
	if err := f.Lock(); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// Read implements [io.Reader].
func (f *File) Read(data []byte) (int, error) {
	count, err := f.ReadAt(data, f.offset)
	f.offset += int64(count)
	if count > 0 && err == io.EOF {
		err = nil
	}
	return count, err
}

// Write implements [io.Writer]. A file that was opened with [Append] writes at its end.
func (f *File) Write(data []byte) (int, error) {
	if f.isAppend {
		if _, err := f.Seek(0, io.SeekEnd); err != nil {
			return 0, err
		}
	}
	count, err := f.WriteAt(data, f.offset)
	f.offset += int64(count)
	return count, err
}

// Seek implements [io.Seeker].
func (f *File) Seek(offset int64, whence int) (int64, error) {
	size, err := f.Size() // It also fails for a closed file.
	if err != nil {
		return 0, err
	}
	switch whence {
	case io.SeekStart:
	case io.SeekCurrent:
		offset += f.offset
	case io.SeekEnd:
		offset += size
	default:
		offset = -1
	}
	if offset < 0 {
		return 0, pathError("seek", f.path, -int64(syscall.EINVAL))
	}
	f.offset = offset
	return offset, nil
}

// Stat returns the name and the size. The simulated disk has no permissions and no times.
func (f *File) Stat() (fs.FileInfo, error) {
	if f.isOpenDir {
		return fileInfo{path.Base(f.path), 0, fs.ModeDir | 0o777}, nil
	}
	size, err := f.Size()
	if err != nil {
		return nil, err
	}
	return fileInfo{path.Base(f.path), size, 0o666}, nil
}

type fileInfo struct {
	name string
	size int64
	mode fs.FileMode
}

func (i fileInfo) Name() string       { return i.name }
func (i fileInfo) Size() int64        { return i.size }
func (i fileInfo) Mode() fs.FileMode  { return i.mode }
func (i fileInfo) ModTime() time.Time { return time.Time{} }
func (i fileInfo) IsDir() bool        { return i.mode.IsDir() }
func (i fileInfo) Sys() any           { return nil }
