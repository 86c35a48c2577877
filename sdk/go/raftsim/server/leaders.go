package server

import (
	"encoding/binary"
	"fmt"

	"raftsim"
	"raftsim/goroutines"
)

// leaders holds the results of Driver.Leader. They are no status in the sense of level 1, which must be exact
// after each event and include the vote. So the nodes send them to each other, and compare them here.
type leaders struct {
	host   *goroutines.Host
	config raftsim.Config

	current        raftsim.ID
	byTerm         map[uint64]raftsim.ID
	hasWriteFailed bool // Since the leader has changed.
}

func (l *leaders) observe(name string, term uint64) {
	var leader raftsim.ID
	for _, id := range l.config.Voters.IDs() {
		if nameOf(id) == name {
			leader = id
		}
	}
	if leader != l.current {
		l.host.Logf("the server names %q as its leader", name)
		l.current, l.hasWriteFailed = leader, false
	}
	if leader == 0 || term == 0 || l.byTerm[term] == leader {
		return
	}
	l.record(leader, term)
	for _, peer := range (l.config.Voters &^ raftsim.SetOf(l.config.ID)).IDs() {
		l.host.Send(peer, binary.LittleEndian.AppendUint64([]byte{byte(leader)}, term), "leader %s term %d", name, term)
	}
}

func (l *leaders) receive(packet []byte) {
	l.record(raftsim.ID(packet[0]), binary.LittleEndian.Uint64(packet[1:]))
}

func (l *leaders) record(leader raftsim.ID, term uint64) {
	const kind = kindPrefix + "two leaders in one term"
	if other := l.byTerm[term]; other != 0 && other != leader {
		l.host.Panic(kind, fmt.Sprintf("the servers have named n%d and n%d for term %d", other, leader, term))
	}
	if l.byTerm == nil {
		l.byTerm = map[uint64]raftsim.ID{}
	}
	l.byTerm[term] = leader
}

// redirection returns the node that a client should ask instead, or 0. A follower gets writes until one
// fails, because it may forward them.
func (l *leaders) redirection() raftsim.ID {
	if !l.hasWriteFailed || l.current == l.config.ID {
		return 0
	}
	return l.current
}
