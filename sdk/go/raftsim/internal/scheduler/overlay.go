//go:build raftsim_overlay

package scheduler

import "runtime"

func init() {
	Overlay = &Runtime{
		Enable:        runtime.SimEnable,
		NewSim:        func(hooks Hooks, countMax int) Sim { return runtime.NewSim(hooks, countMax) },
		StandardRoots: runtime.SimStandardRoots,
	}
}
