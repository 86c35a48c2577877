package server

// This file follows the results of Driver.Leader.

import (
	"context"
	"fmt"
	"time"

	"raftsim"
)

type leader struct {
	id   raftsim.ID
	name string
	term uint64

	isAsking bool
	askedAt  time.Duration // On the host's clock; 0: never.
}

// findLeader follows each event, so that a fault can hit a new leader at once. A server forgets its leader when it
// starts an election, and until then it is asked less often.
func (p *process[C]) findLeader() {
	const callsPerElection = 16
	l := &p.leader
	if !p.isReady || l.isAsking || l.id != 0 && p.host.Now()-l.askedAt < p.driver.ElectionTimeout/callsPerElection {
		return
	}
	isFirst := l.askedAt == 0
	l.isAsking, l.askedAt = true, p.host.Now()
	ctx, cancel := p.callContext(context.Background())
	defer cancel()
	name, term := p.driver.Leader(ctx, p.client)
	if l.isAsking, l.term = false, term; isFirst || name != l.name {
		p.changeLeader(name)
	}
}

func (p *process[C]) changeLeader(name string) {
	p.host.Logf("the server names %q as its leader", name)
	p.leader.id, p.leader.name, p.hasWriteFailed = 0, name, false
	err := fmt.Errorf("%q is not the name of a node", name)
	for _, id := range p.config.Voters.IDs() {
		if nameOf(id) == name {
			p.leader.id, err = id, nil
		}
	}
	p.calls.CountResult("Leader", err)
}

func (p *process[C]) NamedLeader() (leader, term uint64) { return p.leader.id, p.leader.term }

// otherLeader returns the node that a client should ask instead, or 0.
func (p *process[C]) otherLeader() raftsim.ID {
	if p.leader.id == p.config.ID {
		return 0
	}
	return p.leader.id
}
