package raftsim

import (
	"fmt"
	"path"
	"regexp"
	"runtime"
	"strings"
)

// describePanic returns the arguments of the host's panic(). A deferred function calls it while the
// panicking frames are still on the stack. Neither result holds an address or the id of a goroutine,
// because those differ between runs.
func describePanic(value any) (kind, text string) {
	message := strings.NewReplacer("\n", " ", "\x00", " ").Replace(strings.TrimSpace(fmt.Sprint(value)))
	numbers := regexp.MustCompile(`\b(0x[0-9a-f]+|[0-9]+)\b`)
	kind, text = numbers.ReplaceAllString(strings.TrimPrefix(message, "runtime error: "), "N"), message
	hasCulprit := false
	for _, frame := range panickingFrames() {
		text += fmt.Sprintf("\n%s (%s:%d)", frame.Function, frame.File, frame.Line)
		if function := shortName(frame.Function); !hasCulprit && !isPanicHelper(function) {
			// All nil dereferences have the same message, so only the function distinguishes them.
			kind, hasCulprit = function+": "+kind, true
		}
	}
	return kind, text
}

// panickingFrames returns the frames of the panic, innermost first, without those of the runtime
// and of this package.
func panickingFrames() (list []runtime.Frame) {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	_, ownFile, _, _ := runtime.Caller(0)
	isBelowPanic := false
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch {
		case frame.Function == "runtime.gopanic":
			isBelowPanic = true
		case strings.HasPrefix(frame.Function, "runtime."), strings.Contains(frame.Function, "_cgoexp_"):
		case isBelowPanic && path.Dir(frame.File) != path.Dir(ownFile):
			list = append(list, frame)
		}
	}
	return list
}

// shortName turns "example.com/raft/v3.(*log).append" into "log.append".
func shortName(function string) string {
	_, function, _ = strings.Cut(path.Base(function), ".")
	return strings.NewReplacer("(*", "", ")", "", "[...]", "").Replace(function)
}

// isPanicHelper recognises a function that panics for its caller, such as Panicf or must.
func isPanicHelper(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return strings.HasPrefix(name, "panic") || name == "must" || strings.HasPrefix(name, "assert")
}
