// The overlay adds this file to package runtime. It runs the goroutines of one node, a Sim, on the
// thread that called from C, until all of them wait.
//
// A Sim has a bubble of package testing/synctest, but uses only its clock and its timers. Runnable
// goroutines go to the Sim's own queue. While the caller of Run is parked, schedule takes goroutines
// from that queue, and when it is empty resumes the caller, without ever releasing the only P.
// Nothing else can run in between, so nothing here needs a lock.
//
// The scheduler may not use write barriers, which is why lists hold a guintptr. A g is never freed.

package runtime

import "unsafe"

// SimHooks holds the policies, which the SDK implements. They run on the node's goroutine.
type SimHooks interface {
	// Point precedes each lock and channel operation after WantPoints(true). It may sleep.
	Point(pc uintptr)
	// Select returns a random number for a select statement with several ready cases.
	Select(task, pc uintptr) uint64
	// Random returns the next number for math/rand and its like. The task is the entry point of
	// the goroutine's function.
	Random(task uintptr) uint64
	// Fail reports a panic or a fatal error. The Sim halts afterwards.
	Fail(value any)
}

// Sim is the set of goroutines of one node.
type Sim struct {
	bubble *synctestBubble
	hooks  SimHooks

	pid      int
	hostname string
	lastUUID [2]uint64

	first, last guintptr // All goroutines, oldest first.
	count       int
	head, tail  guintptr // The runnable ones, linked by schedlink.
	runnable    uint64

	shuffle     uint64 // The random source that selects among them. 0 means first in, first out.
	mapOffset   uint64
	timerCount  uint32
	operations  int // The rest of the budget of this Run.
	countMax    int
	isHalted    bool
	wantsPoints bool
	isObserving bool
	observer    guintptr

	held        []simLock
	copies      []simCopy
	handedOver  []simExtent // Locks whose next holder may not have run yet.
	lockWaiters int
	lockClock   int64
}

// simTask is a field of g.
type simTask struct {
	previous, next guintptr
	semaphore      *uint32 // What it is queued on.
	since          int64   // When it began to wait for that, on Sim.lockClock.
	sharedOnces    int32   // How many functions of a sync.Once in a package variable it is running.
	usesKernel     bool    // Its system calls are real.
}

var (
	simIsEnabled bool
	simRunning   *Sim
	simCaller    guintptr // The parked caller of Run.
	simThread    muintptr // Its M, while it is parked.
	simHeapLimit uint64   = simHeapSlack
)

const (
	simHeapSlack  = 16 << 20 // Bytes of garbage that are not worth a collection.
	simStackSize  = 16 << 10 // Most events start a goroutine, whose stack should not have to grow.
	simShuffleMax = 64       // Only so many goroutines are candidates, which bounds the search.
)

// SimEnable takes preemption and the timing of garbage collection away from the runtime.
func SimEnable() {
	GOMAXPROCS(1)
	simIsEnabled = true
	setGCPercent(-1) // This also waits for a collection that has begun.
	debug.asyncpreemptoff, debug.adaptivestackstart = 1, 0
	startingStackSize = simStackSize
	simSettle()
}

// NewSim returns a Sim without goroutines. It halts when it has more than countMax. Its process id
// follows from the seed.
func NewSim(hooks SimHooks, countMax int, seed uint64, hostname string) *Sim {
	s := new(Sim)
	s.hooks, s.countMax, s.bubble = hooks, countMax, new(synctestBubble)
	s.pid, s.hostname = simNewPid(seed), hostname
	simAlive = append(simAlive, s)
	// An active bubble never tries to wake the caller of synctest.Run, which this one lacks.
	s.bubble.id, s.bubble.active, s.bubble.sim = bubbleGen.Add(1), 1, s
	return s
}

// Prepare sets the clocks and the choices for the following calls of Run and Observe.
func (s *Sim) Prepare(now, lockClock int64, shuffle, mapOffset uint64) {
	s.bubble.now, s.lockClock, s.shuffle, s.mapOffset = now, lockClock, shuffle, mapOffset
}

// WantPoints switches the hook Point on or off.
func (s *Sim) WantPoints(wants bool) { s.wantsPoints = wants }

