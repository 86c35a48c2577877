package main

import (
	"testing"

	"raftsim/raftsimtest"
)

// TestSimulation rebuilds the node, replays the saved scenarios, and runs these seeds, or those in
// RAFTSIM_SEEDS. The conformance tests come last, because a finding of the seeds is shrunk and has
// a report.
func TestSimulation(t *testing.T) {
	raftsimtest.Run(t, "1..100")
	raftsimtest.CheckNode(t)
}
