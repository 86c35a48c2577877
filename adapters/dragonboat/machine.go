package main

import (
	"encoding/binary"
	"io"
	"time"

	sm "github.com/lni/dragonboat/v4/statemachine"
)

// machine is the host's state machine. The library keeps the sessions, and hides repeated commands from it.
type machine struct {
	node    *node
	applied uint64 // The index of the last command.
}

// backlogMax keeps a slow state machine from falling so far behind that every request times out.
const backlogMax = 32

// apply is slow for one command in eight, so that committed entries queue up.
func (m *machine) apply(e sm.Entry) {
	host, replica := m.node.host, m.node.replica
	delay := time.Duration(host.Option("apply-delay-ms")) * time.Millisecond
	if delay > 0 && (replica == nil || *replica.commit < e.Index+backlogMax) && host.Rand().Intn(8) == 0 {
		time.Sleep(delay)
	}
	m.applied = e.Index
	host.Apply(e.Index, e.Cmd)
}

// image starts with the index, which Restore needs.
func (m *machine) image() []byte {
	return append(binary.LittleEndian.AppendUint64(nil, m.applied), m.node.host.Snapshot()...)
}

func (m *machine) RecoverFromSnapshot(r io.Reader, _ []sm.SnapshotFile, _ <-chan struct{}) error {
	image, err := io.ReadAll(r)
	if err == nil {
		m.applied = binary.LittleEndian.Uint64(image)
		m.node.host.Restore(m.applied, image[8:])
	}
	return err
}

func (*machine) Lookup(any) (any, error) { return nil, nil }
func (*machine) Close() error            { return nil }

// regularMachine applies nothing while a snapshot is saved.
type regularMachine struct{ *machine }

func (m *machine) regular(_, _ uint64) sm.IStateMachine { return regularMachine{m} }

func (m regularMachine) Update(e sm.Entry) (sm.Result, error) {
	m.apply(e)
	return sm.Result{}, nil
}

func (m regularMachine) SaveSnapshot(w io.Writer, _ sm.ISnapshotFileCollection, _ <-chan struct{}) error {
	_, err := w.Write(m.image())
	return err
}

// concurrentMachine applies batches, also while a snapshot is saved.
type concurrentMachine struct{ *machine }

func (m *machine) concurrent(_, _ uint64) sm.IConcurrentStateMachine { return concurrentMachine{m} }

func (m concurrentMachine) Update(entries []sm.Entry) ([]sm.Entry, error) {
	for _, e := range entries {
		m.apply(e)
	}
	return entries, nil
}

func (m concurrentMachine) PrepareSnapshot() (any, error) { return m.image(), nil }

func (concurrentMachine) SaveSnapshot(image any, w io.Writer, _ sm.ISnapshotFileCollection, _ <-chan struct{}) error {
	_, err := w.Write(image.([]byte))
	return err
}
