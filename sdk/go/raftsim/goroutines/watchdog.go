package goroutines

import (
	"fmt"
	"strings"
	"time"

	"raftsim/internal/backtrace"
)

// The limits are far above what a correct node needs, even when a sync that has hung releases hundreds
// of goroutines at once.
const (
	operationsMax = 1_000_000 // Switches, locks, channel operations and readings of the clock in one event.
	packetsMax    = 10_000    // In one event.
	goroutinesMax = 10_000

	startTimeMax   = time.Minute // Of virtual time, until the start function returns.
	startTimersMax = 100_000     // The number of times at which timers fire until then.

	lockTimeoutElections = 10 // The default of Options.LockTimeout.
)

// watchdog turns the failures of a node's goroutines into findings.
type watchdog struct {
	hasFailed  bool
	kind, text string // Of the first failure.
	packets    int    // Sent in this event.
	handlers   int    // Calls of Serve and Receive that have not returned.

	// lockClock measures waits. It stands still while raftsim itself delays a goroutine.
	lockClock    int64
	isExcused    bool
	isDormant    bool // A handler is blocked, and there is no timer that could release it.
	dormantSince int64
	isSuspicious bool // The node needs an event soon, to find out if a wait is a deadlock.
}

func (p *process) watchInterval() int64 { return int64(p.config.ElectionMax) }

// advanceLockClock counts at most one interval for each event, because a longer gap means that the
// whole node was paused.
func (p *process) advanceLockClock(elapsed int64) {
	if elapsed > p.watchInterval() {
		elapsed = p.watchInterval()
	}
	if !p.isExcused {
		p.lockClock += elapsed
	}
}

// check follows each event.
func (p *process) check(isWithinBudget, hasTimer bool) {
	switch {
	case p.sim.Count() > goroutinesMax:
		p.fail("too many goroutines", fmt.Sprintf("the node has more than %d goroutines", goroutinesMax))
	case !isWithinBudget:
		p.fail("livelock", fmt.Sprintf("after %d operations, the goroutines still run without waiting for time or an event", operationsMax))
	case p.node == nil:
		p.fail("start blocks", fmt.Sprintf("the start function does not return within %v; no packet arrives before it returns", startTimeMax))
	default:
		p.checkWaits(hasTimer)
	}
	if p.hasFailed {
		p.report()
	}
}

func (p *process) checkWaits(hasTimer bool) {
	p.isExcused = len(p.syncs) > 0 || p.stalled > 0
	isDormant := p.handlers > 0 && !hasTimer && !p.isExcused
	if isDormant && !p.isDormant {
		p.dormantSince = p.lockClock
	}
	p.isDormant = isDormant
	since, hasWaiter := p.sim.LongestLockWait()
	p.isSuspicious = !p.isExcused && (hasWaiter || isDormant)

	limit := p.options.LockTimeout
	if limit <= 0 {
		limit = lockTimeoutElections * p.config.ElectionMax
	}
	if hasWaiter && time.Duration(p.lockClock-since) >= limit {
		p.failOnLock(limit)
	} else if isDormant && !hasWaiter && time.Duration(p.lockClock-p.dormantSince) >= limit {
		p.fail("deadlock", fmt.Sprintf("for %v, a handler has been blocked and no timer has been set", limit))
	}
}

// failOnLock names the finding after the holder, because any function may be the first to wait.
func (p *process) failOnLock(limit time.Duration) {
	kind, text := "deadlock", fmt.Sprintf("a goroutine has waited %v for a lock", limit)
	if holders := p.userFrames(p.sim.BlockingLocks()); len(holders) > 0 {
		kind += ": " + backtrace.ShortName(holders[0].Function)
		text += " that " + backtrace.ShortName(holders[0].Function) + " holds\nlocked in " + backtrace.Line(holders[0])
	}
	p.fail(kind, text)
}

func (p *process) countPacket() {
	if p.packets++; p.packets > packetsMax {
		p.fail("message storm", fmt.Sprintf("the node sends more than %d packets without waiting for time or an event", packetsMax))
		p.sim.Halt()
		select {}
	}
}

func (h *hooks) Fail(value any) {
	frames := backtrace.Current()
	for len(frames) > 1 && !h.sites.isUser(frames[0].Function) {
		frames = frames[1:] // The culprit is the caller of log.Fatal or Unlock.
	}
	kind, text := backtrace.DescribePanic(value, frames)
	if message, rest, _ := strings.Cut(text, "\n"); strings.HasSuffix(message, "os.Exit") && h.options.OutputIsLog {
		if k := h.host.kernel; k != nil && len(k.LastLog) > 0 {
			text = message + "; its last output was: " + strings.Join(strings.Fields(string(k.LastLog)), " ") + "\n" + rest
		}
	} else if strings.Contains(message, "synctest") {
		text = message + "; two nodes use this object, because all nodes share the package variables (see goroutines.Private)\n" + rest
	}
	(*process)(h).fail(kind, text)
}

func (p *process) fail(kind, text string) {
	if !p.hasFailed {
		p.hasFailed, p.kind, p.text = true, kind, text
	}
}

// report must wait until the goroutines have stopped, because only then can their stacks be read.
func (p *process) report() {
	p.host.Panic(p.kind, strings.TrimSuffix(p.text+"\n"+p.describeTasks(), "\n"))
}
