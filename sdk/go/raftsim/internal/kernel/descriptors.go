package kernel

import (
	"errors"
	"hash/fnv"
	"syscall"

	"raftsim"
)

type kind int

// Only the first two have state.
const (
	file kind = iota
	directory
	null
	zero
	random
	log
	emptyDirectory // Any directory, for code without a disk.
	output         // The real standard output or error.
)

// description is an open file. Several descriptors may share it.
type description struct {
	kind       kind
	flags      int
	references int
	offset     int64 // In a directory, it counts names.

	inode         *inode // Of a file.
	reportedSyncs int    // Those of inode.failedSyncs that it need not report.

	id        uint64 // This and the following are of a directory.
	path      string
	isRemoved bool
	names     []string // As they were when the listing began.
}

// inode is a file that is open. All its descriptions share one descriptor of the host. So a node may leave
// one file open many times, as programs do that rely on the finalizer of os.File, which has no effect here.
type inode struct {
	*raftsim.File
	id          uint64
	references  int    // Descriptions and mappings.
	cache       *cache // It is nil until the file is mapped.
	locks       []lock
	failedSyncs int
	unlocked    chan struct{} // If a goroutine waits for a lock, it is closed when the locks change.
}

// The numbers of descriptors are far above those of real files, in case that C code gets one.
const (
	firstStateless = 1 << 24 // A kind without state has this number plus the kind.
	firstOwn       = firstStateless + int(output)
	ownCount       = 1 << 30
)

var stateless = [...]description{
	null:           {kind: null, flags: syscall.O_RDWR},
	zero:           {kind: zero, flags: syscall.O_RDWR},
	random:         {kind: random, flags: syscall.O_RDWR},
	log:            {kind: log, flags: syscall.O_RDWR},
	emptyDirectory: {kind: emptyDirectory, path: root},
	output:         {kind: output, flags: syscall.O_WRONLY},
}

func (k kind) hasState() bool    { return k <= directory }
func (k kind) isDirectory() bool { return k == directory || k == emptyDirectory }
func (k kind) descriptor() int64 { return firstStateless + int64(k) }

func (d *description) isReadable() bool { return d.flags&syscall.O_ACCMODE != syscall.O_WRONLY }
func (d *description) isWritable() bool { return d.flags&syscall.O_ACCMODE != syscall.O_RDONLY }

func (p caller) description(descriptor int) (*description, error) {
	switch d, isOwn := p.descriptors[descriptor]; {
	case d != nil:
		return d, nil
	case isOwn:
	case descriptor == 0:
		return &stateless[null], nil
	case (descriptor == 1 || descriptor == 2) && p.OutputIsLog:
		return &stateless[log], nil
	case descriptor == 1 || descriptor == 2:
		return &stateless[output], nil
	case descriptor >= firstOwn:
		return &stateless[log], nil
	case descriptor >= int(null.descriptor()):
		return &stateless[descriptor-firstStateless], nil
	}
	return nil, syscall.EBADF
}

// add returns a new descriptor. Its number follows from the seed and the path, so it is the same in each
// replay, and a descriptor that has outlived its node is practically never that of another file.
func (p caller) add(d *description, path string) int64 {
	hash := fnv.New64a()
	hash.Write([]byte(path))
	const spread = 0x9e3779b97f4a7c15
	descriptor := firstOwn + int((hash.Sum64()^p.seed+p.openCount)*spread>>32%ownCount)
	for p.descriptors[descriptor] != nil {
		descriptor++
	}
	p.install(descriptor, d)
	return int64(descriptor)
}

func (p caller) install(descriptor int, d *description) {
	p.descriptors[descriptor] = d
	p.openCount++
	d.references++
}

// ---- opening ----

const (
	openPath      = 0x200000
	openTemporary = 0x400000
	openOnlyFlags = syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC | syscall.O_NOCTTY | syscall.O_CLOEXEC
)

