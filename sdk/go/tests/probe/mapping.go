package main

import (
	"fmt"
	"os"
	"path"
	"reflect"
	"strings"

	"raftsim"
)

// startMapping reports the file in which a profiler would look for the name of this function.
func startMapping(*raftsim.Host, raftsim.Config) *node {
	code := reflect.ValueOf(startMapping).Pointer()
	for _, line := range strings.Split(string(raftsim.Get(os.ReadFile("/proc/self/maps"))), "\n") {
		var first, end uintptr
		if _, err := fmt.Sscanf(line, "%x-%x", &first, &end); err == nil && first <= code && code < end {
			panic("the code is in " + path.Base(line))
		}
	}
	return nil
}
