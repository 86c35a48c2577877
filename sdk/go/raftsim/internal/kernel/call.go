package kernel

import "unsafe"

// Call is a system call. It mirrors runtime.simCall of the overlay.
//
// It lies on the caller's stack, and so may the memory that its arguments point to. The stack may move, and
// the runtime then adjusts only the pointers on it. So none of these pointers may be stored on the heap.
type Call struct {
	Number  uintptr
	values  [6]uintptr
	onStack [6]unsafe.Pointer // The present address, if the value pointed into the stack.

	IsInside       bool // A goroutine of a node makes the call.
	IsObserving    bool // It does so in Status or Entry.
	IsInSharedOnce bool // It does so in the function of a sync.Once that is a package variable.
}

// Package syscall lacks these. They are equal on all processors.
const (
	sysIOUringSetup = 425
	sysPidfdOpen    = 434
	sysOpenat2      = 437
	sysFaccessat2   = 439
	sysFchmodat2    = 452

	atWorkingDirectory = -100
	atRemoveDirectory  = 0x200
	atEmptyPath        = 0x1000
)

// name is a path as a system call gets it. It is relative to the directory with that descriptor.
type name struct {
	directory int
	text      string
}

// Int returns an argument of 32 bits.
func (c *Call) Int(i int) int { return int(int32(c.values[i])) }

// Int64 returns an argument of 64 bits.
func (c *Call) Int64(i int) int64 { return int64(c.values[i]) }

// Pointer returns an argument that is an address.
func (c *Call) Pointer(i int) unsafe.Pointer {
	if c.onStack[i] != nil {
		return c.onStack[i]
	}
	return unsafe.Add(nil, c.values[i])
}

// Bytes returns the buffer whose size is the next argument.
func (c *Call) Bytes(i int) []byte {
	if c.values[i] == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(c.Pointer(i)), c.values[i+1])
}

// name returns a path that is relative to the working directory.
func (c *Call) name(i int) name {
	start, length := c.Pointer(i), 0
	for start != nil && *(*byte)(unsafe.Add(start, length)) != 0 {
		length++
	}
	return name{atWorkingDirectory, string(unsafe.Slice((*byte)(start), length))}
}

// at returns the path that follows the descriptor of its directory.
func (c *Call) at(i int) name { return name{c.Int(i), c.name(i + 1).text} }
