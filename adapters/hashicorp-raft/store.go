package main

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/hashicorp/raft"
	"raftsim"
)

const keyTerm, keyVoteTerm, keyCandidate = "CurrentTerm", "LastVoteTerm", "LastVoteCand"

// A store is a raft.StableStore, LogStore and SnapshotStore on one record log. As in raft-boltdb,
// there is one writer at a time, and each write is atomic and visible once it is durable.
type store struct {
	disk      *raftsim.RecordLog
	writer    chan bool
	numbers   map[string]uint64
	candidate []byte
	entries   map[uint64]entry
	snapshots []*snapshot // The newest two, the newest first.

	term, last uint64 // The log has no gap from the newest snapshot to last.
	vote       raftsim.ID
	members    raftsim.Members // As of last.
	isAdopting bool            // The library may not have adopted the configuration that it has stored.
}

type entry struct {
	Log     raft.Log
	Members raftsim.Members
}

// A write is one record.
type write struct {
	Numbers              map[string]uint64
	Candidate            []byte
	DeleteFrom, DeleteTo uint64
	Entries              []entry
	Snapshots            []*snapshot
}

// openStore calls bootstrap for a new store, and makes its writes atomic.
func openStore(host *raftsim.Host, bootstrap func(*store)) *store {
	s := &store{writer: make(chan bool, 1), numbers: map[string]uint64{}, entries: map[uint64]entry{}}
	disk, records, err := raftsim.OpenRecordLog(host, "wal")
	must(err)
	for _, record := range records {
		s.apply(decode[write](record))
	}
	if len(records) == 0 {
		bootstrap(s)
		must(disk.Append(s.encodeAll()))
	}
	s.disk, s.vote, s.isAdopting = disk, s.storedVote(), false
	return s
}

func (s *store) encodeAll() []byte {
	all := write{Numbers: s.numbers, Candidate: s.candidate, Snapshots: s.snapshots}
	for _, index := range slices.Sorted(maps.Keys(s.entries)) {
		all.Entries = append(all.Entries, s.entries[index])
	}
	return encode(&all)
}

func (s *store) save(w write) error {
	s.writer <- true
	if s.disk != nil && w.Snapshots != nil {
		must(s.disk.Rewrite(s.encodeAll(), encode(&w)))
	} else if s.disk != nil {
		must(cmp.Or(s.disk.Append(encode(&w)), s.disk.Sync()))
	}
	s.apply(w)
	<-s.writer
	return nil
}

func (s *store) apply(w write) {
	maps.Copy(s.numbers, w.Numbers)
	if w.Candidate != nil {
		s.candidate = w.Candidate
	}
	// A vote takes two writes, and counts from the second.
	if s.term != s.numbers[keyTerm] || w.Candidate != nil {
		s.term = s.numbers[keyTerm]
		s.vote = s.storedVote()
	}
	for index := w.DeleteFrom; index <= w.DeleteTo; index++ {
		delete(s.entries, index)
	}
	for _, e := range w.Entries {
		s.entries[e.Log.Index] = e
	}
	s.snapshots = append(s.snapshots, w.Snapshots...)
	slices.SortStableFunc(s.snapshots, func(a, b *snapshot) int { return cmp.Compare(b.Meta.Index, a.Meta.Index) })
	s.snapshots = s.snapshots[:min(len(s.snapshots), 2)]
	if base := s.base(); w.Snapshots != nil || w.DeleteTo > base.Index {
		s.last, s.members = base.Index, members(base.Configuration)
	}
	for ; s.entries[s.last+1].Log.Index != 0; s.last++ {
		s.members = cmp.Or(s.entries[s.last+1].Members, s.members)
	}
	s.isAdopting = true
}

func (s *store) storedVote() raftsim.ID {
	if s.numbers[keyVoteTerm] != s.term {
		return 0
	}
	return number(s.candidate)
}

