package kernel

// The disk has no permissions, owners or times, so each file shows the same ones.

import (
	"syscall"

	"raftsim"
)

const (
	blockSize = 4096
	diskSize  = 256 << 20 // As sim/node/files/README.md says.
)

func (p caller) statPlace(at place) (raftsim.FileStat, error) {
	switch {
	case p.hasDisk:
		return p.host.Stat(at.String())
	case isInitial(at.path):
		return raftsim.FileStat{Links: 1, IsDir: true}, nil
	}
	return raftsim.FileStat{}, syscall.ENOENT
}

// describe finds a name. With atEmptyPath, an empty one stands for its descriptor.
func (p caller) describe(n name, flags int) (syscall.Stat_t, error) {
	if n.text == "" && flags&atEmptyPath != 0 {
		return p.describeOpen(n.directory)
	}
	at, err := p.resolve(n)
	if err != nil {
		return syscall.Stat_t{}, err
	} else if descriptor, exists := findDevice(at.path); exists {
		return p.describeOpen(int(descriptor))
	}
	status, err := p.statPlace(at)
	return convert(status), err
}

func (p caller) describeOpen(descriptor int) (syscall.Stat_t, error) {
	d, err := p.description(descriptor)
	switch {
	case err != nil:
		return syscall.Stat_t{}, err
	case d.kind == file:
		status, err := d.inode.Fstat()
		return convert(status), err
	case d.kind == log || d.kind.isDirectory():
		return convert(raftsim.FileStat{ID: d.id, Links: 1, IsDir: d.kind != log}), nil
	case d.kind == output: // A program would take a character device for a terminal.
		return syscall.Stat_t{Ino: uint64(d.kind), Mode: syscall.S_IFIFO | 0o600, Nlink: 1, Blksize: blockSize}, nil
	}
	return syscall.Stat_t{Ino: uint64(d.kind), Mode: syscall.S_IFCHR | 0o666, Nlink: 1, Blksize: blockSize}, nil
}

func convert(s raftsim.FileStat) syscall.Stat_t {
	const sectorsInBlock = blockSize / 512
	mode := uint32(syscall.S_IFREG | 0o644)
	if s.IsDir {
		mode = syscall.S_IFDIR | 0o755
	}
	return syscall.Stat_t{
		Dev: 1, Ino: s.ID, Mode: mode, Nlink: linkCount(s.Links), Size: s.Size,
		Blksize: blockSize, Blocks: (s.Size + blockSize - 1) / blockSize * sectorsInBlock,
	}
}

func (p caller) stat(n name, flags int, out *syscall.Stat_t) error {
	status, err := p.describe(n, flags)
	if err == nil {
		*out = status
	}
	return err
}

// statfs always shows an empty ext4.
func (p caller) statfs(n name, flags int, out *syscall.Statfs_t) error {
	const ext4, blocks, names, nameMax = 0xef53, diskSize / blockSize, 1024, 255
	_, err := p.describe(n, flags)
	if err == nil {
		*out = syscall.Statfs_t{
			Type: ext4, Bsize: blockSize, Frsize: blockSize, Blocks: blocks, Bfree: blocks, Bavail: blocks,
			Files: names, Ffree: names, Namelen: nameMax,
		}
	}
	return err
}

func (p caller) access(n name, mode int) error {
	const execute = 1
	status, err := p.describe(n, 0)
	if err == nil && mode&execute != 0 && status.Mode&syscall.S_IFMT != syscall.S_IFDIR {
		return syscall.EACCES
	}
	return err
}

// setAttributes serves the calls that would change permissions, owners or times.
func (p caller) setAttributes(n name) error {
	if !p.hasDisk {
		return nil
	} else if n.text == "" && n.directory == atWorkingDirectory {
		return syscall.ENOENT
	}
	_, err := p.describe(n, atEmptyPath)
	return err
}
