package driver

import (
	"slices"
	"testing"

	"raftsim"
)

func TestTheFieldsOfRPCsAreFoundByName(t *testing.T) {
	type Header struct{ Term uint64 }
	type embedded struct {
		*Header
		PrevLogTerm int
	}
	for want, args := range []any{
		struct{ PrevLogTerm int }{7},
		&struct{ PrevLogTerm, Term int }{7, 1},
		struct{ LeaderTerm, LastTerm int }{2, 7},
		&embedded{&Header{3}, 7},
	} {
		if term := requestTerm(args); term != want {
			t.Errorf("%T has the term %d", args, term)
		}
	}
	if requestTerm(&embedded{}) != 0 || requestTerm(nil) != 0 {
		t.Error("a nil pointer has a term")
	}
	if !isGranted(&struct{ OK, VoteGranted bool }{false, true}) || isGranted(&struct{ OK, Success bool }{true, true}) {
		t.Error("the wrong field is read")
	}
}

// No status has shown this peer as a leader, as if it had won and been deposed within one event.
func TestOnlyATermWithoutAMajorityIsSuspected(t *testing.T) {
	for term, isSuspected := range []bool{false, false, true, true} {
		n := &node{config: raftsim.Config{NodeCount: 4}, got: tally{}}
		n.got.add(1, 1)
		n.got.add(1, 2)
		n.got.add(2, 1)
		n.got.add(2, 1)
		if n.noteLeaderRequest("Raft.AppendEntries", 1, term); (n.unelected != nil) != isSuspected {
			t.Errorf("term %d: %+v", term, n.unelected)
		}
	}
}

func TestTheTrialConfirmsTheRPCsOfALeader(t *testing.T) {
	c := electionCheck{ofWinners: map[string]bool{}, ofFollowers: map[string]bool{}}
	var m [trialPeers]*member
	for me := range m {
		m[me] = &member{me: me, election: electionState{got: tally{}, given: map[int]int{}}}
	}
	granted := struct{ VoteGranted bool }{true}
	c.observeReply(m[0], m[1], "Raft.RequestVote", 1, granted)
	c.observeRequest(&m[0].election, "Raft.AppendEntries", 1)
	c.observeRequest(&m[0].election, "Raft.AppendEntries", 2) // A deposed leader has a bug.
	c.observeRequest(&m[0].election, "Raft.SnapshotOrReply", 1)
	c.observeRequest(&m[1].election, "Raft.SnapshotOrReply", 1)
	if methods := c.leaderRPCs(); !slices.Equal(methods, []string{"Raft.AppendEntries"}) {
		t.Errorf("%q", methods)
	}
	if c.observeReply(m[2], m[1], "Raft.RequestVote", 1, granted); len(c.leaderRPCs()) > 0 {
		t.Error("a pre-vote is taken for a vote")
	}
}
