package kernel

// All mappings of a file share a file in real memory, so the real kernel provides their overlaps, their
// protection, and SIGBUS beyond the end. Writes and new sizes are copied to that memory. Its changed pages
// go to the simulated disk before each call with an effect, so a crash finds all earlier stores there as
// unsynced writes. The threaded mode does the same, in sim/linux/kernel/files/page_cache.c.

import (
	"bytes"
	"io"
	"syscall"
	"unsafe"

	"raftsim/internal/scheduler"
)

type cache struct {
	memory uintptr // A descriptor of the real kernel.
	size   int64
	// Once the file is watched: a mapping of all of it, and a copy of what the disk has.
	view, clean []byte
}

// ---- real memory ----

// realCall must not get a pointer into the stack.
func realCall(number, a, b, c, d, e, f uintptr) (uintptr, error) {
	defer scheduler.Overlay.UseKernel()()
	result, _, errno := syscall.RawSyscall6(number, a, b, c, d, e, f)
	if errno != 0 {
		return 0, errno
	}
	return result, nil
}

// require is for calls that fail only if the real machine is out of memory or descriptors.
func require(result uintptr, err error) uintptr {
	if err != nil {
		panic("raftsim cannot map a file of the node: " + err.Error())
	}
	return result
}

func mapMemory(size, protection, flags, descriptor uintptr) []byte {
	address := require(realCall(syscall.SYS_MMAP, 0, size, protection, flags|syscall.MAP_NORESERVE, descriptor, 0))
	return unsafe.Slice((*byte)(unsafe.Add(nil, address)), size)
}

func unmap(address, size uintptr) { realCall(syscall.SYS_MUNMAP, address, size, 0, 0, 0, 0) }

func (c *cache) write(data []byte, offset int64) {
	defer scheduler.Overlay.UseKernel()()
	for len(data) > 0 {
		count, _, errno := syscall.RawSyscall6(syscall.SYS_PWRITE64, c.memory, uintptr(unsafe.Pointer(&data[0])),
			uintptr(len(data)), uintptr(offset), 0, 0)
		if errno != 0 {
			require(0, errno)
		}
		data, offset = data[count:], offset+int64(count)
	}
}

// nextExtent returns the next range of pages that were ever touched, which is empty at the end. Skipping
// the holes keeps the cost of a large preallocated file in proportion to its use.
func (c *cache) nextExtent(from uintptr) (start, end uintptr) {
	if int64(from) >= c.size {
		return 0, 0
	}
	start, err := realCall(syscall.SYS_LSEEK, c.memory, from, seekData, 0, 0, 0)
	if err == syscall.ENXIO {
		return 0, 0
	}
	return require(start, err), require(realCall(syscall.SYS_LSEEK, c.memory, start, seekHole, 0, 0, 0))
}

// watch makes WriteBack look for stores to the file's memory.
func (c *cache) watch() {
	if c.view != nil {
		return
	}
	capacity := uintptr(2*c.size + blockSize)
	c.view = mapMemory(capacity, syscall.PROT_READ, syscall.MAP_SHARED, c.memory)
	c.clean = mapMemory(capacity, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANONYMOUS, ^uintptr(0))
	for start, end := c.nextExtent(0); start < end; start, end = c.nextExtent(end) {
		copy(c.clean[start:end], c.view[start:end])
	}
}

func (c *cache) unwatch() {
	if c.view != nil {
		unmap(uintptr(unsafe.Pointer(&c.view[0])), uintptr(len(c.view)))
		unmap(uintptr(unsafe.Pointer(&c.clean[0])), uintptr(len(c.clean)))
		c.view, c.clean = nil, nil
	}
}

func (c *cache) free() {
	c.unwatch()
	realCall(syscall.SYS_CLOSE, c.memory, 0, 0, 0, 0, 0)
}

// ---- from the disk to memory ----

var memoryName = [...]byte{'r', 'a', 'f', 't', 's', 'i', 'm', 0}

// load gives a file its memory, which it keeps while it is open or mapped. Parts that hold only zeros stay holes.
func (p caller) load(n *inode) error {
	const closeOnExec = 1
	n.cache = &cache{memory: require(realCall(sysMemfdCreate, uintptr(unsafe.Pointer(&memoryName)), closeOnExec, 0, 0, 0, 0))}
	p.cached = append(p.cached, n)
	n.showSize()
	part := make([]byte, 16*blockSize)
	for offset := int64(0); offset < n.cache.size; offset += int64(len(part)) {
		count, err := n.ReadAt(part, offset)
		if err != nil && err != io.EOF {
			p.unload(n)
			return err
		}
		if part[0] != 0 || !bytes.Equal(part[1:count], part[:count-1]) {
			n.cache.write(part[:count], offset)
		}
	}
	return nil
}

func (p caller) unload(n *inode) {
	p.writeBackFor(n)
	for i, other := range p.cached {
		if other == n {
			p.cached = append(p.cached[:i], p.cached[i+1:]...)
			break
		}
	}
	n.cache.free()
	n.cache = nil
}

// showSize follows a call that may have changed the size, before which all stores were written back.
func (n *inode) showSize() {
	c := n.cache
	if c == nil {
		return
	}
	old := c.size
	if c.size = n.size(); c.size == old {
		return
	}
	require(realCall(syscall.SYS_FTRUNCATE, c.memory, uintptr(c.size), 0, 0, 0, 0))
	if c.view != nil && (c.size < old || c.size > int64(len(c.view))) {
		c.unwatch()
		c.watch()
	}
}

func (n *inode) showWrite(data []byte, offset int64) {
	if n.cache == nil || len(data) == 0 {
		return
	}
	if n.showSize(); n.cache.clean != nil {
		data = n.cache.clean[offset:][:copy(n.cache.clean[offset:], data)] // The two may overlap in the view.
	}
	n.cache.write(data, offset)
}

// ---- from memory to the disk ----

// WriteBack writes the changed pages of all files. It fails only at a limit of the disk. The process may be nil.
func (p *Process) WriteBack() error {
	if p == nil || len(p.cached) == 0 || p.isWritingBack {
		return nil
	}
	calls, hasBegun := scheduler.CallsOf(p.host), false
	p.isWritingBack = true
	defer func() {
		if hasBegun {
			calls.EndStores()
		}
		p.isWritingBack = false
	}()
	for _, n := range p.cached {
		c := n.cache
		if c.view == nil {
			continue
		}
		for start, end := c.nextExtent(0); start < end; start, end = c.nextExtent(end) {
			for ; start < end; start += blockSize {
				page := c.view[start:end]
				if len(page) > blockSize {
					page = page[:blockSize]
				}
				if bytes.Equal(page, c.clean[start:][:len(page)]) {
					continue
				}
				if !hasBegun {
					hasBegun = true
					calls.BeginStores()
				}
				if _, err := n.WriteAt(page, int64(start)); err != nil {
					return err
				}
				copy(c.clean[start:], page)
			}
		}
	}
	return nil
}

// writeBackFor precedes a call that has no effect, but needs the stores to this file.
func (p caller) writeBackFor(n *inode) {
	if n.cache != nil && n.cache.view != nil {
		scheduler.BeforeEffect()
	}
}
