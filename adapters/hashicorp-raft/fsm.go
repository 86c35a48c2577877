package main

import (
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

// An indexedSink knows the index of its snapshot, which the library does not give to Persist.
type indexedSink interface{ index() uint64 }

func (i image) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(encode(&image{sink.(indexedSink).index(), i.Data})); err != nil {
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
func (n *node) restoreItself(snapshots raft.SnapshotStore) {
	if all := raftsim.Get(snapshots.List()); len(all) > 0 {
		_, source, err := snapshots.Open(all[0].ID)
		raftsim.Must(err)
		defer source.Close()
		raftsim.Must(n.Restore(source))
	}
}
