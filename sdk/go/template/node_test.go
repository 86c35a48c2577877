package main

import (
	"testing"

	"raftsim/raftsimtest"
)

// TestSimulation rebuilds the node, replays the saved scenarios, and runs these seeds, or those in
// RAFTSIM_SEEDS.
func TestSimulation(t *testing.T) { raftsimtest.Run(t, "1..100") }