// Halt makes Run return as soon as the calling goroutine waits or exits.
func (s *Sim) Halt() { s.isHalted = true }

// Count returns the number of goroutines.
func (s *Sim) Count() int { return s.count }

// Run fires the timers that are due, starts f if it is not nil, and returns when no goroutine can
// run. It returns false, and earlier, if that takes more than the budget of operations.
func (s *Sim) Run(f func(), budget int) bool {
	if gcController.heapLive.Load() > simHeapLimit+min(simBufferBytes, simBufferSlack) {
		simCollect()
	}
	simRunning, s.operations, s.isHalted = s, budget, false
	s.fireTimers()
	if f != nil {
		s.start(f)
	}
	for s.runnable > 0 && !s.isHalted {
		gopark(simEnter, nil, waitReasonCoroutine, traceBlockGeneric, 0)
		s.fireTimers()
	}
	if !s.isHalted {
		s.handedOver = s.handedOver[:0]
	}
	simRunning = nil
	return s.operations >= 0
}

// simCollect leaves the sweeping to the allocator. GC would yield after each span, which on a locked
// thread costs two switches of threads.
func simCollect() {
	cycle := work.cycles.Load() + 1
	gcStart(gcTrigger{kind: gcTriggerCycle, n: cycle})
	gcWaitOnMark(cycle)
	simHeapLimit, simBufferBytes = 2*gcController.heapMarked+simHeapSlack, 0
	simSettle()
}

// Observe runs f in a goroutine, and no other, until it waits or exits. Locks do nothing for it.
func (s *Sim) Observe(f func(), budget int) {
	simRunning, s.operations, s.isHalted, s.isObserving = s, budget, false, true
	s.start(f)
	gopark(simEnter, nil, waitReasonCoroutine, traceBlockGeneric, 0)
	simRunning, s.isObserving, s.observer = nil, false, 0
}

func (s *Sim) start(f func()) {
	gp := getg()
	gp.bubble = s.bubble
	go f()
	gp.bubble = nil
}

// Kill ends all goroutines where they are, without their deferred calls.
func (s *Sim) Kill() {
	systemstack(func() {
		mp := getg().m
		caller, locked := mp.curg, mp.lockedg
		for s.first != 0 {
			gp := s.first.ptr()
			s.abandonWaits(gp)
			casgstatus(gp, readgstatus(gp), _Grunning)
			mp.curg, gp.m = gp, mp
			gdestroy(gp)
		}
		mp.curg, mp.lockedg = caller, locked
	})
	s.releaseLocks()
	s.hooks = nil
}

// ---- the scheduler ----

//go:nosplit
func simOf(gp *g) *Sim {
	if gp.bubble == nil {
		return nil
	}
	return gp.bubble.sim
}

func simAdopt(gp *g) {
	s := simOf(gp)
	if s == nil {
		return
	}
	gp.sim.previous, gp.sim.next = s.last, 0
	if s.last == 0 {
		s.first.set(gp)
	} else {
		s.last.ptr().sim.next.set(gp)
	}
	s.last.set(gp)
	s.count++
	if s.isObserving && s.observer == 0 {
		s.observer.set(gp)
	}
}

func simForget(gp *g) {
	gp.sim.sharedOnces, gp.sim.usesKernel = 0, false
	s := simOf(gp)
	if s == nil {
		return
	}
	if gp.sim.previous == 0 {
		s.first = gp.sim.next
	} else {
		gp.sim.previous.ptr().sim.next = gp.sim.next
	}
	if gp.sim.next == 0 {
		s.last = gp.sim.previous
	} else {
		gp.sim.next.ptr().sim.previous = gp.sim.previous
	}
	s.count--
}

// simQueue takes a runnable goroutine, if it belongs to a Sim.
func simQueue(gp *g) bool {
	s := simOf(gp)
	if s == nil {
		return false
	}
	switch gp.schedlink = 0; {
	case s.runnable == 0:
		s.head.set(gp)
		s.tail.set(gp)
	case gp == s.observer.ptr():
		gp.schedlink = s.head
		s.head.set(gp)
	default:
		s.tail.ptr().schedlink.set(gp)
		s.tail.set(gp)
	}
	s.runnable++
	return true
}

