package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/raftio"
	pb "github.com/lni/dragonboat/v4/raftpb"
	sm "github.com/lni/dragonboat/v4/statemachine"
	"github.com/lni/vfs"
)

const shard, sectorSize = 1, 512

// server 1 is a voter. Any other joins as a non-voting replica.
type server struct {
	id      uint64
	address string
	logDB   config.LogDBFactory
	disk    *vfs.MemFS

	hasCandidates bool // Replicas 2 and 3 are voters too, and this one starts no election. See grants.

	// Each start replaces these.
	host    *dragonboat.NodeHost
	files   *files
	machine *machine
}

var serverCount int

func newServer(id uint64, logDB config.LogDBFactory) *server {
	serverCount++
	return &server{id: id, address: fmt.Sprint("server", serverCount), logDB: logDB, disk: vfs.NewStrictMem()}
}

// start returns a panic as an error.
func (s *server) start() (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("panic: %v", value)
		}
	}()
	s.files, s.machine = &files{FS: s.disk}, &machine{}
	s.host, err = dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir: "/data", RaftAddress: s.address, RTTMillisecond: 10,
		Expert: config.ExpertConfig{
			FS:           vfs.Wrap(s.files, noErrors{}), // The default log store refuses a file system of another type.
			LogDBFactory: s.logDB, LogDB: config.GetTinyMemLogDBConfig(), TransportFactory: transport{},
		},
	})
	if err != nil {
		return err
	}
	first, isJoining := map[uint64]string{}, s.id != 1
	if !isJoining {
		first[s.id] = s.address
	}
	electionTicks := uint64(10)
	if s.hasCandidates {
		first[2], first[3], electionTicks = candidateAddress(2), candidateAddress(3), 100_000
	}
	return s.host.StartReplica(first, isJoining, func(_, _ uint64) sm.IStateMachine { return s.machine },
		config.Config{ShardID: shard, ReplicaID: s.id, ElectionRTT: electionTicks, HeartbeatRTT: 1, CheckQuorum: true, IsNonVoting: isJoining})
}

func (s *server) commit(command string) {
	retry("commit "+command, func(ctx context.Context) error {
		_, err := s.host.SyncPropose(ctx, s.host.GetNoOPSession(shard), []byte(command))
		return err
	})
}

// crashDuring ends the process after it has written a command, and before that is synced: the sync never returns.
func (s *server) crashDuring(command string) {
	retry("a read", func(ctx context.Context) error { // The server leads, and has nothing left to write.
		_, err := s.host.SyncRead(ctx, shard, nil)
		return err
	})
	time.Sleep(200 * time.Millisecond)
	s.files.shouldHang.Store(true)
	_, err := s.host.Propose(s.host.GetNoOPSession(shard), []byte(command), time.Second)
	must(err)
	await("the sync of the command", s.files.isHanging.Load)
}

func candidateAddress(id uint64) string { return fmt.Sprint("candidate", id) }

// grants sends the vote request of a candidate whose log has only the three entries that add the voters.
// It returns false if the server refuses, or does not reply within a second.
func (s *server) grants(candidate, term uint64) bool {
	replies := make(chan pb.Message, 1)
	handlers.Store(candidateAddress(candidate), raftio.MessageHandler(func(b pb.MessageBatch) { replies <- b.Requests[0] }))
	time.Sleep(200 * time.Millisecond) // The replica finishes its start.
	must(connection(s.address).SendMessageBatch(pb.MessageBatch{
		DeploymentId: 1, BinVer: raftio.TransportBinVersion, SourceAddress: candidateAddress(candidate),
		Requests: []pb.Message{{Type: pb.RequestVote, ShardID: shard, From: candidate, To: s.id, Term: term, LogTerm: 1, LogIndex: 3}},
	}))
	select {
	case m := <-replies:
		return m.Type == pb.RequestVoteResp && m.Term == term && !m.Reject
	case <-time.After(time.Second):
		return false
	}
}

func (s *server) hasApplied(command string) bool { return slices.Contains(s.machine.list(), command) }

type noErrors struct{}

func (noErrors) MaybeError(vfs.Op) error { return nil }

// files is the disk as one process sees it.
type files struct {
	vfs.FS
	shouldHang, isHanging atomic.Bool
	tear                  atomic.Value // A function that returns what reaches the disk of a write at an offset.
}

type file struct {
	vfs.File
	files *files
	size  int
}

func (s *files) Create(name string) (vfs.File, error) {
	f, err := s.FS.Create(name)
	return &file{File: f, files: s}, err
}

// GetDiskUsage keeps Pebble from logging that the in-memory file system lacks it.
func (*files) GetDiskUsage(string) (vfs.DiskUsage, error) { return vfs.DiskUsage{}, nil }

func (f *file) Write(data []byte) (int, error) {
	if tear, ok := f.files.tear.Load().(func([]byte, int) []byte); ok {
		data = tear(data, f.size)
	}
	f.size += len(data)
	return f.File.Write(data)
}

func (f *file) Sync() error {
	if f.files.shouldHang.Load() {
		f.files.isHanging.Store(true)
		select {}
	}
	return f.File.Sync()
}

// machine lists the commands that it has applied. No reproduction takes a snapshot.
type machine struct {
	mutex    sync.Mutex
	commands []string
}

func (m *machine) Update(e sm.Entry) (sm.Result, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.commands = append(m.commands, string(e.Cmd))
	return sm.Result{}, nil
}

func (m *machine) list() []string {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return slices.Clone(m.commands)
}

func (*machine) Lookup(any) (any, error) { return nil, nil }
func (*machine) Close() error            { return nil }

func (*machine) SaveSnapshot(io.Writer, sm.ISnapshotFileCollection, <-chan struct{}) error {
	return errors.ErrUnsupported
}

func (*machine) RecoverFromSnapshot(io.Reader, []sm.SnapshotFile, <-chan struct{}) error {
	return errors.ErrUnsupported
}

// transport delivers each message at once to the last process with that address.
type transport struct{}

var handlers sync.Map

func (t transport) Create(c config.NodeHostConfig, handler raftio.MessageHandler, _ raftio.ChunkHandler) raftio.ITransport {
	handlers.Store(c.RaftAddress, handler)
	return t
}

func (transport) Validate(string) bool { return true }
func (transport) Name() string         { return "memory" }
func (transport) Start() error         { return nil }
func (transport) Close() error         { return nil }

func (transport) GetConnection(_ context.Context, to string) (raftio.IConnection, error) {
	return connection(to), nil
}

func (transport) GetSnapshotConnection(context.Context, string) (raftio.ISnapshotConnection, error) {
	return nil, errors.ErrUnsupported
}

type connection string

func (connection) Close() {}

func (c connection) SendMessageBatch(batch pb.MessageBatch) error {
	if handler, ok := handlers.Load(string(c)); ok {
		var received pb.MessageBatch
		pb.MustUnmarshal(&received, pb.MustMarshal(&batch))
		handler.(raftio.MessageHandler)(received)
	}
	return nil
}
