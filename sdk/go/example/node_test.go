package main

import (
	"testing"

	"raftsim/raftsimtest"
)

func TestSimulation(t *testing.T) { raftsimtest.Run(t, "1..100") }
