package goroutines

// This file delays goroutines at preemption points. raftsim selects a point either by its number within one event,
// or by its place in the code. sim/base/common/stall_place.h describes the second form. With the setting
// rare-stalls, the node also reports the places that it reaches, and raftsim may answer with a stall.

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

	hasRareStalls bool
	reportsPlaces bool     // It does so now.
	events        uint32   // So far.
	visits        []visits // By the numbers of the points.
	sleepers      []*time.Timer
	atLongStall   func(random uint64) // Of Host.AtLongStall, or nil.
}

// visits counts the events in which an incarnation has reached a point.
type visits struct{ count, lastEvent, nextReport uint32 }

// plannedStall waits for the next goroutine that reaches a place.
type plannedStall struct {
	place     int
	length    time.Duration
	expiresAt int64
}

// point is a preemption point as one caller reaches it.
type point struct {
	number int // It depends on earlier runs, so it must decide nothing.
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

// beginReports precedes each event. No statement could repeat a stall within the start.
func (p *process) beginReports() {
	p.events++
	p.reportsPlaces = p.hasRareStalls && p.node != nil && !p.haveFaultsEnded
}

func (p *process) wantsPlaces() bool { return p.reportsPlaces || len(p.planned) > 0 }
func (p *process) watchPoints()      { p.sim.WantPoints(p.pointsLeft > 0 || p.wantsPlaces()) }
func (p *process) mayStall() bool {
	return p.node != nil && !(p.options.AtomicLocks && p.sim.HoldsLock())
}

func (h *hooks) Point(pc uintptr) {
	p := (*process)(h)
	if !p.sites.at(pc).isSubject || !p.mayStall() {
		return
	}
	if p.pointsLeft--; p.pointsLeft == 0 {
		p.stallAt(p.sites.pointAt(pc), p.stall)
	} else if p.wantsPlaces() {
		p.reach(p.sites.pointAt(pc))
	}
}

func (p *process) reach(at *point) {
	if length, isPlanned := p.takePlanned(at); isPlanned {
		p.stallAt(at, length)
	} else if p.reportsPlaces && p.countVisit(at) {
		if length = scheduler.CallsOf(p.host.Host).ReachPlace(at.text); length > 0 {
			p.stallAt(at, length)
		}
	}
}

// countVisit returns true for a visit to report. The gaps between those grow, so that a hot loop has few.
func (p *process) countVisit(at *point) bool {
	for len(p.visits) <= at.number {
		p.visits = append(p.visits, visits{})
	}
	v := &p.visits[at.number]
	if v.lastEvent == p.events {
		return false
	}
	if v.count, v.lastEvent = v.count+1, p.events; v.count < v.nextReport {
		return false
	}
	v.nextReport = v.count + v.count/2
	return true
}

func (p *process) stallAt(at *point, length time.Duration) {
	p.watchPoints()
	if p.config.IsTracing {
		p.host.Logf("stall of %v in %s", length, at.text)
	}
	p.stalled++
	defer func() { p.stalled-- }()
	if !p.hasRareStalls {
		time.Sleep(length)
		return
	}
	if p.atLongStall != nil && length >= p.config.ElectionMin/2 {
		go p.atLongStall(mix(uint64(at.places[2])<<8 | p.config.ID))
	}
	timer := time.NewTimer(length)
	p.sleepers = append(p.sleepers, timer)
	<-timer.C
	p.sleepers = without(p.sleepers, timer)
}

func (p *process) endStalls() {
	if p.hasRareStalls {
		p.planned = nil
	}
	for _, timer := range p.sleepers {
		timer.Reset(0)
	}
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
	hasStack := scheduler.Overlay.ReturnAddresses(s.stack[:callersMax]) > 0
	at := s.points[s.stack]
	if at == nil || !hasStack {
		frame := backtrace.Frames([]uintptr{pc})[0]
		at = s.namePoint(backtrace.ShortName(frame.Function), frame, s.callerOf(frame))
		s.points[s.stack] = at
	}
	return at
}

func (s *sites) namePoint(function string, line runtime.Frame, caller string) *point {
	text := function + " (" + place(line) + ")" + caller
	if s.named[text] == nil {
		s.named[text] = &point{len(s.named), text, [...]int{hashPlace(text), hashPlace(function + caller), hashPlace(function)}}
	}
	return s.named[text]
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
