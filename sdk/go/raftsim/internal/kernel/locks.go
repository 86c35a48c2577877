package kernel

// A node is the only process on its disk, so its POSIX locks never conflict with each other. The locks of
// flock and F_OFD_SETLK belong to a description, and do conflict within a process.

import (
	"io"
	"math"
	"os"
	"syscall"
)

// F_OFD_GETLK, F_OFD_SETLK and F_OFD_SETLKW.
const (
	getOwnLock = 36 + iota
	setOwnLock
	awaitOwnLock
)

type lock struct {
	owner       *description // It is nil for a POSIX lock.
	isFlock     bool         // Those of flock and those of fcntl ignore each other.
	isExclusive bool
	start, end  int64
}

func wholeFile(owner *description, isFlock bool) lock {
	return lock{owner: owner, isFlock: isFlock, end: math.MaxInt64}
}

func (l lock) overlaps(other lock) bool {
	return l.isFlock == other.isFlock && l.start < other.end && other.start < l.end
}

func (n *inode) conflict(wanted lock) (lock, bool) {
	for _, held := range n.locks {
		if held.owner != wanted.owner && held.overlaps(wanted) && (held.isExclusive || wanted.isExclusive) {
			return held, true
		}
	}
	return lock{}, false
}

func (n *inode) lock(wanted lock, waits bool) error {
	for _, exists := n.conflict(wanted); exists; _, exists = n.conflict(wanted) {
		if !waits {
			return syscall.EAGAIN
		} else if n.unlocked == nil {
			n.unlocked = make(chan struct{})
		}
		<-n.unlocked
	}
	n.unlock(wanted)
	n.locks = append(n.locks, wanted)
	return nil
}

// unlock cuts a range out of the locks of its owner.
func (n *inode) unlock(gap lock) {
	var kept []lock
	for _, held := range n.locks {
		if held.owner != gap.owner || !held.overlaps(gap) {
			kept = append(kept, held)
			continue
		}
		before, after := held, held
		if before.end = gap.start; before.start < before.end {
			kept = append(kept, before)
		}
		if after.start = gap.end; after.start < after.end {
			kept = append(kept, after)
		}
	}
	if n.locks = kept; n.unlocked != nil {
		close(n.unlocked)
		n.unlocked = nil
	}
}

// lockFile is flock. A lock on anything but a file always succeeds.
func (p caller) lockFile(descriptor, operation int) error {
	d, err := p.description(descriptor)
	mode := operation &^ syscall.LOCK_NB
	if mode != syscall.LOCK_SH && mode != syscall.LOCK_EX && mode != syscall.LOCK_UN {
		return syscall.EINVAL
	} else if err != nil || d.kind != file {
		return err
	}
	wanted := wholeFile(d, true)
	if d.inode.unlock(wanted); mode == syscall.LOCK_UN {
		return nil
	}
	wanted.isExclusive = mode == syscall.LOCK_EX
	return d.inode.lock(wanted, operation == mode)
}

// lockRange carries out a command of fcntl.
func (p caller) lockRange(d *description, command int, request *syscall.Flock_t) error {
	isQuery := command == syscall.F_GETLK || command == getOwnLock
	if d.kind != file {
		if isQuery {
			request.Type = syscall.F_UNLCK
		}
		return nil
	}
	wanted, err := d.rangeOf(request)
	if command >= getOwnLock {
		wanted.owner = d
	}
	switch {
	case err != nil:
		return err
	case isQuery:
		d.inode.describeConflict(wanted, request)
		return nil
	case request.Type == syscall.F_UNLCK:
		d.inode.unlock(wanted)
		return nil
	case wanted.isExclusive && !d.isWritable() || !wanted.isExclusive && !d.isReadable():
		return syscall.EBADF
	}
	return d.inode.lock(wanted, command == syscall.F_SETLKW || command == awaitOwnLock)
}

func (d *description) rangeOf(request *syscall.Flock_t) (lock, error) {
	l := lock{isExclusive: request.Type == syscall.F_WRLCK, start: request.Start, end: math.MaxInt64}
	switch request.Whence {
	case io.SeekCurrent:
		l.start += d.offset
	case io.SeekEnd:
		l.start += d.inode.size()
	}
	if request.Len > 0 {
		l.end = l.start + request.Len
	} else if request.Len < 0 {
		l.start, l.end = l.start+request.Len, l.start
	}
	if l.start < 0 || uint16(request.Whence) > io.SeekEnd || uint16(request.Type) > syscall.F_UNLCK {
		return l, syscall.EINVAL
	}
	return l, nil
}

func (n *inode) describeConflict(wanted lock, out *syscall.Flock_t) {
	held, exists := n.conflict(wanted)
	if !exists {
		out.Type = syscall.F_UNLCK
		return
	}
	*out = syscall.Flock_t{Type: syscall.F_RDLCK, Start: held.start, Pid: -1}
	if held.isExclusive {
		out.Type = syscall.F_WRLCK
	}
	if held.end != math.MaxInt64 {
		out.Len = held.end - held.start
	}
	if held.owner == nil {
		out.Pid = int32(os.Getpid())
	}
}
