// Package backtrace describes panics and stacks. No result holds an address or the id of a goroutine,
// because those differ between runs.
package backtrace

import (
	"fmt"
	"path"
	"regexp"
	"runtime"
	"strings"
)

// The last alternative is the random part of a temporary file's name, which may be inside a word.
var numbers = regexp.MustCompile(`\b(0x[0-9a-f]+|[0-9]+)\b|[2-4][0-9]{9}`)

// DescribePanic returns the arguments of the host's panic(). The frames are those of [Current].
func DescribePanic(value any, frames []runtime.Frame) (kind, text string) {
	message := strings.NewReplacer("\n", " ", "\x00", " ").Replace(strings.TrimSpace(fmt.Sprint(value)))
	kind, text = numbers.ReplaceAllString(strings.TrimPrefix(message, "runtime error: "), "N"), message
	hasCulprit := false
	for _, frame := range frames {
		text += "\n" + Line(frame)
		if function := ShortName(frame.Function); !hasCulprit && !isPanicHelper(function) && !isLogger(frame.Function) {
			// All nil dereferences have the same message, so only the function distinguishes them.
			kind, hasCulprit = function+": "+kind, true
		}
	}
	return kind, text
}

// Current returns the frames of the caller, innermost first, without those of the runtime and of the
// SDK. In a deferred function, the frames of the panic are still among them.
func Current() (list []runtime.Frame) {
	callers := make([]uintptr, 64)
	for _, frame := range Frames(callers[:runtime.Callers(0, callers)]) {
		name := Package(frame.Function)
		if name != "runtime" && !IsSDK(name) && !strings.Contains(frame.Function, "_cgoexp_") {
			list = append(list, frame)
		}
	}
	return list
}

// Frames resolves return addresses.
func Frames(callers []uintptr) (list []runtime.Frame) {
	frames := runtime.CallersFrames(callers)
	for hasMore := len(callers) > 0; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		list = append(list, frame)
	}
	return list
}

// Line formats a frame.
func Line(frame runtime.Frame) string {
	return fmt.Sprintf("%s (%s:%d)", frame.Function, frame.File, frame.Line)
}

// Package turns "gopkg.in/raft%2ev3.(*log).append" into "gopkg.in/raft.v3".
func Package(function string) string {
	directory, base := path.Split(function)
	name, _, _ := strings.Cut(base, ".")
	return directory + strings.ReplaceAll(name, "%2e", ".")
}

// IsSDK reports whether an import path is that of a package of this module.
func IsSDK(name string) bool {
	return name == "raftsim" || name == "raftsim/goroutines" || name == "raftsim/server" || strings.HasPrefix(name, "raftsim/internal/")
}

// ShortName turns "example.com/raft/v3.(*log).append" into "log.append".
func ShortName(function string) string {
	_, function, _ = strings.Cut(path.Base(function), ".")
	return strings.NewReplacer("(*", "", ")", "", "[...]", "").Replace(function)
}

// isLogger recognises the functions of the logging libraries that can panic or exit.
func isLogger(function string) bool {
	for _, root := range [...]string{
		"go.uber.org/zap", "github.com/sirupsen/logrus", "github.com/rs/zerolog", "github.com/golang/glog", "k8s.io/klog",
	} {
		if strings.HasPrefix(Package(function)+"/", root+"/") {
			return true
		}
	}
	return false
}

// isPanicHelper recognises a function that panics for its caller, such as Panicf or must.
func isPanicHelper(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return strings.HasPrefix(name, "panic") || name == "must" || strings.HasPrefix(name, "assert")
}
