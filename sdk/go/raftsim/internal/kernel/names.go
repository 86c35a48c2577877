package kernel

// Without a disk, each change of a name succeeds and has no effect, so that code can prepare its logs.

import (
	"encoding/binary"
	"path"
	"sort"
	"syscall"

	"raftsim/internal/scheduler"
)

func (p caller) mkdir(n name) error {
	at, err := p.resolve(n)
	switch {
	case err != nil:
		return err
	case p.isShared:
		addInitial(at.path)
		return nil
	case !p.hasDisk || p.isObserving: // Status may prepare a log too.
		return nil
	}
	return p.host.Mkdir(at.String())
}

func (p caller) remove(n name, isDirectory bool) error {
	at, err := p.resolve(n)
	if err != nil || !p.hasDisk {
		return err
	}
	status, err := p.statPlace(at)
	switch {
	case err != nil:
		return err
	case status.IsDir && !isDirectory:
		return syscall.EISDIR
	case !status.IsDir && isDirectory:
		return syscall.ENOTDIR
	}
	if err = p.host.Remove(at.String()); err == nil && isDirectory {
		p.follow(status.ID, at.path, "")
	}
	return err
}

func (p caller) resolveBoth(from, to name) (source, target place, err error) {
	if source, err = p.resolve(from); err == nil {
		target, err = p.resolve(to)
	}
	return source, target, err
}

func (p caller) rename(from, to name, flags int) error {
	const noReplace = 1
	source, target, err := p.resolveBoth(from, to)
	if err != nil || !p.hasDisk {
		return err
	} else if flags&^noReplace != 0 {
		return syscall.EINVAL // As in a file system that cannot exchange names.
	}
	status, err := p.statPlace(source)
	if err != nil {
		return err
	} else if _, err := p.statPlace(target); err == nil && flags == noReplace {
		return syscall.EEXIST
	}
	if err = p.host.Rename(source.String(), target.String()); err == nil && status.IsDir {
		p.follow(status.ID, source.path, target.path)
	}
	return err
}

func (p caller) link(from, to name) error {
	source, target, err := p.resolveBoth(from, to)
	if err != nil || !p.hasDisk {
		return err
	}
	return p.host.Link(source.String(), target.String())
}

func (p caller) symlink() error {
	if !p.hasDisk {
		return nil
	}
	return notSimulated
}

// readLink knows only the link from which os.Executable reads.
func (p caller) readLink(n name, out []byte) (int64, error) {
	if n.text == "/proc/self/exe" {
		return int64(copy(out, "/node")), nil
	} else if _, err := p.describe(n, 0); err != nil {
		return 0, err
	}
	return 0, syscall.EINVAL
}

// list is getdents64.
func (p caller) list(descriptor int, out []byte) (int64, error) {
	d, err := p.description(descriptor)
	switch {
	case err != nil || d.kind == emptyDirectory:
		return 0, err
	case d.kind != directory:
		return 0, syscall.ENOTDIR
	case d.isRemoved:
		return 0, syscall.ENOENT
	case d.offset == 0 || d.names == nil:
		names, err := p.host.ReadDir(d.path)
		if err != nil {
			return 0, err
		}
		d.names = append([]string{".", ".."}, names...)
		p.arrange(d.names)
	}
	size := 0
	for ; d.offset < int64(len(d.names)); d.offset++ {
		record := p.directoryRecord(d)
		if len(record) > len(out) && size == 0 {
			return 0, syscall.EINVAL
		} else if len(record) > len(out)-size {
			break
		}
		size += copy(out[size:], record)
	}
	return int64(size), nil
}

// arrange obeys the setting directory-order. As in ext4, a hash of the names decides.
func (p caller) arrange(names []string) {
	seed := scheduler.CallsOf(p.host).DirectoryOrder()
	rank := func(name string) int64 {
		hash := uint64(seed)
		for _, b := range []byte(name) {
			hash = scheduler.Mix(hash + uint64(b))
		}
		return int64(hash)
	}
	if seed > 0 {
		sort.Slice(names, func(a, b int) bool { return rank(names[a]) < rank(names[b]) })
	}
}

// directoryRecord returns the syscall.Dirent at the offset, or nothing if that name has been removed since.
func (p caller) directoryRecord(d *description) []byte {
	const nameOffset, alignment = 19, 8
	text := d.names[d.offset]
	child := path.Join(d.path, text)
	if child == ".." {
		child = root
	}
	status, err := p.host.Stat(child)
	if err != nil {
		return nil
	}
	record := make([]byte, (nameOffset+len(text)+alignment)/alignment*alignment)
	binary.LittleEndian.PutUint64(record, status.ID)
	binary.LittleEndian.PutUint64(record[8:], uint64(d.offset+1))
	binary.LittleEndian.PutUint16(record[16:], uint16(len(record)))
	if record[18] = syscall.DT_REG; status.IsDir {
		record[18] = syscall.DT_DIR
	}
	copy(record[nameOffset:], text)
	return record
}
