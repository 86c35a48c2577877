// This program reproduces bugs of hashicorp/raft without raftsim: in real time, with the
// library's default configuration, and with its in-memory transport and stores.
//
//	go run .            all of them
//	go run . NAME...    the named ones
//
// It exits with 1 if it has reproduced a bug, as a failing test does, and with 0 if it has not.
package main

import (
	"fmt"
	"os"
	"slices"
)

// A reproduction returns what it has observed, and whether that shows the bug.
type reproduction struct {
	name string
	run  func() (observed string, isBug bool)
}

var reproductions = []reproduction{
	{"stale-commit", staleCommit},
	{"stale-read-nonvoter", staleReadNonvoter},
	{"stale-read-late-reply", staleReadLateReply},
	{"late-snapshot", lateSnapshot},
	{"late-snapshot-monotonic", lateSnapshotMonotonic},
	{"unstored-configuration", unstoredConfiguration},
	{"restart-loses-configuration", restartLosesConfiguration},
	{"restart-hangs", restartHangs},
}

// The reproductions depend on timing, so a busy machine may need another attempt.
const attempts = 3

func main() {
	chosen := reproductions
	if len(os.Args) > 1 {
		chosen = nil
	}
	for _, name := range os.Args[1:] {
		i := slices.IndexFunc(reproductions, func(r reproduction) bool { return r.name == name })
		if i < 0 {
			fmt.Fprintf(os.Stderr, "unknown reproduction %q; run without arguments to see all\n", name)
			os.Exit(2)
		}
		chosen = append(chosen, reproductions[i])
	}
	code := 0
	for _, r := range chosen {
		observed, isBug := r.run()
		for attempt := 1; attempt < attempts && !isBug; attempt++ {
			observed, isBug = r.run()
		}
		result := "not reproduced"
		if isBug {
			result, code = "reproduced", 1
		}
		fmt.Printf("%s: %s\n%s\n", r.name, result, observed)
	}
	os.Exit(code)
}
