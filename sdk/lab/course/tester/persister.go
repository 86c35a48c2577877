// Package tester replaces what a solution uses of the course's package tester1: the persister, which
// is in the Raft package until 2024, and annotations.
package tester

import "bytes"

// Persister holds the durable state of one peer. It needs no lock, because goroutines are never
// preempted outside the solution's own packages.
type Persister struct {
	state, snapshot []byte
	store           func(state, snapshot []byte)
}

// NewPersister returns a persister with this content, which passes each Save to store.
func NewPersister(state, snapshot []byte, store func(state, snapshot []byte)) *Persister {
	return &Persister{state, snapshot, store}
}

// Save replaces the state and the snapshot atomically.
func (p *Persister) Save(state, snapshot []byte) {
	if !bytes.Equal(snapshot, p.snapshot) {
		p.snapshot = bytes.Clone(snapshot)
	}
	p.state = bytes.Clone(state)
	p.store(p.state, p.snapshot)
}

// SaveRaftState replaces only the state. It exists until 2022.
func (p *Persister) SaveRaftState(state []byte) { p.Save(state, p.snapshot) }

// SaveStateAndSnapshot is the name of Save until 2022.
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }

// ReadRaftState returns a copy of the state. As in the course, it is never nil.
func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.state...) }

// ReadSnapshot returns a copy of the snapshot. As in the course, it is never nil.
func (p *Persister) ReadSnapshot() []byte { return append([]byte{}, p.snapshot...) }

// RaftStateSize returns the size of the state in bytes.
func (p *Persister) RaftStateSize() int { return len(p.state) }

// SnapshotSize returns the size of the snapshot in bytes.
func (p *Persister) SnapshotSize() int { return len(p.snapshot) }
