// The overlay adds this file to package runtime. Storage code allocates buffers of megabytes, and in a
// simulation it starts often and uses only their first bytes. Here a buffer costs only the pages that
// are touched: the kernel clears it, and its addresses are kept for the next buffer of that size. Among
// small objects, each of its pages would be faulted in again.

package runtime

import "unsafe"

const (
	simBufferMin   = 1 << 20   // Bytes. A smaller one is cleared faster than a few page faults take.
	simBufferSlack = 128 << 20 // So many bytes of new buffers do not count as garbage.
)

// The lock of the heap protects these.
var (
	simSpareBuffers [simBufferSlack / simBufferMin]struct{ base, pages uintptr }
	simNextSpare    uint
	simBufferBytes  uint64 // Allocated since the last collection.
)

func simIsBuffer(size uintptr) bool {
	return size >= simBufferMin && simIsEnabled && physPageSize <= pageSize
}

// simTakeBuffer returns the address of spare pages, or 0 if the page allocator must find some.
func simTakeBuffer(pages uintptr) uintptr {
	if !simIsBuffer(pages * pageSize) {
		return 0
	}
	simBufferBytes += uint64(pages * pageSize)
	for i := range simSpareBuffers {
		if spare := &simSpareBuffers[i]; spare.pages == pages {
			spare.pages = 0
			return spare.base
		}
	}
	return 0
}

// simClearBuffer returns false if the caller must clear the memory itself.
func simClearBuffer(address unsafe.Pointer, size uintptr) bool {
	return simIsBuffer(size) && (uintptr(address)|size)%pageSize == 0 && madvise(address, size, _MADV_DONTNEED) == 0
}

// simKeepBuffer takes free pages, and returns those that the page allocator gets instead, if any.
func simKeepBuffer(base, pages uintptr) (uintptr, uintptr) {
	if !simClearBuffer(unsafe.Pointer(base), pages*pageSize) {
		return base, pages
	}
	simNextSpare++
	oldest := &simSpareBuffers[simNextSpare%uint(len(simSpareBuffers))]
	oldest.base, oldest.pages, base, pages = base, pages, oldest.base, oldest.pages
	return base, pages
}
