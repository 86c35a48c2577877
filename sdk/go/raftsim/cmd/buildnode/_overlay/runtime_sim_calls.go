// The overlay adds this file to package runtime. It hands the system calls of package syscall to the SDK,
// whose package internal/kernel serves them. The runtime's own calls do not pass through here.

package runtime

import "unsafe"

// simCall is mirrored by kernel.Call.
type simCall struct {
	number uintptr
	values [6]uintptr
	// The stack may move while a call is served. So a value that points into it is also kept as a
	// pointer, which the runtime adjusts.
	onStack [6]unsafe.Pointer

	isInside, isObserving, isInSharedOnce bool
}

// simServe returns the result or a negated errno, or false if the real kernel must get the call. Package
// goroutines defines it as static data, so it is set before the first init function runs.
//
//go:linkname simServe
var simServe func(*simCall) (result int64, isServed bool)

// SimServesCalls reports whether the SDK gets the system calls of this goroutine.
//
//go:nosplit
func SimServesCalls() bool {
	gp := getg()
	return simServe != nil && gp == gp.m.curg && !gp.sim.usesKernel
}

// SimStack returns the bounds of the caller's stack, without moving it.
//
//go:nosplit
func SimStack() stack { return getg().stack }

// SimServeCall serves a system call, or else updates its arguments for the real kernel. They refer to the
// old stack, which may have moved on entry. A nosplit function would be too large for a build with -N -l.
func SimServeCall(number uintptr, values *[6]uintptr, old stack) (result, errno uintptr, isServed bool) {
	gp := getg()
	c := simCall{number: number, values: *values, isInSharedOnce: gp.sim.sharedOnces > 0}
	for i := range values {
		if old.lo <= values[i] && values[i] < old.hi {
			c.onStack[i] = unsafe.Pointer(gp.stack.hi - (old.hi - values[i]))
		}
	}
	if s := simCurrent(); s != nil {
		c.isInside, c.isObserving = true, s.isObserving
	}
	served, isServed := simServe((*simCall)(noescape(unsafe.Pointer(&c))))
	for i := range values {
		if c.onStack[i] != nil {
			values[i] = uintptr(c.onStack[i])
		}
	}
	if served < 0 {
		return ^uintptr(0), uintptr(-served), isServed
	}
	return uintptr(served), 0, isServed
}

// SimSecondResult returns the argument that Linux leaves in the register of the second result. Some
// callers of mremap check it.
func SimSecondResult(values *[6]uintptr, errno uintptr) uintptr {
	switch {
	case errno != 0:
		return 0
	case GOARCH == "arm64":
		return values[1]
	}
	return values[2]
}

// simCheckFault fails the node at a fault that sigpanic would not turn into a panic.
func simCheckFault() {
	gp := getg()
	if !SimIsInside() || !canpanic() || gp.paniconfault || gp.sigcode1 < minLegalPointer {
		return
	}
	switch gp.sig {
	case _SIGSEGV:
		simFatal("SIGSEGV: an access to memory that is not mapped, or a store to a read-only mapping")
	case _SIGBUS:
		simFatal("SIGBUS: an access to a mapping beyond the end of its file")
	}
}

// SimUseKernel gives the system calls of this goroutine to the real kernel, until it calls the result.
func SimUseKernel() (end func()) {
	getg().sim.usesKernel = true
	return func() { getg().sim.usesKernel = false }
}

// SimBeginOnce reports whether a sync.Once is part of a package variable. If so, SimEndOnce must follow.
func SimBeginOnce(address uintptr) bool {
	if SimIsStatic(address) {
		getg().sim.sharedOnces++
		return true
	}
	return false
}

// SimEndOnce follows SimBeginOnce.
func SimEndOnce() { getg().sim.sharedOnces-- }
