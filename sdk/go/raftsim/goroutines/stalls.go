package goroutines

// This file delays goroutines at preemption points. raftsim selects a point either by its number within one event,
// or by its place in the code. sim/base/common/stall_place.h describes the second form.

import (
	"hash/fnv"
	"runtime"
	"time"

	"raftsim"
	"raftsim/internal/backtrace"
	"raftsim/internal/scheduler"
)

const placeFlag = 1 << 30

type stalls struct {
	pointsLeft int // Up to and including that of the stall.
	stall      time.Duration
	planned    []plannedStall // Oldest first.
	stalled    int            // The number of goroutines in a stall.
}

// plannedStall waits for the next goroutine that reaches a place.
type plannedStall struct {
	place     int
	length    time.Duration
	expiresAt int64
}

// point is a preemption point as one caller reaches it.
type point struct {
	text   string
	places [3]int // The hashes of that text, of the text without the line, and of the function alone.
}

func (p *process) planStall(schedule raftsim.Schedule) {
	for len(p.planned) > 0 && p.planned[0].expiresAt < p.now {
		p.planned = p.planned[1:]
	}
	if p.pointsLeft, p.stall = schedule.StallPoint, schedule.Stall; p.pointsLeft >= placeFlag {
		p.planned = append(p.planned, plannedStall{p.pointsLeft, p.stall, p.now + int64(p.config.ElectionMin)})
		p.pointsLeft = 0
	}
	p.watchPoints()
}

func (p *process) watchPoints() { p.sim.WantPoints(p.pointsLeft > 0 || len(p.planned) > 0) }

func (h *hooks) Point(pc uintptr) {
	if h.node == nil || !h.sites.at(pc).isSubject || h.options.AtomicLocks && h.sim.HoldsLock() {
		return
	}
	length, isStalled := h.stall, h.pointsLeft == 1
	if h.pointsLeft--; !isStalled && len(h.planned) > 0 {
		length, isStalled = h.takePlanned(h.sites.pointAt(pc))
	}
	if !isStalled {
		return
	}
	(*process)(h).watchPoints()
	if h.config.IsTracing {
		h.host.Logf("stall of %v in %s", length, h.sites.pointAt(pc).text)
	}
	h.stalled++
	time.Sleep(length)
	h.stalled--
}

func (s *stalls) takePlanned(at *point) (length time.Duration, exists bool) {
	for _, planned := range s.planned {
		if planned.place == at.places[0] || planned.place == at.places[1] || planned.place == at.places[2] {
			s.planned = without(s.planned, planned)
			return planned.length, true
		}
	}
	return 0, false
}

// pointAt returns the point of the calling goroutine, and resolves each stack only once.
func (s *sites) pointAt(pc uintptr) *point {
	s.stack = stack{}
	if scheduler.Overlay.ReturnAddresses(s.stack[:callersMax]) == 0 || s.points[s.stack] == nil {
		frame := backtrace.Frames([]uintptr{pc})[0]
		function, caller := backtrace.ShortName(frame.Function), s.callerOf(frame)
		text := function + " (" + place(frame) + ")" + caller
		s.points[s.stack] = &point{text, [...]int{hashPlace(text), hashPlace(function + caller), hashPlace(function)}}
	}
	return s.points[s.stack]
}

// callerOf returns " < FUNCTION", or "" if no code of the user has called that frame.
func (s *sites) callerOf(frame runtime.Frame) string {
	frames := backtrace.Current()
	for len(frames) > 1 && frames[0].Function != frame.Function {
		frames = frames[1:]
	}
	if len(frames) < 2 || !s.isUser(frames[1].Function) {
		return ""
	}
	return " < " + backtrace.ShortName(frames[1].Function)
}

func hashPlace(text string) int {
	hash := fnv.New32a()
	hash.Write([]byte(text))
	return placeFlag | int(hash.Sum32()%placeFlag)
}
