package main

import (
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// staleReadNonvoter makes VerifyLeader succeed on a deposed leader that reaches only a non-voter.
// verifyLeader asks all peers and counts every reply, although the quorum is one of the voters.
func staleReadNonvoter() (observed string, isBug bool) {
	c := newCluster(3, 1)
	defer c.shutdown()
	old, voters, nonvoter := c[0], c[1:3], c[3]

	cut(voters, cluster{old, nonvoter})
	old.transport.beforeReply.Store(func(request any) {
		if _, ok := request.(*raft.TimeoutNowRequest); ok {
			cut(cluster{old}, voters)
		}
	})
	old.LeadershipTransferToServer(voters[0].id, voters[0].transport.LocalAddr())
	voters.write("second")
	return verdict(c, old.VerifyLeader())
}

// staleReadLateReply makes VerifyLeader succeed on a deposed leader by a reply that a follower sent
// before the election. notifyAll gives a reply to all pending calls, including those that began
// after its request was sent. Section 6.4 of the dissertation needs a new round of heartbeats.
func staleReadLateReply() (observed string, isBug bool) {
	c := newCluster(3, 0)
	defer c.shutdown()
	old, others := c[0], c[1:]

	// The replies to heartbeats are delayed until the read has begun.
	delayed, readHasBegun := make(chan bool, len(others)), make(chan bool)
	cut(others, cluster{old})
	old.transport.beforeReply.Store(func(request any) {
		if a, ok := request.(*raft.AppendEntriesRequest); !ok {
			cut(cluster{old}, others) // The request was TimeoutNow.
		} else if a.PrevLogEntry == 0 {
			delayed <- true
			<-readHasBegun
		}
	})
	<-delayed
	old.LeadershipTransferToServer(others[0].id, others[0].transport.LocalAddr())
	others.write("second")
	future := old.VerifyLeader()
	time.Sleep(20 * time.Millisecond)
	close(readHasBegun)
	return verdict(c, future)
}

// verdict takes a call of VerifyLeader on the old leader that began after "second" was acknowledged.
func verdict(c cluster, future raft.Future) (observed string, isBug bool) {
	err := future.Error()
	observed = fmt.Sprintf("  \"second\" was acknowledged, and then VerifyLeader on %s returned %v\n%s", c[0].id, err, c)
	return observed, err == nil && !c[0].machine.has("second")
}
