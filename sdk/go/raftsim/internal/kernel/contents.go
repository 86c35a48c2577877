package kernel

import (
	"errors"
	"io"
	"syscall"
	"unsafe"
)

// transfer serves all forms of read and write.
func (p caller) transfer(c *Call) (int64, error) {
	n := c.Number
	isWrite := n == syscall.SYS_WRITE || n == syscall.SYS_PWRITE64 || n == syscall.SYS_WRITEV || n == syscall.SYS_PWRITEV
	isVector := n == syscall.SYS_READV || n == syscall.SYS_PREADV || n == syscall.SYS_WRITEV || n == syscall.SYS_PWRITEV
	hasOffset := n == syscall.SYS_PREAD64 || n == syscall.SYS_PREADV || n == syscall.SYS_PWRITE64 || n == syscall.SYS_PWRITEV
	d, err := p.description(c.Int(0))
	switch {
	case err != nil || isWrite && !d.isWritable() || !isWrite && !d.isReadable():
		return 0, syscall.EBADF
	case d.kind == output && hasOffset:
		return 0, syscall.ESPIPE
	case d.kind == output:
		return 0, forward{}
	case hasOffset && c.Int64(3) < 0:
		return 0, syscall.EINVAL
	}
	offset := &d.offset
	if hasOffset {
		given := c.Int64(3)
		offset = &given
	}
	switch {
	case isWrite && isVector:
		return p.write(d, c.Gather(), offset)
	case isWrite:
		return p.write(d, c.Bytes(1), offset)
	case isVector:
		return p.scatter(d, c.vector(), offset)
	}
	return p.read(d, c.Bytes(1), offset)
}

func (c *Call) vector() []syscall.Iovec {
	return unsafe.Slice((*syscall.Iovec)(c.Pointer(1)), c.Int(2))
}

// Gather returns the bytes of a writev.
func (c *Call) Gather() (data []byte) {
	for _, part := range c.vector() {
		data = append(data, unsafe.Slice(part.Base, part.Len)...)
	}
	return data
}

func (p caller) scatter(d *description, vector []syscall.Iovec, offset *int64) (total int64, err error) {
	for _, part := range vector {
		count, err := p.read(d, unsafe.Slice(part.Base, part.Len), offset)
		if total += count; err != nil && total == 0 {
			return 0, err
		} else if count < int64(part.Len) {
			break
		}
	}
	return total, nil
}

func (p caller) read(d *description, data []byte, offset *int64) (int64, error) {
	if d.kind != file {
		return readDevice(d.kind, data)
	}
	p.writeBackFor(d.inode)
	count, err := d.inode.ReadAt(data, *offset)
	if err != nil && err != io.EOF {
		return 0, err
	}
	*offset += int64(count)
	return int64(count), nil
}

func (p caller) write(d *description, data []byte, offset *int64) (int64, error) {
	// What Status writes can only be a debug log, and how often Status runs must not change a run.
	if d.kind != file || p.isObserving {
		if d.kind == log || d.kind == file {
			p.writeLog(data)
		}
		return int64(len(data)), nil
	}
	if d.flags&syscall.O_APPEND != 0 {
		*offset = d.inode.size()
	}
	count, err := d.inode.store(data, *offset)
	if count == 0 {
		return 0, err
	}
	*offset += count
	if d.flags&syscall.O_DSYNC != 0 { // O_SYNC includes it.
		return count, d.syncWith(d.inode.Sync)
	}
	return count, nil
}

// store may write some bytes and then fail.
func (n *inode) store(data []byte, offset int64) (int64, error) {
	count, err := n.WriteAt(data, offset)
	n.showWrite(data[:count], offset)
	return int64(count), err
}

// size cannot fail, because the file is open.
func (n *inode) size() int64 {
	size, _ := n.Size()
	return size
}

const (
	seekData = 3
	seekHole = 4
)

func (p caller) seek(descriptor int, offset int64, whence int) (int64, error) {
	d, err := p.description(descriptor)
	switch {
	case err != nil:
		return 0, err
	case d.kind == output:
		return 0, syscall.ESPIPE
	case !d.kind.hasState():
		return 0, nil
	case whence == io.SeekStart:
	case whence == io.SeekCurrent:
		offset += d.offset
	case d.kind != file || whence < 0 || whence > seekHole:
		return 0, syscall.EINVAL
	case whence == io.SeekEnd:
		offset += d.inode.size()
	case offset < 0 || offset >= d.inode.size():
		return 0, syscall.ENXIO
	case whence == seekData: // A file has no holes.
	default:
		offset = d.inode.size()
	}
	if offset < 0 {
		return 0, syscall.EINVAL
	}
	d.offset = offset
	return offset, nil
}

// ---- durability ----

func (p caller) sync(descriptor int) error {
	d, err := p.description(descriptor)
	switch {
	case err != nil:
		return err
	case d.kind == log || d.kind == emptyDirectory || d.isRemoved:
		return nil
	case !d.kind.hasState():
		return syscall.EINVAL
	case p.isObserving:
		return nil
	case d.kind == file:
		return d.syncWith(d.inode.Sync)
	}
	opened, err := p.host.FS().Open(d.path)
	if err != nil {
		return err
	}
	return opened.Sync()
}

// syncWith reports a failed sync once to each description that was open, as Linux does. The host cannot, because
// they share its descriptor.
func (d *description) syncWith(sync func() error) error {
	if d.reportedSyncs == d.inode.failedSyncs {
		if err := sync(); !errors.Is(err, syscall.EIO) {
			return err
		}
		d.inode.failedSyncs++
	}
	d.reportedSyncs = d.inode.failedSyncs
	return syscall.EIO
}

// ---- sizes ----

func (p caller) truncate(descriptor int, size int64) error {
	d, err := p.description(descriptor)
	switch {
	case err != nil || d.kind == log:
		return err
	case d.kind != file || !d.isWritable() || size < 0:
		return syscall.EINVAL
	}
	return d.inode.resize(size)
}

func (p caller) truncateName(n name, size int64) error {
	descriptor, err := p.open(n, syscall.O_WRONLY)
	if err != nil {
		return err
	}
	defer p.close(int(descriptor))
	return p.truncate(int(descriptor), size)
}

func (n *inode) resize(size int64) error {
	defer n.showSize()
	return n.Truncate(size)
}

func (p caller) allocate(descriptor, mode int, offset, length int64) error {
	const keepSize = 1
	d, err := p.description(descriptor)
	switch {
	case err != nil || d.kind == log:
		return err
	case offset < 0 || length <= 0:
		return syscall.EINVAL
	case !d.isWritable():
		return syscall.EBADF
	case d.kind != file:
		return syscall.ENODEV
	case mode == keepSize:
		return nil
	case mode != 0:
		return syscall.EOPNOTSUPP
	}
	defer d.inode.showSize()
	return d.inode.Allocate(offset + length)
}
