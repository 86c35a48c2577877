package goroutines

import (
	"fmt"
	"path"
	"runtime"
	"sort"
	"strings"

	"raftsim/internal/backtrace"
)

const framesMax = 4 // Of one goroutine. The stacks of all nodes share a few kilobytes of a report.

// Stacks has a line for each goroutine. A last line names the oldest one that waits to send or for a mutex,
// which those of an idle node never do for long.
func (p *process) Stacks() string {
	var blocked string
	p.sim.Tasks(func(state string, stack, _ []uintptr) {
		if blocked == "" && (strings.HasPrefix(state, "chan send") || strings.Contains(state, "Mutex")) {
			blocked = p.innermostCall(stack)
		}
	})
	if blocked == "" {
		return p.describeTasks()
	}
	return p.describeTasks() + "\nblocked in " + blocked
}

// describeTasks has a line for each goroutine. Equal ones are listed once, with their number. The likely causes
// of a deadlock come first, because a report may be abridged, and otherwise the oldest.
func (p *process) describeTasks() string {
	var lines []string
	counts, ranks := map[string]int{}, map[string]int{}
	p.sim.Tasks(func(state string, stack, locks []uintptr) {
		held := p.userFrames(locks)
		line := p.describeTask(state, stack, held)
		if counts[line]++; counts[line] == 1 && line != "" {
			lines, ranks[line] = append(lines, line), rank(state, len(held) > 0)
		}
	})
	sort.SliceStable(lines, func(i, j int) bool { return ranks[lines[i]] < ranks[lines[j]] })
	for i, line := range lines {
		if lines[i] = "goroutine " + line; counts[line] > 1 {
			lines[i] = fmt.Sprintf("%d goroutines %s", counts[line], line)
		}
	}
	return strings.Join(lines, "\n")
}

// innermostCall returns the function of the user's code that the goroutine is in. It returns "" if the
// goroutine waits in the SDK, as it does during a stall or a sync.
func (p *process) innermostCall(stack []uintptr) string {
	for _, frame := range backtrace.Frames(stack) {
		if p.sites.isUser(frame.Function) {
			return backtrace.ShortName(frame.Function)
		} else if frame.Function == "runtime.simPoint" || backtrace.IsSDK(backtrace.Package(frame.Function)) {
			break
		}
	}
	return ""
}

func rank(state string, holdsLock bool) int {
	switch {
	case holdsLock:
		return 0
	case state == "runnable", strings.HasPrefix(state, "chan send"):
		return 1
	case strings.Contains(state, "Mutex"):
		return 2
	default:
		return 3
	}
}

// describeTask returns "" for a goroutine that has panicked, whose stack is already in the report, and
// for one that is not in the user's code.
func (p *process) describeTask(state string, stack []uintptr, held []runtime.Frame) string {
	state = strings.TrimSuffix(state, " (durable)")
	var calls []string
	for _, frame := range backtrace.Frames(stack) {
		switch {
		case p.sites.isUser(frame.Function):
			calls = append(calls, backtrace.ShortName(frame.Function)+" ("+place(frame)+")")
		case len(calls) > 0:
		case frame.Function == "runtime.SimFail":
			return ""
		case frame.Function == "raftsim/goroutines.(*process).stallAt" && state != "runnable":
			state = "stalled"
		case strings.HasPrefix(frame.Function, "net."):
			state = "network"
		case state != "stalled" && backtrace.IsSDK(backtrace.Package(frame.Function)):
			state = backtrace.ShortName(frame.Function)
		}
	}
	if len(calls) == 0 {
		return ""
	} else if len(calls) > framesMax {
		calls = append(calls[:framesMax], "...")
	}
	for _, frame := range held {
		state += ", locked at " + place(frame)
	}
	return "[" + state + "] " + strings.Join(calls, " < ")
}

func place(frame runtime.Frame) string {
	return fmt.Sprintf("%s:%d", path.Base(frame.File), frame.Line)
}

// userFrames resolves unrelated return addresses, and keeps those in the user's code.
func (p *process) userFrames(pcs []uintptr) (frames []runtime.Frame) {
	for _, pc := range pcs {
		if p.sites.at(pc).isUser {
			frames = append(frames, backtrace.Frames([]uintptr{pc})[0])
		}
	}
	return frames
}
