package main

import (
	"math"

	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/plugin/tan"
	"github.com/lni/dragonboat/v4/raftio"
	pb "github.com/lni/dragonboat/v4/raftpb"
	"raftsim"
)

// store is Tan. It keeps a copy of the entries that Tan has recovered or saved, from which they are
// reported, because Tan opens a file for each read.
type store struct {
	raftio.ILogDB
	entries raftsim.SparseLog[pb.Entry]
	commit  uint64
}

type storeFactory struct{ store *store }

func (storeFactory) Name() string { return tan.Factory.Name() }

func (f storeFactory) Create(c config.NodeHostConfig, callback config.LogDBCallback, dirs, walDirs []string) (raftio.ILogDB, error) {
	var err error
	f.store.ILogDB, err = tan.Factory.Create(c, callback, dirs, walDirs)
	return f.store, err
}

// ReadRaftState is called once, when the replica starts.
func (s *store) ReadRaftState(shard, replica, snapshotIndex uint64) (raftio.RaftState, error) {
	state, err := s.ILogDB.ReadRaftState(shard, replica, snapshotIndex)
	s.commit = state.State.Commit
	if err != nil || state.EntryCount == 0 {
		return state, err
	}
	entries, _, err := s.IterateEntries(nil, 0, shard, replica, state.FirstIndex, state.FirstIndex+state.EntryCount, math.MaxUint64)
	s.add(entries)
	return state, err
}

func (s *store) SaveRaftState(updates []pb.Update, worker uint64) error {
	if err := s.ILogDB.SaveRaftState(updates, worker); err != nil {
		return err
	}
	for _, u := range updates {
		if !pb.IsEmptySnapshot(u.Snapshot) {
			s.entries = nil
		}
		s.add(u.EntriesToSave)
		s.commit = max(s.commit, u.Commit) // It is 0 if the state has not changed.
	}
	return nil
}

func (s *store) RemoveEntriesTo(shard, replica, index uint64) error {
	s.entries.Delete(0, index)
	return s.ILogDB.RemoveEntriesTo(shard, replica, index)
}

func (s *store) add(entries []pb.Entry) {
	if len(entries) > 0 {
		s.entries.Delete(entries[0].Index, math.MaxUint64)
	}
	for _, e := range entries {
		s.entries.Put(e.Index, e)
	}
}
