package driver

import (
	"maps"
	"slices"
)

// electionCheck confirms in the trial run that the RPCs mean what election.go takes them for. They do not
// if replies are RPCs of their own, or if RequestVote also carries pre-votes.
type electionCheck struct {
	isRefuted   bool            // The RPCs for votes mean something else.
	ofWinners   map[string]bool // The methods that a peer has called in a term that it has won.
	ofFollowers map[string]bool // The methods that a peer has called before it has won any term.
}

// electionState is what one peer has done in elections.
type electionState struct {
	got         tally
	given       map[int]int // The candidate of each term.
	requestTerm int         // The highest in which it has asked for votes.
}

func (c *electionCheck) observeRequest(from *electionState, method string, term int) {
	switch packetType(method) {
	case "vote":
		from.requestTerm = max(from.requestTerm, term)
	case "append", "snapshot":
		// A deposed leader that keeps sending has the bug that a campaign should find, so it refutes nothing.
		if from.got.hasWon(term, trialPeers) {
			c.ofWinners[method] = true
		} else if len(from.got) == 0 {
			c.ofFollowers[method] = true
		}
	}
}

func (c *electionCheck) observeReply(from, to *member, method string, term int, reply any) {
	if packetType(method) != "vote" || !isGranted(reply) || from == to {
		return
	}
	if earlier, ok := to.election.given[term]; term == 0 || ok && earlier != from.me {
		c.isRefuted = true
	}
	to.election.given[term] = from.me
	from.election.got.add(term, to.me)
}

// leaderRPCs returns the methods that only a leader calls, or none if the votes cannot be read.
func (c *electionCheck) leaderRPCs() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.ofWinners)), func(method string) bool { return c.isRefuted || c.ofFollowers[method] })
}
