// The stores keep their contents in memory, where nothing fails. With the options read-errors and
// snapshot-errors they also touch a file where a real store would, and return raftsim's file errors.

package main

import (
	"io"

	"github.com/hashicorp/raft"
	"raftsim"
)

// read is skipped during the start, where the library returns any error to its caller.
func (n *node) read(size int) error {
	if !n.failsReads || n.raft == nil {
		return nil
	}
	file, err := n.host.Open("wal", 0)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err = file.ReadAt(make([]byte, max(size, 1)), 0); err == io.EOF {
		return nil
	}
	return err
}

func (n *node) isLeader() bool { return n.raft != nil && n.raft.State() == raft.Leader }

func (n *node) Get(key []byte) ([]byte, error) {
	if err := n.read(1); err != nil {
		return nil, err
	}
	return n.store.Get(key)
}

func (n *node) GetUint64(key []byte) (uint64, error) {
	if err := n.read(1); err != nil {
		return 0, err
	}
	return n.store.GetUint64(key)
}

// GetLog fails only for a leader's replication. The library panics if it cannot read an entry to apply.
func (n *node) GetLog(index uint64, log *raft.Log) error {
	err := n.store.GetLog(index, log)
	if err == nil && n.failsReads && n.isLeader() && index <= n.raft.AppliedIndex() {
		return n.read(len(log.Data))
	}
	return err
}

// Open fails only at a leader. The status of a follower already shows a snapshot that it has yet to open.
// It does not read the whole snapshot: that would block all goroutines, and not only that of one follower.
func (n *node) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if n.isLeader() {
		if err := n.read(1); err != nil {
			return nil, nil, err
		}
	}
	return n.store.Open(id)
}

func (n *node) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64,
	t raft.Transport) (raft.SnapshotSink, error) {
	if err := n.writeSnapshot(); err != nil {
		return nil, err
	}
	sink, err := n.store.Create(v, index, term, c, at, t)
	sink.(*snapshot).beforeWrite = n.writeSnapshot
	return sink, err
}

func (n *node) writeSnapshot() error {
	if !n.failsSnapshots {
		return nil
	}
	file, err := n.host.Open("snapshot.tmp", raftsim.Create|raftsim.Truncate)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = file.WriteAt([]byte{1}, 0)
	return err
}
