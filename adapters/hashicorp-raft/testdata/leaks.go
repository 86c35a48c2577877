package main

import (
	"fmt"
	"os"
	"runtime"
	"runtime/metrics"

	"raftsim"
)

// logUsage prints the number of goroutines and the kilobytes of the live heap. A node cannot write a real file.
// test.sh adds this file to the adapter, and calls it before n1 is bootstrapped. That is at the beginning of a run, and
// again if a crash has interrupted it.
func logUsage(id raftsim.ID) {
	if id != 1 {
		return
	}
	memory := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(memory)
	raftsim.Get(fmt.Fprintln(os.Stderr, "usage", runtime.NumGoroutine(), memory[0].Value.Uint64()>>10))
}
