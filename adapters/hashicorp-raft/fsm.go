package main

import (
	"bytes"
	"io"
	"time"

	"github.com/hashicorp/raft"
	"raftsim"
)

// Apply is delayed without a limit on its throughput: after each delay it applies all that has queued up.
func (n *node) Apply(entry *raft.Log) any {
	if n.applyDelay > 0 && time.Now().After(n.appliedAt) {
		time.Sleep(n.applyDelay)
		n.appliedAt = time.Now()
	}
	n.host.Apply(entry.Index, entry.Data)
	return nil
}

// batching is a raft.BatchingFSM.
type batching struct{ *node }

func (b batching) ApplyBatch(entries []*raft.Log) []any {
	for _, entry := range entries {
		if entry.Type == raft.LogCommand {
			b.Apply(entry)
		}
	}
	return make([]any, len(entries))
}

// configurationStore is a raft.ConfigurationStore, whose snapshots can end with a configuration.
type configurationStore struct{ *node }

func (configurationStore) StoreConfiguration(uint64, raft.Configuration) {}

// An image is the host's snapshot. It is stored with its index, which Restore needs.
type image struct {
	Index uint64
	Data  []byte
}

func (n *node) Snapshot() (raft.FSMSnapshot, error) { return image{Data: n.host.Snapshot()}, nil }
func (i image) Release()                            {}

func (i image) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(encode(image{sink.(*snapshot).Meta.Index, i.Data})); err != nil {
		return err
	}
	return sink.Close()
}

func (n *node) Restore(source io.ReadCloser) error {
	i := decode(raftsim.Get(io.ReadAll(source)), &image{})
	n.host.Restore(i.Index, i.Data)
	return nil
}

// restoreItself stands for a state machine that recovers without the library.
func (n *node) restoreItself() {
	if len(n.Snapshots) > 0 {
		raftsim.Must(n.Restore(io.NopCloser(bytes.NewReader(n.Snapshots[0].Data))))
	}
}
