package goroutines

// This file puts preemption points before file calls. They have places but no numbers, because the stall points of
// a scenario count only locks and channel operations.

import (
	"syscall"

	"raftsim/internal/backtrace"
	"raftsim/internal/kernel"
	"raftsim/internal/scheduler"
)

// nameFileCall leaves out write, which is mostly that of a log line.
func nameFileCall(number uintptr) string {
	switch number {
	case syscall.SYS_OPENAT:
		return "file:open"
	case syscall.SYS_PWRITE64:
		return "file:pwrite"
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		return "file:sync"
	case syscall.SYS_FTRUNCATE, syscall.SYS_TRUNCATE:
		return "file:truncate"
	case syscall.SYS_RENAMEAT:
		return "file:rename"
	case syscall.SYS_LINKAT:
		return "file:link"
	case syscall.SYS_UNLINKAT:
		return "file:remove"
	case syscall.SYS_MKDIRAT:
		return "file:mkdir"
	}
	return ""
}

func (p *process) beforeFileCall(call *kernel.Call) {
	name := nameFileCall(call.Number)
	if name == "" || !p.wantsPlaces() || call.IsObserving || call.IsInSharedOnce || p.options.FilesAreLogs || !p.mayStall() {
		return
	}
	if at := p.sites.filePointAt(call.Number, name); at != nil {
		p.reach(at)
	}
}

// filePointAt names the call after the innermost function of the subject, and returns nil if there is none.
func (s *sites) filePointAt(number uintptr, name string) *point {
	s.stack = stack{number}
	count := scheduler.Overlay.ReturnAddresses(s.stack[1:])
	at, isKnown := s.points[s.stack]
	if isKnown {
		return at
	}
	for _, frame := range backtrace.Frames(s.stack[1 : 1+count]) {
		if s.isUser(frame.Function) && s.isSubject(backtrace.Package(frame.Function)) {
			at = s.namePoint(name, frame, " < "+backtrace.ShortName(frame.Function))
			break
		}
	}
	s.points[s.stack] = at
	return at
}
