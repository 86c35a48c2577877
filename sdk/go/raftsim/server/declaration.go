package server

// This file checks a driver, and describes it to raftsim.

import (
	"fmt"

	"raftsim"
	"raftsim/internal/serving"
)

const diskFaults = raftsim.StrictNames | raftsim.Garbage | raftsim.FileErrors | raftsim.LastingErrors | raftsim.FileCorruption

// An event passes through all layers of a server, and so takes many more locks than in a library.
const stallPoints = 128

// problem returns why the driver cannot be used, or "".
func (d *Driver[C]) problem() string {
	isOrdered := d.Write != nil || d.Read != nil || d.ReadLinearizable != nil
	valueMin := serving.ValueMin
	if isOrdered {
		valueMin = 2 * commandMin
	}
	switch {
	case len(d.Packages) == 0 || d.ElectionTimeout <= 0 || d.Start == nil:
		return "needs Packages, ElectionTimeout and Start"
	case isOrdered && (d.Write == nil || d.Read == nil):
		return "needs both Write and Read, or neither"
	case (!isOrdered || d.types() != 0) && (d.Put == nil || d.Get == nil):
		return "needs Put and Get"
	case d.ValueMax != 0 && (d.ValueMax < valueMin || d.ValueMax > serving.ValueMax):
		return fmt.Sprint("needs a ValueMax from ", valueMin, " to ", serving.ValueMax)
	case d.Capabilities&^diskFaults != 0:
		return "can have only the Capabilities StrictNames, Garbage, FileErrors, LastingErrors and FileCorruption"
	}
	return ""
}

func (d *Driver[C]) types() (types serving.Type) {
	for t, exists := range map[serving.Type]bool{
		serving.Put: d.Put != nil, serving.Get: d.Get != nil, serving.Delete: d.Delete != nil,
		serving.CompareAndSet: d.CompareAndSet != nil, serving.LocalGet: d.GetLocal != nil, serving.Watch: d.Watch != nil,
	} {
		if exists {
			types |= t
		}
	}
	return types
}

func (d *Driver[C]) hasSetupPhase() bool {
	return d.Write != nil || d.Requirements&raftsim.SetupPhase != 0
}

func (d *Driver[C]) declare() raftsim.Declaration {
	declaration := raftsim.Declaration{
		Capabilities: d.Capabilities | raftsim.Disconnects, Requirements: d.Requirements, Variations: raftsim.Forwards,
		ElectionMin: d.ElectionTimeout, ElectionMax: 2 * d.ElectionTimeout, Heartbeat: d.ElectionTimeout / 10,
		StallPoints: stallPoints, Options: append([]raftsim.Option(nil), d.Options...),
	}
	for capability, exists := range map[raftsim.Capability]bool{
		raftsim.Reads: d.ReadLinearizable != nil, raftsim.Transfers: d.Transfer != nil,
		raftsim.Shutdowns: d.Stop != nil, raftsim.AtMostOnce: !d.RepeatsWrites,
	} {
		if exists {
			declaration.Capabilities |= capability
		}
	}
	if d.hasSetupPhase() {
		declaration.Requirements |= raftsim.SetupPhase
	}
	if d.Write != nil {
		declaration.CommandMax = d.ValueMax / 2 // A value is a command in hexadecimal.
	}
	switches := d.maintenanceNames()
	if d.Leave != nil {
		switches = append(switches, replaceOption)
	}
	for _, name := range switches {
		declaration.Options = append(declaration.Options, raftsim.Option{Name: name, Values: []uint64{0, 1}})
	}
	return declaration
}
