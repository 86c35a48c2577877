package goroutines

import (
	"fmt"
	"path"
	"runtime"
	"strings"

	"raftsim/internal/backtrace"
)

// stacks describes the node's goroutines, oldest first. Equal ones are listed once, with their number.
func (p *process) stacks() (lines []string) {
	var order []string
	counts := map[string]int{}
	p.sim.Tasks(func(state string, stack, locks []uintptr) {
		text := p.describeTask(state, stack, locks)
		if counts[text]++; counts[text] == 1 && text != "" {
			order = append(order, text)
		}
	})
	for _, text := range order {
		title := "goroutine "
		if counts[text] > 1 {
			title = fmt.Sprintf("%d goroutines ", counts[text])
		}
		lines = append(lines, strings.Split(title+text, "\n")...)
	}
	return lines
}

// describeTask returns "" for a goroutine that has panicked, whose stack is already in the report, and
// for one that is not in the user's code.
func (p *process) describeTask(state string, stack, locks []uintptr) string {
	state = strings.TrimSuffix(state, " (durable)")
	text := ""
	for _, frame := range backtrace.Frames(stack) {
		switch {
		case p.sites.isUser(frame.Function):
			text += "\n  " + backtrace.Line(frame)
		case text != "":
		case frame.Function == "runtime.SimFail":
			return ""
		case frame.Function == "runtime.simPoint" && state != "runnable":
			state = "stalled"
		case state != "stalled" && backtrace.IsSDK(backtrace.Package(frame.Function)):
			state = backtrace.ShortName(frame.Function)
		}
	}
	if text == "" {
		return ""
	}
	for _, frame := range p.userFrames(locks) {
		state += fmt.Sprintf(", holds the lock of %s:%d", path.Base(frame.File), frame.Line)
	}
	return "[" + state + "]" + text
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
