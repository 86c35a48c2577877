// The overlay adds this file to package runtime. A sync.Pool or an http.Transport in a package variable would
// hand the channels, timers and connections of one node to another, so each Sim has its own contents of them.

package runtime

// SimPrivate is a field of such an object. A table in the Sim would keep all its objects alive.
type SimPrivate struct{ first *simContents }

type simContents struct {
	owner *Sim
	list  []any
	next  *simContents
}

// List returns the contents of the caller's Sim, or nil outside of a Sim.
func (p *SimPrivate) List() *[]any {
	s := simCurrent()
	if s == nil {
		return nil
	}
	link := &p.first
	for *link != nil && (*link).owner != s {
		if (*link).owner.hooks == nil { // It has been killed.
			*link = (*link).next
		} else {
			link = &(*link).next
		}
	}
	if *link == nil {
		*link = new(simContents)
		(*link).owner = s
	}
	return &(*link).list
}

// SimIsStatic reports whether the address is part of a package variable, or of a literal that initializes one.
func SimIsStatic(address uintptr) bool {
	d := &firstmoduledata
	return d.noptrbss <= address && address < d.enoptrbss || d.bss <= address && address < d.ebss ||
		d.noptrdata <= address && address < d.enoptrdata || d.data <= address && address < d.edata
}

// SimIsShared reports whether the caller runs once for all nodes.
func SimIsShared() bool { return simCurrent() == nil || getg().sim.sharedOnces > 0 }
