// The overlay adds this file to package runtime. It tracks which locks the goroutines of a Sim hold, and
// keeps the Sims from sharing the state of a lock, since each stands for a process of its own.
//
// A lock that a package variable can reach is visible to all Sims, and its address does not reveal that.
// So a Sim uses the memory of a lock until it finds that another Sim holds it, and a private copy from then
// on. Unless it fails, a Sim runs until all its goroutines wait, so a lock that it does not hold then has
// no waiters in it either. Each Sim thus begins with the zero state, and a copy behaves as the lock does.

package runtime

import "unsafe"

// simExtent is the memory of a sync.Mutex or a sync.RWMutex. The size distinguishes the latter from the
// mutex that is its first field.
type simExtent struct {
	address unsafe.Pointer
	size    uintptr
}

// simLock is a lock that is held.
type simLock struct {
	simExtent
	pc     uintptr
	holder uint64 // The id of a goroutine, which may have exited.
}

// simCopy is the memory that a Sim uses instead of a shared lock.
type simCopy struct {
	original simExtent
	address  unsafe.Pointer
}

// simAlive lists the Sims that have not been killed.
var simAlive []*Sim

// resolve returns the memory that holds this Sim's state of a lock.
func (s *Sim) resolve(lock simExtent) unsafe.Pointer {
	for _, c := range s.copies {
		if c.original == lock {
			return c.address
		}
	}
	if simIsHeldByOther(s, lock) || simIsClaimed(lock) {
		address := unsafe.Pointer(&make([]uint64, (lock.size+7)/8)[0])
		s.copies = append(s.copies, simCopy{lock, address})
		return address
	}
	return lock.address
}

// simIsHeldByOther reports whether any Sim but s, which may be nil, holds a lock.
func simIsHeldByOther(s *Sim, lock simExtent) bool {
	for _, other := range simAlive {
		if other != s && other.holds(lock) {
			return true
		}
	}
	return false
}

func (s *Sim) holds(lock simExtent) bool {
	for i := range s.held {
		if s.held[i].simExtent == lock {
			return true
		}
	}
	return false
}

// simHasPassedWriter is set when an observer passes a lock that is held for writing.
var simHasPassedWriter bool

// isWritten reports whether a goroutine holds a sync.Mutex, or holds or awaits a sync.RWMutex for writing.
// The writer of the latter first takes the mutex that is its first field.
func (s *Sim) isWritten(lock simExtent) bool {
	const mutexSize = 8
	for _, c := range s.copies {
		if c.original == lock {
			lock.address = c.address
		}
	}
	return s.holds(simExtent{lock.address, mutexSize})
}

// HasPassedWriter reports whether an observer has passed such a lock since the last call.
func (s *Sim) HasPassedWriter() (hasPassed bool) {
	hasPassed, simHasPassedWriter = simHasPassedWriter, false
	return hasPassed
}

var simRefusesTries bool

// RefuseTries sets whether an observer's TryLock fails at such a lock, instead of passing it.
func (s *Sim) RefuseTries(refuses bool) { simRefusesTries = refuses }

// SimObserverTry returns the result of an observer's TryLock.
func SimObserverTry(address unsafe.Pointer, size uintptr) bool {
	return !simRefusesTries || !simCurrent().isWritten(simExtent{address, size})
}

// SimBeforeLock returns the lock to take, and whether it must be taken at all.
func SimBeforeLock(waits bool, address unsafe.Pointer, size, pc uintptr) (unsafe.Pointer, bool) {
	simPoint(pc)
	s := simCurrent()
	if s == nil {
		if waits {
			simAwaitClaim(simExtent{address, size})
		}
		return address, true
	}
	if s.isObserving {
		if (waits || !simRefusesTries) && s.isWritten(simExtent{address, size}) {
			simHasPassedWriter = true
		}
		return address, false
	}
	return s.resolve(simExtent{address, size}), true
}

// SimAfterLock records that the caller holds a lock.
func SimAfterLock(address unsafe.Pointer, size, pc uintptr) {
	if s := simCurrent(); s != nil {
		s.held = append(s.held, simLock{simExtent{address, size}, pc, getg().goid})
	}
}

// SimAfterTry does the same for TryLock, whose result it returns.
func SimAfterTry(isTaken bool, address unsafe.Pointer, size, pc uintptr) bool {
	if isTaken && simCurrent() == nil {
		simClaim(simExtent{address, size})
	} else if isTaken {
		SimAfterLock(address, size, pc)
	}
	return isTaken
}

// SimAfterCondWait ascribes the lock that sync.Cond.Wait has just taken to the caller of Wait.
func SimAfterCondWait(pc uintptr) {
	if s := simCurrent(); s != nil && len(s.held) > 0 && s.held[len(s.held)-1].holder == getg().goid {
		s.held[len(s.held)-1].pc = pc
	}
}

// SimBeforeUnlock returns the lock to release, and whether it must be released at all. Any goroutine may
// release a lock, but among the readers of one lock the caller is the best guess.
func SimBeforeUnlock(address unsafe.Pointer, size uintptr) (unsafe.Pointer, bool) {
	s := simCurrent()
	if s == nil {
		simDropClaim(simExtent{address, size})
	}
	if s == nil || s.isObserving {
		return address, s == nil
	}
	lock, found := simExtent{s.resolve(simExtent{address, size}), size}, -1
	for i := len(s.held) - 1; i >= 0; i-- {
		if l := &s.held[i]; l.simExtent == lock {
			if found = i; l.holder == getg().goid {
				break
			}
		}
	}
	if found >= 0 {
		s.held = append(s.held[:found], s.held[found+1:]...)
	}
	if s.lockWaiters > 0 {
		s.handedOver = append(s.handedOver, lock)
	}
	return lock.address, true
}

// HoldsLock reports whether the calling goroutine holds a lock.
func (s *Sim) HoldsLock() bool {
	for _, l := range s.held {
		if l.holder == getg().goid {
			return true
		}
	}
	return false
}

// releaseLocks keeps a crash from leaving a shared lock held for all later runs. A failure halts
// the Sim at once, so it can also leave a lock whose state still counts its waiters.
func (s *Sim) releaseLocks() {
	for _, l := range s.held {
		memclrNoHeapPointers(l.address, l.size)
	}
	for _, l := range s.handedOver {
		memclrNoHeapPointers(l.address, l.size)
	}
	s.held, s.handedOver, s.copies = nil, nil, nil
	others := make([]*Sim, 0, len(simAlive))
	for _, other := range simAlive {
		if other != s {
			others = append(others, other)
		}
	}
	simAlive = others
}
