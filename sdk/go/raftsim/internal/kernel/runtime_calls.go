package kernel

// sim/node/files/runtime_calls.h explains these calls, which go beyond host.h.

import (
	"raftsim"
	"raftsim/internal/scheduler"
)

const (
	// A kill keeps all or none of the writes between empty ones at these offsets.
	storesBegin = 0xffffff1
	storesEnd   = 0xffffff2

	// The sizes of these descriptors are settings of the run.
	directoryOrder = 0xffffff3
	splitWrites    = 0xffffff4

	rangeTag, rangeBits = 0xa5a, 20
)

// SplitsWrites returns whether the run has the setting split-writes.
func SplitsWrites(host *raftsim.Host) bool { return scheduler.DescriptorSize(host, splitWrites) > 0 }

// syncRange makes the pages between two offsets durable.
func (n *inode) syncRange(start, end int64) error {
	page := func(offset int64) int64 {
		if offset > diskSize {
			offset = diskSize
		}
		return offset / blockSize
	}
	n.ReadAt(nil, rangeTag<<(2*rangeBits)|page(start)<<rangeBits|page(end))
	return n.Sync()
}
