package main

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// staleCommit makes a follower apply a command that was never committed. It takes one partition
// and one slow write.
//
//  1. The leader is cut off, and appends "LOST" at index k+1.
//  2. Another server is elected, and its write of the no-op at k+1 is slow. Meanwhile its calls to
//     the old leader fail, so replicate reads the last index k, and replicateTo backs off.
//  3. The write completes, the no-op is committed, and the partition heals.
//  4. replicateTo wakes up and sends no entries, PrevLogEntry k and LeaderCommitIndex k+1.
//  5. appendEntries limits the commit index by the follower's own last index, which is k+1, and
//     applies "LOST". Figure 2 of the Raft paper limits it by the last entry of the request, k.
func staleCommit() (observed string, isBug bool) {
	c := newCluster(3, 0)
	defer c.shutdown()
	old, others := c[:1], c[1:]

	written := make(chan bool, len(others))
	for _, s := range others {
		s.store.beforeWrite.Store(func(entries []*raft.Log) {
			if entries[0].Type == raft.LogNoop && s.State() == raft.Leader {
				time.Sleep(2500 * time.Millisecond) // The back-off then lasts from about 2 s to 3.2 s.
				written <- true
			}
		})
	}
	cut(old, others)
	cut(others, old)
	time.Sleep(200 * time.Millisecond) // The pipelines end, but the leader's lease does not.
	old[0].Apply([]byte("LOST"), 0)

	<-written
	c.heal()
	time.Sleep(1500 * time.Millisecond)
	c.write("last")
	c.awaitApplied("last")
	return c.String(), !slices.Equal(c[0].machine.applied(), c[1].machine.applied())
}
