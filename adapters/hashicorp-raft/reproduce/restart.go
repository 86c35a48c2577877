package main

import (
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"
)

// A disk is what a server with RestoreCommittedLogs keeps across restarts.
type disk struct {
	store     *raft.InmemCommitTrackingStore
	snapshots *raft.InmemSnapshotStore
}

func newDisk() disk { return disk{raft.NewInmemCommitTrackingStore(), raft.NewInmemSnapshotStore()} }

// start returns a server that is connected to no other.
func (d disk) start(id raft.ServerID) *server {
	s := &server{id: id}
	_, s.transport.InmemTransport = raft.NewInmemTransport(raft.ServerAddress(id))
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput, config.RestoreCommittedLogs = id, io.Discard, true
	var err error
	s.Raft, err = raft.NewRaft(config, &s.machine, d.store, d.store, d.snapshots, &s.transport)
	must(err)
	return s
}

func (s *server) bootstrapAlone() {
	alone := []raft.Server{{ID: s.id, Address: s.transport.LocalAddr()}}
	must(s.BootstrapCluster(raft.Configuration{Servers: alone}).Error())
}

// restartLosesConfiguration splits a cluster by one restart. With RestoreCommittedLogs, NewRaft applies
// the committed entries, and then looks for configurations only after the last applied one. The
// server therefore has the configuration of its snapshot, in which it is the only voter here.
func restartLosesConfiguration() (observed string, isBug bool) {
	first := newDisk()
	c := cluster{first.start("a"), newDisk().start("b"), newDisk().start("c")}
	defer func() { c.shutdown() }()
	c.heal()
	c[0].bootstrapAlone()
	c.write("first")
	must(c[0].Snapshot().Error())
	must(c[0].AddVoter("b", "b", 0, 0).Error())
	must(c[0].AddVoter("c", "c", 0, 0).Error())
	c.write("second") // This write stores a commit index that covers both changes.
	c.awaitApplied("second")

	must(c[0].Shutdown().Error())
	cut(c[1:], c[:1])
	c[0] = first.start("a")
	observed = fmt.Sprintf("  a has restarted with the configuration %v\n", c[0].servers())
	if len(c[0].servers()) == len(c) {
		return observed, false
	}
	c[:1].write("left")
	c[1:].write("right")
	return observed + c.String(), true
}

// restartHangs shows that NewRaft queues the committed entries before it starts the goroutine that
// applies them. The queue holds 128 batches of MaxAppendEntries.
func restartHangs() (observed string, isBug bool) {
	const count = 128*64 + 2
	d := newDisk()
	c := cluster{d.start("a")}
	c[0].bootstrapAlone()
	for range count {
		c.write("x")
	}
	must(c[0].Shutdown().Error())
	started := make(chan *server, 1)
	go func() { started <- d.start("a") }()
	select {
	case s := <-started:
		s.Shutdown()
		return "  NewRaft has returned", false
	case <-time.After(5 * time.Second):
		return fmt.Sprintf("  NewRaft has not returned after 5 s, with %d commands in the log", count), true
	}
}
