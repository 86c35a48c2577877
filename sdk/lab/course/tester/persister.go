// Package tester replaces what a solution uses of the course's package tester1: the persister, which
// is in the Raft package until 2024, and annotations.
package tester

import (
	"bytes"

	"raftsimlab/profile"
)

// Persister holds the durable state of one peer. It needs no lock, because goroutines are never
// preempted outside the solution's own packages.
type Persister struct {
	state, snapshot []byte
	empty           []byte // What a read returns if nothing is saved.
	store           func(state, snapshot []byte)
}

// NewPersister returns a persister with this content, which passes each Save to store.
func NewPersister(rules profile.Rules, state, snapshot []byte, store func(state, snapshot []byte)) *Persister {
	p := &Persister{state: state, snapshot: snapshot, store: store}
	if !rules.IsBeforeSnapshots {
		p.empty = []byte{}
	}
	return p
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

// SaveSnapshot replaces only the snapshot. It exists until 2017.
func (p *Persister) SaveSnapshot(snapshot []byte) { p.Save(p.state, snapshot) }

// SaveStateAndSnapshot is the name of Save until 2022.
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }

// ReadRaftState returns a copy of the state. As in the course, it is never nil from 2021 on.
func (p *Persister) ReadRaftState() []byte { return append(p.empty, p.state...) }

// ReadSnapshot returns a copy of the snapshot. As in the course, it is never nil from 2021 on.
func (p *Persister) ReadSnapshot() []byte { return append(p.empty, p.snapshot...) }

// RaftStateSize returns the size of the state in bytes.
func (p *Persister) RaftStateSize() int { return len(p.state) }

// SnapshotSize returns the size of the snapshot in bytes.
func (p *Persister) SnapshotSize() int { return len(p.snapshot) }
