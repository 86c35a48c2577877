package main

import (
	"fmt"
	"os"
	"runtime"
	"runtime/metrics"

	"raftsim"
)

// logUsage appends the number of goroutines and the megabytes that Go has mapped to the file `usage`.
// test.sh adds this file to the adapter, and calls it before n1 is bootstrapped, which is between two runs.
func logUsage(id raftsim.ID) {
	if id != 1 {
		return
	}
	memory := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
	metrics.Read(memory)
	file := raftsim.Get(os.OpenFile("usage", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644))
	raftsim.Get(fmt.Fprintln(file, runtime.NumGoroutine(), memory[0].Value.Uint64()>>20))
	raftsim.Must(file.Close())
}