func (s *store) Get([]byte) ([]byte, error)           { return s.candidate, nil }
func (s *store) Set(_, candidate []byte) error        { return s.save(write{Candidate: candidate}) }
func (s *store) GetUint64(key []byte) (uint64, error) { return s.numbers[string(key)], nil }
func (s *store) SetUint64(key []byte, value uint64) error {
	return s.save(write{Numbers: map[string]uint64{string(key): value}})
}

func (s *store) FirstIndex() (uint64, error) { return s.bound(slices.Min), nil }
func (s *store) LastIndex() (uint64, error)  { return s.bound(slices.Max), nil }

func (s *store) bound(pick func([]uint64) uint64) uint64 {
	if len(s.entries) == 0 {
		return 0
	}
	return pick(slices.Collect(maps.Keys(s.entries)))
}

func (s *store) GetLog(index uint64, log *raft.Log) error {
	if *log = s.entries[index].Log; log.Index == 0 {
		return raft.ErrLogNotFound
	}
	return nil
}

func (s *store) DeleteRange(from, to uint64) error {
	return s.save(write{DeleteFrom: from, DeleteTo: to})
}
func (s *store) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s *store) StoreLogs(logs []*raft.Log) error {
	entries := make([]entry, len(logs))
	for i, log := range logs {
		if entries[i].Log = *log; log.Type == raft.LogConfiguration {
			entries[i].Members = members(decode[raft.Configuration](log.Data))
		}
	}
	return s.save(write{Entries: entries})
}

// A snapshot is also its own raft.SnapshotSink.
type snapshot struct {
	Meta  raft.SnapshotMeta
	Data  []byte
	store *store
}

func (s *store) Create(version raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64,
	_ raft.Transport) (raft.SnapshotSink, error) {
	return &snapshot{store: s, Meta: raft.SnapshotMeta{Version: version, ID: fmt.Sprint(term, "-", index),
		Index: index, Term: term, Configuration: c, ConfigurationIndex: at}}, nil
}

func (s *snapshot) ID() string    { return s.Meta.ID }
func (s *snapshot) Cancel() error { return nil }
func (s *snapshot) Close() error  { return s.store.save(write{Snapshots: []*snapshot{s}}) }

func (s *snapshot) Write(data []byte) (int, error) {
	s.Data, s.Meta.Size = append(s.Data, data...), s.Meta.Size+int64(len(data))
	return len(data), nil
}

func (s *store) List() (all []*raft.SnapshotMeta, _ error) {
	for _, kept := range s.snapshots {
		all = append(all, &kept.Meta)
	}
	return all, nil
}

func (s *store) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	for _, kept := range s.snapshots {
		if kept.ID() == id {
			return &kept.Meta, io.NopCloser(bytes.NewReader(kept.Data)), nil
		}
	}
	return nil, nil, fmt.Errorf("snapshot %s was deleted", id)
}

// ---- reports for raftsim's checks ----

func (s *store) base() *raft.SnapshotMeta {
	if len(s.snapshots) == 0 {
		return &raft.SnapshotMeta{}
	}
	return &s.snapshots[0].Meta
}

func (s *store) status() raftsim.Status {
	return raftsim.Status{Term: s.term, Vote: s.vote, Base: s.base().Index, BaseTerm: s.base().Term,
		Last: s.last, Members: s.members}
}

func (s *store) Entry(index uint64) raftsim.Entry {
	e := s.entries[index]
	if e.Log.Type == raft.LogCommand {
		return raftsim.Entry{Term: e.Log.Term, Command: raftsim.Command(e.Log.Data).ID()}
	}
	return raftsim.Entry{Term: e.Log.Term, Members: e.Members}
}

func members(c raft.Configuration) (m raftsim.Members) {
	for _, server := range c.Servers {
		if server.Suffrage == raft.Voter {
			m.Voters |= raftsim.SetOf(number(server.ID))
		} else {
			m.Learners |= raftsim.SetOf(number(server.ID))
		}
	}
	return m
}
