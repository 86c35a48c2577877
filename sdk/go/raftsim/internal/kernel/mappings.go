package kernel

// A mapping of a file is a copy in anonymous memory, which each write to the file updates. Stores to a
// writable shared mapping reach the file only at msync, munmap, and a read or sync of that file. A kernel
// would keep them when the process crashes, and might write them back at any time.

import (
	"bytes"
	"io"
	"syscall"
	"unsafe"

	"raftsim/internal/scheduler"
)

type mapping struct {
	inode             *inode
	offset            int64
	protection, flags int

	block  []byte // All its anonymous memory. That of the Go heap would stay reachable from package syscall.
	memory []byte
	clean  []byte // What the file holds, if the mapping is writable and shared.
}

func (m *mapping) address() int64 { return int64(uintptr(unsafe.Pointer(&m.memory[0]))) }

// part returns what a copy of the mapping has of a range of the file, and how many bytes of the range precede that.
func (m *mapping) part(memory []byte, start, end int64) (part []byte, skipped int64) {
	if start < m.offset {
		start, skipped = m.offset, m.offset-start
	}
	if limit := m.offset + int64(len(memory)); end > limit {
		end = limit
	}
	if start >= end {
		return nil, 0
	}
	return memory[start-m.offset : end-m.offset], skipped
}

func (p caller) mmap(length int64, protection, flags, descriptor int, offset int64) (int64, error) {
	if flags&syscall.MAP_ANONYMOUS != 0 {
		return 0, forward{}
	}
	d, err := p.description(descriptor)
	switch {
	case err != nil:
		return 0, err
	case d.kind == log:
		return 0, notOwn
	case flags&syscall.MAP_FIXED != 0:
		return 0, notSimulated
	case d.kind != file:
		return 0, syscall.ENODEV
	case length <= 0 || offset < 0 || offset%int64(syscall.Getpagesize()) != 0:
		return 0, syscall.EINVAL
	case !d.isReadable() || writesBack(protection, flags) && !d.isWritable():
		return 0, syscall.EACCES
	}
	return p.addMapping(&mapping{inode: d.inode, offset: offset, protection: protection, flags: flags}, length)
}

func writesBack(protection, flags int) bool {
	return protection&syscall.PROT_WRITE != 0 && flags&syscall.MAP_SHARED != 0
}

func (p caller) addMapping(m *mapping, length int64) (int64, error) {
	if err := p.writeBack(m.inode); err != nil {
		return 0, err
	}
	page := int64(syscall.Getpagesize())
	length = (length + page - 1) / page * page
	size := length
	if writesBack(m.protection, m.flags) {
		size *= 2
	}
	address, _, errno := syscall.Syscall6(syscall.SYS_MMAP, 0, uintptr(size), syscall.PROT_READ|syscall.PROT_WRITE,
		syscall.MAP_PRIVATE|syscall.MAP_ANONYMOUS|syscall.MAP_NORESERVE, ^uintptr(0), 0)
	if errno != 0 {
		return 0, errno
	}
	m.block = unsafe.Slice((*byte)(unsafe.Add(nil, address)), size)
	m.memory, m.clean = m.block[:length], m.block[length:]
	count, err := m.inode.ReadAt(m.memory, m.offset)
	if err != nil && err != io.EOF {
		m.free()
		return 0, err
	}
	copy(m.clean, m.memory[:count])
	m.inode.references++
	p.mappings = append(p.mappings, m)
	return m.address(), nil
}

// changeMapping serves the calls that take an address and a length.
func (p caller) changeMapping(c *Call) (int64, error) {
	address, length := c.int64(0), c.int64(1)
	var m *mapping
	for _, other := range p.mappings {
		if uint64(address-other.address()) < uint64(len(other.memory)) {
			m = other
		}
	}
	switch {
	case m == nil && !c.IsInside && c.Number == syscall.SYS_MUNMAP:
		return 0, nil // A finalizer may unmap a file of a node that has crashed, whose addresses are in use again.
	case m == nil:
		return 0, forward{}
	case c.Number == syscall.SYS_MSYNC && c.int(2)&syscall.MS_SYNC != 0 && !p.isObserving:
		return 0, p.syncFile(m.inode)
	case c.Number == syscall.SYS_MSYNC:
		return 0, p.writeBack(m.inode)
	case c.Number == syscall.SYS_MPROTECT && writesBack(c.int(2), m.flags) && len(m.clean) == 0:
		return 0, notSimulated
	case c.Number != syscall.SYS_MUNMAP && c.Number != syscall.SYS_MREMAP:
		return 0, nil
	case address != m.address() || length <= int64(len(m.memory)-syscall.Getpagesize()):
		return 0, Unsupported("only a whole mapping of a file can be changed")
	case c.Number == syscall.SYS_MREMAP:
		return p.remap(m, c.int64(2), c.int(3))
	}
	err := p.writeBack(m.inode)
	p.removeMapping(m)
	return 0, err
}

func (p caller) remap(m *mapping, length int64, flags int) (int64, error) {
	const mayMove = 1
	if flags != mayMove || m.isPrivateCopy() {
		return 0, notSimulated
	}
	moved := *m
	address, err := p.addMapping(&moved, length)
	if err == nil {
		p.removeMapping(m)
	}
	return address, err
}

func (p caller) removeMapping(m *mapping) {
	for i, other := range p.mappings {
		if other == m {
			p.mappings = append(p.mappings[:i], p.mappings[i+1:]...)
			break
		}
	}
	m.free()
	p.releaseInode(m.inode)
}

func (m *mapping) free() {
	defer scheduler.Overlay.UseKernel()()
	syscall.Syscall(syscall.SYS_MUNMAP, uintptr(m.address()), uintptr(len(m.block)), 0)
}

// Release frees the memory of a process that has ended. The process may be nil.
func (p *Process) Release() {
	if p != nil {
		for _, m := range p.mappings {
			m.free()
		}
		p.mappings = nil
	}
}

// ---- keeping the copies equal to the file ----

func (m *mapping) isPrivateCopy() bool {
	return m.protection&syscall.PROT_WRITE != 0 && m.flags&syscall.MAP_SHARED == 0
}

func (p caller) showWrite(n *inode, data []byte, offset int64) {
	for _, m := range p.mappings {
		if m.inode == n && !m.isPrivateCopy() {
			for _, memory := range [...][]byte{m.memory, m.clean} {
				part, skipped := m.part(memory, offset, offset+int64(len(data)))
				copy(part, data[skipped:])
			}
		}
	}
}

func (p caller) showTruncation(n *inode, size, oldSize int64) {
	for _, m := range p.mappings {
		if m.inode == n {
			for _, memory := range [...][]byte{m.memory, m.clean} {
				part, _ := m.part(memory, size, oldSize)
				fillWithZeros(part)
			}
		}
	}
}

// writeBack writes the blocks that have changed in the writable shared mappings of a file.
func (p caller) writeBack(n *inode) error {
	for _, m := range p.mappings {
		if m.inode != n || len(m.clean) == 0 || p.isObserving {
			continue
		}
		used, _ := m.part(m.memory, 0, n.size())
		for start := 0; start < len(used); start += blockSize {
			block := used[start:]
			if len(block) > blockSize {
				block = block[:blockSize]
			}
			if !bytes.Equal(block, m.clean[start:start+len(block)]) {
				if _, err := p.store(n, block, m.offset+int64(start)); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
