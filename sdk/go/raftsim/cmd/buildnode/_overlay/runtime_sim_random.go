// The overlay adds this file to package runtime. It replaces the runtime's sources of randomness.

package runtime

import "unsafe"

// simHashSeed is the result of rand, and thereby the seed of every map. It is the same inside and
// outside of nodes, because caches make their maps on first use, in whichever node that is.
const simHashSeed = 0x2545f4914f6cdd1d

// simOutside is the random source of init functions, which makes their results equal in all processes.
var simOutside uint64

// simNext is the generator SplitMix64.
//
//go:nosplit
func simNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := (*state ^ *state>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// SimIsInside reports whether a goroutine of a Sim calls it.
func SimIsInside() bool { return simCurrent() != nil }

// SimRandom returns the next number for math/rand and its like.
func SimRandom() uint64 {
	if s := simCurrent(); s != nil {
		simTick()
		return s.hooks.Random(getg().startpc)
	}
	return simNext(&simOutside)
}

// SimReturnAddresses follows the frame pointers of the caller, which is much faster than Callers. It
// returns 0 on a processor without them.
func SimReturnAddresses(addresses []uintptr) int {
	return fpTracebackPCs(unsafe.Pointer(getfp()), addresses)
}

// SimRead fills a slice from SimRandom.
func SimRead(data []byte) {
	state := SimRandom()
	for i := range data {
		data[i] = byte(simNext(&state))
	}
}

// simMapOffset selects where the iteration of a map begins. It advances no random source.
//
//go:linkname simMapOffset internal/runtime/maps.simMapOffset
func simMapOffset() uint64 {
	if s := simCurrent(); s != nil {
		return s.mapOffset
	}
	return 0
}

// simOrderSelect moves the case that a select statement will take to the front. It draws a number only
// if there is a choice, so that an event which is removed from a run shifts few later choices.
func simOrderSelect(cases []scase, order []uint16, sendCount int, pc uintptr) {
	s := simCurrent()
	if s == nil {
		return
	}
	ready := uint64(0)
	for i, index := range order {
		if simIsReady(cases[index].c, int(index) < sendCount) {
			order[ready], order[i] = index, order[ready]
			ready++
		}
	}
	if ready > 1 {
		chosen := s.hooks.Select(getg().startpc, pc) % ready
		order[0], order[chosen] = order[chosen], order[0]
	}
}

func simIsReady(c *hchan, isSend bool) bool {
	partner, hasRoom := c.sendq.first, c.qcount > 0
	if isSend {
		partner, hasRoom = c.recvq.first, c.qcount < c.dataqsiz
	}
	// A goroutine that another case of its select has woken is still queued.
	for partner != nil && partner.isSelect && partner.g.selectDone.Load() != 0 {
		partner = partner.next
	}
	return partner != nil || hasRoom || c.closed != 0
}

// ---- the identity of the process, from which programs derive seeds and file names ----

// Simulated process ids are above PID_MAX_LIMIT of Linux, so that a signal to one reaches no real process.
// Init functions see the same values in all processes.
const (
	SimParentPid = 1<<22 + 1
	simInitPid   = SimParentPid + 1
	simPidCount  = 1 << 30 // Two incarnations practically never share an id.
	simInitHost  = "raftsim"
)

func simNewPid(seed uint64) int { return simInitPid + 1 + int(simNext(&seed)%simPidCount) }

// SimPid replaces os.Getpid.
func SimPid() int {
	if s := simCurrent(); s != nil {
		return s.pid
	}
	return simInitPid
}

// SimHostname replaces os.Hostname.
func SimHostname() string {
	if s := simCurrent(); s != nil {
		return s.hostname
	}
	return simInitHost
}

var simInitLastUUID [2]uint64

// SimLastUUID returns the place where uuid.NewV7 keeps the time of its last result.
func SimLastUUID() *[2]uint64 {
	if s := simCurrent(); s != nil {
		return &s.lastUUID
	}
	return &simInitLastUUID
}
