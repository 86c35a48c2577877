package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"
)

// lateSnapshot makes a follower return to an earlier configuration, and keep it. installSnapshot
// adopts the state and the configuration of any snapshot of the current term, even if the log has
// later ones. Here the snapshot is a call that has timed out at the leader, and arrives after its
// repetition. The follower would then count votes among the wrong servers.
func lateSnapshot() (observed string, isBug bool) {
	c := newCluster(3, 0)
	defer c.shutdown()
	leader, follower := c[0], c[2]

	late := c.delaySnapshot()
	must(leader.AddVoter("d", "d", 0, 0).Error())
	c.write("third")
	c.awaitApplied("third")

	(<-late)()
	c.write("last")
	c.awaitApplied("last")
	for _, s := range c {
		observed += fmt.Sprintf("  %s has the configuration %v\n", s.id, s.servers())
	}
	return observed + c.String(), len(follower.servers()) != len(leader.servers())
}

// lateSnapshotMonotonic makes a follower delete a committed entry that it has acknowledged. With a
// MonotonicLogStore, installSnapshot deletes the whole log, also the entries after the snapshot.
func lateSnapshotMonotonic() (observed string, isBug bool) {
	c := newCluster(3, 0)
	defer c.shutdown()
	for _, s := range c {
		s.store.isMonotonic.Store(true)
	}
	late := c.delaySnapshot()
	cut(c[:1], c[1:2])
	time.Sleep(200 * time.Millisecond) // The pipeline ends.
	third := c[0].Apply([]byte("third"), 0)
	must(third.Error())

	(<-late)()
	copies := 0
	for _, s := range c {
		if s.store.GetLog(third.Index(), &raft.Log{}) == nil {
			copies++
		}
	}
	return fmt.Sprintf("  the committed entry %d is in %d of 3 stores", third.Index(), copies), copies < 2
}

// delaySnapshot makes the leader send a snapshot to the last server twice. The channel then has a
// function that delivers the first call.
func (c cluster) delaySnapshot() chan func() {
	leader := c[0]
	// The leader keeps no trailing entries, so that it needs to send a snapshot after one command.
	config := leader.ReloadableConfig()
	config.TrailingLogs = 0
	must(leader.ReloadConfig(config))
	cut(c[:1], c[2:])
	time.Sleep(200 * time.Millisecond) // The pipeline ends.
	c.write("second")
	must(leader.Snapshot().Error())

	late := make(chan func(), 1)
	leader.transport.lateSnapshot.Store(&late)
	c.heal()
	c.awaitApplied("second")
	return late
}

func (s *server) servers() []raft.Server { return s.GetConfiguration().Configuration().Servers }

// InstallSnapshot times out once if lateSnapshot is set, and passes on a function that delivers the call.
func (t *transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress,
	request *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse, source io.Reader) error {
	late := t.lateSnapshot.Swap(nil)
	if late == nil {
		return t.InmemTransport.InstallSnapshot(id, to, request, reply, source)
	}
	data, err := io.ReadAll(source)
	must(err)
	*late <- func() {
		must(t.InmemTransport.InstallSnapshot(id, to, request, &raft.InstallSnapshotResponse{}, bytes.NewReader(data)))
	}
	return errors.New("timed out")
}
