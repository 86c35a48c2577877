package kernel

// The mapping of a file is a real one, of its memory in the page cache.

import (
	"syscall"

	"raftsim/internal/scheduler"
)

const readAndWrite = syscall.PROT_READ | syscall.PROT_WRITE

type mapping struct {
	inode      *inode
	opened     *description // A sync of the mapping reports its errors.
	start, end uintptr
	offset     int64 // Of start in the file.
	isShared   bool
	mayWrite   bool // It is private, or its file was opened for writing.
}

func (m mapping) offsetOf(address uintptr) int64 { return m.offset + int64(address-m.start) }

func wholePages(size int64) uintptr {
	page := uintptr(syscall.Getpagesize())
	return (uintptr(size) + page - 1) / page * page
}

func (p caller) mmap(length int64, protection, flags, descriptor int, offset int64) (int64, error) {
	if flags&syscall.MAP_ANONYMOUS != 0 {
		return 0, forward{}
	}
	d, err := p.description(descriptor)
	kind := flags & (syscall.MAP_SHARED | syscall.MAP_PRIVATE)
	switch {
	case err != nil:
		return 0, err
	case d.kind == log:
		return 0, notOwn
	case flags&syscall.MAP_FIXED != 0:
		return 0, notSimulated
	case d.kind != file:
		return 0, syscall.ENODEV
	case length <= 0 || offset < 0 || wholePages(offset) != uintptr(offset) || kind == 0:
		return 0, syscall.EINVAL
	}
	m := mapping{inode: d.inode, opened: d, isShared: kind != syscall.MAP_PRIVATE, mayWrite: kind == syscall.MAP_PRIVATE || d.isWritable()}
	if !d.isReadable() || protection&syscall.PROT_WRITE != 0 && !m.mayWrite {
		return 0, syscall.EACCES
	}
	if m.inode.cache == nil {
		err = p.load(m.inode)
	}
	if err == nil {
		m.start, err = realCall(syscall.SYS_MMAP, 0, uintptr(length), uintptr(protection&readAndWrite),
			uintptr(kind|syscall.MAP_NORESERVE), m.inode.cache.memory, uintptr(offset))
	}
	if err != nil {
		return 0, err
	}
	m.end, m.offset = m.start+wholePages(length), offset
	m.noteProtection(protection)
	p.addMapping(m)
	return int64(m.start), nil
}

func (m mapping) noteProtection(protection int) {
	if m.isShared && protection&syscall.PROT_WRITE != 0 {
		m.inode.cache.watch()
	}
}

// changeMapping serves the calls that take an address and a length. They act only on the mapping in which
// the range begins, because its neighbours differ from run to run.
func (p caller) changeMapping(c *Call) (int64, error) {
	start, index := c.values[0], 0
	for index < len(p.mappings) && (start < p.mappings[index].start || start >= p.mappings[index].end) {
		index++
	}
	if index == len(p.mappings) {
		if !c.IsInside && c.Number == syscall.SYS_MUNMAP {
			return 0, nil // A finalizer may unmap a file of a node that has crashed, whose addresses are in use again.
		}
		return 0, forward{}
	}
	m, size := p.mappings[index], wholePages(c.Int64(1))
	if size > m.end-start {
		size = m.end - start
	}
	var err error
	switch {
	case wholePages(int64(start)) != start || c.Number == syscall.SYS_MSYNC && !areSyncFlags(c.Int(2)):
		err = syscall.EINVAL
	case c.Number == syscall.SYS_MSYNC && c.Int(2)&syscall.MS_SYNC != 0 && m.isShared && !p.isObserving:
		err = m.opened.syncWith(func() error { return scheduler.Msync(m.inode.File, m.offsetOf(start), m.offsetOf(start+size)) })
	case c.Number == syscall.SYS_MPROTECT && c.Int(2)&syscall.PROT_WRITE != 0 && !m.mayWrite:
		err = syscall.EACCES
	case c.Number == syscall.SYS_MPROTECT:
		m.noteProtection(c.Int(2))
		_, err = realCall(c.Number, start, size, uintptr(c.Int(2)&readAndWrite), 0, 0, 0)
	case c.Number == syscall.SYS_MADVISE && c.Int(2) == syscall.MADV_DONTNEED && !m.isShared:
		_, err = realCall(c.Number, start, size, syscall.MADV_DONTNEED, 0, 0, 0)
	case c.Number == syscall.SYS_MUNMAP:
		if _, err = realCall(c.Number, start, size, 0, 0, 0, 0); err == nil {
			p.removeRange(index, start, start+size)
		}
	case c.Number == syscall.SYS_MREMAP:
		return p.remap(index, start, size, wholePages(c.Int64(2)), c.Int(3))
	}
	return 0, err
}

func areSyncFlags(flags int) bool {
	kind := flags &^ syscall.MS_INVALIDATE
	return kind == 0 || kind == syscall.MS_SYNC || kind == syscall.MS_ASYNC
}

func (p caller) remap(index int, start, size, newSize uintptr, flags int) (int64, error) {
	const mayMove = 1
	switch {
	case flags&^mayMove != 0 || size == 0:
		return 0, notSimulated
	case flags == 0 && newSize > size:
		return 0, syscall.ENOMEM // Whether there is room differs from run to run.
	}
	address, err := realCall(syscall.SYS_MREMAP, start, size, newSize, uintptr(flags), 0, 0)
	if err != nil {
		return 0, err
	}
	moved := p.mappings[index]
	moved.start, moved.end, moved.offset = address, address+newSize, moved.offsetOf(start)
	p.addMapping(moved)
	p.removeRange(index, start, start+size)
	return int64(address), nil
}

func (p caller) addMapping(m mapping) {
	if m.start < m.end {
		m.inode.references++
		p.mappings = append(p.mappings, m)
	}
}

// removeRange replaces a mapping by its parts before and after the range.
func (p caller) removeRange(index int, start, end uintptr) {
	before, after := p.mappings[index], p.mappings[index]
	before.end, after.start, after.offset = start, end, after.offsetOf(end)
	p.mappings = append(p.mappings[:index], p.mappings[index+1:]...)
	p.addMapping(before)
	p.addMapping(after)
	p.releaseInode(before.inode)
}

// Release frees the memory of a process that has ended. The process may be nil.
func (p *Process) Release() {
	if p == nil {
		return
	}
	for _, m := range p.mappings {
		unmap(m.start, m.end-m.start)
	}
	for _, n := range p.cached {
		n.cache.free()
	}
	p.mappings, p.cached = nil, nil
}
