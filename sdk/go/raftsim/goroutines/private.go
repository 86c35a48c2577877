package goroutines

// Private gives each incarnation its own value of a package variable. Call it from an init function.
// Each start sets the variable to the result of initial, which runs in the node, or to zero if that is nil.
//
// The value is swapped whenever another node runs, so no finalizer or goroutine of an init function may use
// the variable. An unexported one can be reached with go:linkname, which does not check its type, and which
// must be the real one.
func Private[T any](variable *T, initial func() T) {
	privates = append(privates, func(p *process) {
		var other T
		swap := func() { *variable, other = other, *variable }
		p.swaps = append(p.swaps, swap)
		if swap(); initial != nil {
			*variable = initial()
		}
	})
}

var privates []func(*process)

func (p *process) createPrivates() {
	for _, create := range privates {
		create(p)
	}
}

// enter makes this the running node, until leave restores the variables' values from outside the simulation.
func (p *process) enter() {
	current = &p.host
	for _, swap := range p.swaps {
		swap()
	}
}

func (p *process) leave() {
	for i := len(p.swaps) - 1; i >= 0; i-- {
		p.swaps[i]()
	}
	current = nil
}
