//go:build raftsim_coverage

package raftsim

// Go writes the counters of go build -cover when a program exits, but the workers of a campaign are
// killed. raftsim therefore calls this file in each worker, whenever that has completed some seeds.

import "C"

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime/coverage"
	"syscall"

	"raftsim/internal/scheduler"
)

// countersPath is the file of this process, which each call replaces with the totals so far.
var countersPath string

//export raftsim_write_counters
func raftsim_write_counters() {
	if scheduler.Overlay != nil {
		defer scheduler.Overlay.UseKernel()()
	}
	if directory := os.Getenv("GOCOVERDIR"); directory != "" {
		if err := writeCounters(directory); err != nil {
			fmt.Fprintln(os.Stderr, "raftsim: cannot write the line counters:", err)
		}
	}
}

// writeCounters names the file as coverage.WriteCountersDir would. That function cannot be used, because
// for a node with goroutines it sees the same time and process id in all workers.
func writeCounters(directory string) error {
	var data bytes.Buffer
	if err := coverage.WriteCounters(&data); err != nil {
		return err
	}
	if countersPath == "" {
		var now syscall.Timeval
		if err := syscall.Gettimeofday(&now); err != nil {
			return err
		}
		build := data.Bytes()[8:24] // The header has a magic number, a version, and then this hash.
		countersPath = filepath.Join(directory, fmt.Sprintf("covcounters.%x.%d.%d", build, syscall.Getpid(), now.Nano()))
	}
	partial := filepath.Join(directory, fmt.Sprint("partial.", syscall.Getpid()))
	if err := os.WriteFile(partial, data.Bytes(), 0o666); err != nil {
		return err
	}
	return os.Rename(partial, countersPath)
}
