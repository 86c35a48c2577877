// The overlay adds this file to package runtime. It tracks what the goroutines of a Sim wait for.

package runtime

import "unsafe"

// simParkOnSemaphore replaces goparkunlock in semacquire1.
func simParkOnSemaphore(address *uint32, l *mutex, reason waitReason, block traceBlockReason, skip int) {
	gp, s := getg(), simCurrent()
	if s == nil {
		goparkunlock(l, reason, block, skip)
		return
	}
	gp.sim.semaphore, gp.sim.since = address, s.lockClock
	if reason.isMutexWait() {
		s.lockWaiters++
	}
	goparkunlock(l, reason, block, skip)
	gp.sim.semaphore = nil
	if reason.isMutexWait() {
		s.lockWaiters--
	}
	// A long queue is not a deadlock while the lock changes hands.
	for other := s.first.ptr(); other != nil && s.lockWaiters > 0; other = other.sim.next.ptr() {
		if other.sim.semaphore == address {
			other.sim.since = s.lockClock
		}
	}
}

func (s *Sim) longestLockWaiter() (found *g) {
	for gp := s.first.ptr(); gp != nil && s.lockWaiters > 0; gp = gp.sim.next.ptr() {
		isWaiting := gp.sim.semaphore != nil && gp.waitreason.isMutexWait()
		if isWaiting && (found == nil || gp.sim.since < found.sim.since) {
			found = gp
		}
	}
	return found
}

// LongestLockWait returns when the longest wait for a lock began, if there is one.
func (s *Sim) LongestLockWait() (since int64, exists bool) {
	if gp := s.longestLockWaiter(); gp != nil {
		return gp.sim.since, true
	}
	return 0, false
}

// BlockingLocks returns where the lock of the longest wait was taken, earliest first.
func (s *Sim) BlockingLocks() (pcs []uintptr) {
	if gp := s.longestLockWaiter(); gp != nil {
		for _, l := range s.held {
			if uintptr(unsafe.Pointer(gp.sim.semaphore))-uintptr(l.address) < l.size {
				pcs = append(pcs, l.pc)
			}
		}
	}
	return pcs
}

// Tasks describes each goroutine, oldest first, with the places at which it took the locks that it
// holds. REQUIRES: the Sim is not running.
func (s *Sim) Tasks(visit func(state string, stack, locks []uintptr)) {
	for gp := s.first.ptr(); gp != nil; gp = gp.sim.next.ptr() {
		state, stack, locks := "runnable", make([]uintptr, 64), []uintptr(nil)
		if readgstatus(gp) == _Gwaiting {
			state = gp.waitreason.String()
		}
		for _, l := range s.held {
			if l.holder == gp.goid {
				locks = append(locks, l.pc)
			}
		}
		visit(state, stack[:gcallers(gp, 0, stack)], locks)
	}
}

// abandonWaits takes a goroutine out of the queues that can outlive its Sim: the table of semaphores,
// and channels in package variables.
func (s *Sim) abandonWaits(gp *g) {
	if gp.sim.semaphore != nil {
		s.abandonSemaphore(gp.sim.semaphore)
	}
	for w := gp.waiting; w != nil; w = w.waitlink {
		if c := w.c.get(); c != nil {
			simUnlink(&c.sendq, w)
			simUnlink(&c.recvq, w)
		}
		w.elem = sudog{}.elem // It points into the stack.
	}
	gp.sim.semaphore, gp.waiting, gp.coroarg, gp.activeStackChans = nil, nil, nil, false
	gp.selectDone.Store(0)
}

func (s *Sim) abandonSemaphore(address *uint32) {
	root := semtable.rootFor(address)
	lock(&root.lock)
	var others *sudog // Those of other Sims, last first.
	for {
		w, _, _ := root.dequeue(address)
		if w == nil {
			break
		} else if simOf(w.g) == s {
			root.nwait.Add(-1)
		} else {
			w.next, others = others, w
		}
	}
	for others != nil {
		w, gp := others, others.g
		others = w.next
		root.queue(address, w, true)
		w.g = gp // queue has set it to the caller.
	}
	unlock(&root.lock)
}

func simUnlink(q *waitq, w *sudog) {
	for other := q.first; other != nil; other = other.next {
		if other == w {
			q.dequeueSudoG(w)
			return
		}
	}
}