func (p caller) open(n name, flags int) (int64, error) {
	if flags&openTemporary != 0 {
		return 0, syscall.EOPNOTSUPP // As in many file systems.
	} else if flags&openPath != 0 {
		flags &= syscall.O_DIRECTORY
	}
	at, err := p.resolve(n)
	if err != nil {
		return 0, err
	}
	if descriptor, exists := findDevice(at.path); exists {
		return descriptor, nil
	}
	changes := flags&(syscall.O_ACCMODE|syscall.O_CREAT|syscall.O_TRUNC) != syscall.O_RDONLY
	creates, isExclusive := flags&syscall.O_CREAT != 0, flags&syscall.O_CREAT != 0 && flags&syscall.O_EXCL != 0
	status, err := p.statPlace(at)
	isMissing := errors.Is(err, syscall.ENOENT)
	switch {
	case isMissing && (!p.hasDisk && changes || p.isObserving && creates):
		return log.descriptor(), nil
	case isMissing && creates:
		return p.openFile(at, flags, raftsim.Create)
	case err != nil:
		return 0, err
	case isExclusive:
		return 0, syscall.EEXIST
	case status.IsDir && changes:
		return 0, syscall.EISDIR
	case status.IsDir && !p.hasDisk:
		return emptyDirectory.descriptor(), nil
	case status.IsDir:
		return p.add(&description{kind: directory, id: status.ID, path: at.path}, at.path), nil
	case flags&syscall.O_DIRECTORY != 0:
		return 0, syscall.ENOTDIR
	case p.isObserving && flags&syscall.O_TRUNC != 0:
		return log.descriptor(), nil
	}
	return p.openFile(at, flags, 0)
}

func (p caller) openFile(at place, flags int, create raftsim.OpenFlag) (int64, error) {
	f, err := p.host.Open(at.String(), create)
	if err != nil {
		return 0, err
	}
	status, _ := f.Fstat()
	n := p.inodes[status.ID]
	if n == nil {
		n = &inode{File: f, id: status.ID}
		p.inodes[n.id] = n
	} else {
		f.Close()
	}
	n.references++
	if flags&syscall.O_TRUNC != 0 && status.Size > 0 {
		if err := n.resize(0); err != nil {
			p.releaseInode(n)
			return 0, err
		}
	}
	return p.add(&description{kind: file, flags: flags &^ openOnlyFlags, inode: n, reportedSyncs: n.failedSyncs}, at.path), nil
}

// ---- copying and closing ----

func (p caller) duplicate(descriptor int) (int64, error) {
	d, err := p.description(descriptor)
	if err != nil || !d.kind.hasState() {
		return int64(descriptor), err
	}
	return p.add(d, ""), nil
}

// duplicateTo does not redirect a descriptor that all nodes share, such as the standard error.
func (p caller) duplicateTo(source, target int) (int64, error) {
	d, err := p.description(source)
	old, _ := p.description(target)
	switch {
	case err != nil || target < 0:
		return 0, syscall.EBADF
	case source == target || old != nil && !old.kind.hasState():
		return int64(target), nil
	case !d.kind.hasState():
		return 0, notSimulated
	case old != nil:
		p.release(target, old)
	}
	p.install(target, d)
	return int64(target), nil
}

func (p caller) close(descriptor int) error {
	d, err := p.description(descriptor)
	if err == nil && d.kind.hasState() {
		p.release(descriptor, d)
	}
	return err
}

func (p caller) release(descriptor int, d *description) {
	p.descriptors[descriptor] = nil
	p.openCount--
	if d.references--; d.kind != file {
		return
	}
	d.inode.unlock(wholeFile(nil, false)) // POSIX locks end with any descriptor of their file.
	if d.references == 0 {
		d.inode.unlock(wholeFile(d, false))
		d.inode.unlock(wholeFile(d, true))
		p.releaseInode(d.inode)
	}
}

func (p caller) releaseInode(n *inode) {
	if n.references--; n.references == 0 {
		if n.cache != nil {
			p.unload(n)
		}
		delete(p.inodes, n.id)
		n.Close()
	}
}

// control is fcntl.
func (p caller) control(c *Call) (int64, error) {
	d, err := p.description(c.Int(0))
	if err != nil {
		return 0, err
	}
	switch command := c.Int(1); command {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return p.duplicate(c.Int(0))
	case syscall.F_GETFD:
		return syscall.FD_CLOEXEC, nil
	case syscall.F_SETFD:
		return 0, nil
	case syscall.F_GETFL:
		return int64(d.flags), nil
	case syscall.F_SETFL:
		const changeable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_DIRECT
		if d.kind.hasState() {
			d.flags = d.flags&^changeable | c.Int(2)&changeable
		}
		return 0, nil
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW, getOwnLock, setOwnLock, awaitOwnLock:
		return 0, p.lockRange(d, command, (*syscall.Flock_t)(c.Pointer(2)))
	}
	return 0, syscall.EINVAL
}