func simEnter(gp *g, _ unsafe.Pointer) bool {
	simCaller.set(gp)
	simThread.set(getg().m)
	return true
}

// simSchedule does not return if this thread is running a Sim.
func simSchedule() {
	mp := getg().m
	if simThread.ptr() != mp {
		return
	}
	s := simRunning
	if s.spend() && s.runnable > 0 && (!s.isObserving || s.head == s.observer) {
		execute(s.pick(), false)
	}
	gp := simCaller.ptr()
	simThread, mp.lockedg = 0, 0
	if gp.lockedm != 0 { // The exit of any goroutine has cleared lockedg.
		mp.lockedg.set(gp)
	}
	casgstatus(gp, _Gwaiting, _Grunnable)
	execute(gp, false)
}

func (s *Sim) pick() *g {
	link, previous := &s.head, guintptr(0)
	if s.shuffle != 0 && s.runnable > 1 && !s.isObserving {
		for n := simNext(&s.shuffle) % min(s.runnable, simShuffleMax); n > 0; n-- {
			link, previous = &link.ptr().schedlink, *link
		}
	}
	gp := link.ptr()
	if *link = gp.schedlink; *link == 0 {
		s.tail = previous
	}
	s.runnable--
	return gp
}

// spend counts an operation, and reports whether the Sim may continue.
func (s *Sim) spend() bool {
	if s.operations--; s.operations < 0 || s.count > s.countMax {
		s.isHalted = true
	}
	return !s.isHalted
}

// simCurrent returns the Sim of the caller, unless that is a timer or the caller of Run.
//
//go:nosplit
func simCurrent() *Sim {
	if gp := getg(); gp == gp.m.curg && gp.m == simThread.ptr() {
		return simRunning
	}
	return nil
}

// simTick ends a loop that never waits, if it starts goroutines or reads the clock.
func simTick() {
	if s := simCurrent(); s != nil && !s.spend() {
		Gosched()
	}
}

// simPoint precedes a lock or a channel operation. Code that runs once for all nodes has no preemption points,
// because they would count only in the first run.
func simPoint(pc uintptr) {
	simTick()
	if s := simCurrent(); s != nil && s.wantsPoints && !s.isObserving && getg().sim.sharedOnces == 0 {
		s.hooks.Point(pc)
	}
}

// SimFail does not return if a goroutine of a Sim calls it.
func SimFail(value any) {
	s := simCurrent()
	if s == nil || getg().m.locks != 0 {
		return
	}
	// Formatting the value calls its methods, which may need a lock that is still held.
	s.isObserving, s.isHalted, s.operations = true, false, 1<<20
	s.hooks.Fail(value)
	s.isObserving, s.isHalted = false, true
	block()
}

// simFatal is called only by a goroutine that has a P, although other callers of fatal may lack one.
//
//go:noinline
//go:yeswritebarrierrec
func simFatal(message string) { SimFail("fatal error: " + message) }

// ---- timers ----

// simTimerRank orders timers that are due at the same time by their creation. The order in which they
// enter the heap would not do, because select follows the addresses of its channels.
func simTimerRank() uint32 {
	s := simCurrent()
	if s == nil {
		return 0
	}
	s.timerCount++
	return s.timerCount
}

func (s *Sim) fireTimers() {
	ts, now, gp := &s.bubble.timers, s.bubble.now, getg()
	systemstack(func() {
		gp.m.curg = nil // As in synctestRun, so that the functions of timers do not see the caller.
		ts.check(now, s.bubble)
		// check removes stopped timers only from the heap of a P.
		if zombies := ts.zombies.Load(); zombies > 8 && uint32(zombies) > ts.len.Load()/2 {
			ts.lock()
			ts.adjust(now, true)
			ts.unlock()
		}
		gp.m.curg = gp
	})
}

// NextTimer returns the time of the earliest timer that is not stopped, or 0.
func (s *Sim) NextTimer() (when int64) {
	for _, entry := range s.bubble.timers.heap {
		t := entry.timer
		if t.state&timerZombie == 0 && t.when > 0 && (when == 0 || t.when < when) {
			when = t.when
		}
	}
	return when
}
