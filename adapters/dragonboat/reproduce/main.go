// This program reproduces four bugs of dragonboat, one of them in two ways, without raftsim,
// through its public API and in real time. The disks are the library's strict in-memory file systems,
// which can lose all that is not synced.
// It exits with 1 if it reproduces a bug, and with 2 if it cannot set one up.
package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/logger"
	"github.com/lni/dragonboat/v4/plugin/tan"
	"github.com/lni/dragonboat/v4/raftio"
	pb "github.com/lni/dragonboat/v4/raftpb"
	"github.com/lni/vfs"
)

func main() {
	logger.SetLoggerFactory(func(string) logger.ILogger { return quietLogger{} })
	code := 0
	for _, bug := range []struct {
		name string
		run  func() bool
	}{
		{"commit-before-sync", commitBeforeSync}, {"unsynced-log", unsyncedLog}, {"forgotten-vote", forgottenVote},
		{"torn-record", tornRecord}, {"entries-after-snapshot", entriesAfterSnapshot},
	} {
		if bug.run() {
			fmt.Printf("%s: reproduced\n", bug.name)
			code = 1
		} else {
			fmt.Printf("%s: not reproduced\n", bug.name)
		}
	}
	os.Exit(code)
}

// commitBeforeSync uses the default log store, Pebble. An only voter sends an entry together with its commit
// while it is still writing it, so a non-voting replica applies a command that a power loss then takes.
func commitBeforeSync() bool {
	voter, nonVoting := newServer(1, nil), newServer(2, nil)
	must(voter.start())
	retry("add the non-voting replica", func(ctx context.Context) error {
		return voter.host.SyncRequestAddNonVoting(ctx, shard, nonVoting.id, nonVoting.address, 0)
	})
	must(nonVoting.start())
	voter.commit("a")
	await("a at the non-voting replica", func() bool { return nonVoting.hasApplied("a") })

	voter.crashDuring("lost")
	time.Sleep(time.Second)
	voter.disk.ResetToSyncedState()
	must(voter.start())
	voter.commit("b")
	time.Sleep(time.Second)
	fmt.Printf("  the voter has applied %q, and the non-voting replica %q\n", voter.machine.list(), nonVoting.machine.list())
	return nonVoting.hasApplied("lost") && !voter.hasApplied("lost")
}

// unsyncedLog crashes the process between a write and its sync. The next start indexes that record without
// syncing it, so after a later power loss the index names an entry that the log lacks.
func unsyncedLog() bool {
	s := newServer(1, tan.Factory)
	must(s.start())
	s.commit("a")
	s.crashDuring("unsynced")
	must(s.start())
	s.files.shouldHang.Store(true) // The power fails before the first election.
	await("the sync of the next term", s.files.isHanging.Load)
	s.disk.ResetToSyncedState()
	return failsToStart(s)
}

// forgottenVote has the same cause. The lost record is the one that the index names as the replica's state,
// so Tan returns an empty state, and the replica votes again in a term whose vote was durable.
func forgottenVote() bool {
	s := newServer(1, tan.Factory)
	s.hasCandidates = true
	must(s.start())
	await("the vote for replica 2", func() bool { return s.grants(2, 2) })
	s.files.shouldHang.Store(true)
	s.grants(2, 3) // The process crashes before it has synced this vote, and so before it replies.
	await("the sync of the next term", s.files.isHanging.Load)
	must(s.start())
	s.files.shouldHang.Store(true)
	s.disk.ResetToSyncedState()
	must(s.start())
	isGranted := s.grants(3, 2)
	if isGranted {
		fmt.Println("  replica 1 has voted for both 2 and 3 in term 2")
	}
	return isGranted
}

// tornRecord loses one sector of a record that was never synced or acknowledged.
func tornRecord() bool {
	s := newServer(1, tan.Factory)
	must(s.start())
	s.commit("a")
	command := strings.Repeat("x", 3*sectorSize)
	s.files.tear.Store(func(data []byte, offset int) []byte {
		start := bytes.Index(data, []byte(command))
		if start < 0 {
			return data
		}
		start += sectorSize - (offset+start)%sectorSize
		return slices.Concat(data[:start], make([]byte, sectorSize), data[start+sectorSize:])
	})
	s.crashDuring(command)
	return failsToStart(s)
}

// entriesAfterSnapshot calls only the log store, as a follower does that installs a snapshot and restarts.
// The snapshot conflicts with the log, so no entry may remain (Raft, figure 13).
func entriesAfterSnapshot() bool {
	c := config.NodeHostConfig{Expert: config.ExpertConfig{FS: vfs.NewStrictMem(), LogDB: config.GetTinyMemLogDBConfig()}}
	open := func() raftio.ILogDB {
		store, err := tan.Factory.Create(c, nil, []string{"/data"}, nil)
		must(err)
		return store
	}
	store, snapshot := open(), pb.Snapshot{Index: 2, Term: 3}
	must(store.SaveRaftState([]pb.Update{{ShardID: shard, ReplicaID: 1, State: pb.State{Term: 2},
		EntriesToSave: []pb.Entry{{Index: 1, Term: 2}, {Index: 2, Term: 2}, {Index: 3, Term: 2}}}}, 1))
	must(store.SaveRaftState([]pb.Update{{ShardID: shard, ReplicaID: 1, State: pb.State{Term: 3, Commit: 2}, Snapshot: snapshot}}, 1))
	must(store.Close())
	state, err := open().ReadRaftState(shard, 1, snapshot.Index)
	must(err)
	fmt.Printf("  entries of term 2 after the snapshot of term 3: %d\n", state.EntryCount)
	return state.EntryCount > 0
}

func failsToStart(s *server) bool {
	err := s.start()
	if err != nil {
		line, _, _ := strings.Cut(err.Error(), "\n")
		fmt.Printf("  the restart fails: %s\n", line)
	}
	return err != nil
}

func retry(what string, try func(context.Context) error) {
	await(what, func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		return try(ctx) == nil
	})
}

func await(what string, isDone func() bool) {
	for deadline := time.Now().Add(30 * time.Second); !isDone(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			must(fmt.Errorf("timed out: %s", what))
		}
	}
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

type quietLogger struct{}

func (quietLogger) SetLevel(logger.LogLevel)          {}
func (quietLogger) Debugf(string, ...any)             {}
func (quietLogger) Infof(string, ...any)              {}
func (quietLogger) Warningf(string, ...any)           {}
func (quietLogger) Errorf(string, ...any)             {}
func (quietLogger) Panicf(format string, args ...any) { panic(fmt.Errorf(format, args...)) }
