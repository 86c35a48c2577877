package server

// This file makes the values of Driver.Write and Driver.Read the commands of a node of level 0.

import (
	"context"
	"encoding/hex"
	"time"

	"raftsim"
)

// poll shows raftsim what this node has stored. Some reads start at the first value, because a snapshot or
// a maintenance call may have changed old ones.
func (p *process[C]) poll() {
	const wholeEvery = 8
	for count := 0; ; count++ {
		from := p.history.last()
		if count%wholeEvery == 0 {
			from = 0
		}
		p.read("Read", p.driver.Read, from)
		if p.history.last() > 0 {
			p.startOperator()
		}
		p.awaitNextPoll()
	}
}

// awaitNextPoll waits longer as the values grow, because many servers scan all of them for each read. The
// setup phase ends only when each node has shown a value.
func (p *process[C]) awaitNextPoll() {
	const valuesPerElection, valuesMax = 128, 512
	election, values := p.driver.ElectionTimeout, time.Duration(len(p.history.records))
	interval := election / 2
	if values == 0 {
		interval = election / 8
	} else if values > valuesMax {
		values = valuesMax
	}
	timer := time.NewTimer(interval)
	defer timer.Stop()
	time.Sleep(values * election / valuesPerElection)
	select {
	case <-timer.C:
	case <-p.written:
	}
}

// read adds the result to the history, and returns its last position, or 0 if it has none from `from` on.
func (p *process[C]) read(name string, f func(context.Context, C, uint64) ([]Record, error), from uint64) (last uint64, ok bool) {
	if from == 0 {
		from = 1
	}
	ok = p.call(name, func(ctx context.Context) error {
		records, err := f(ctx, p.client, from)
		if err == nil {
			last = p.history.merge(records, from)
		}
		return err
	})
	return last, ok
}

// Propose gives writes to a follower until one fails, because it may forward them.
func (p *process[C]) Propose(request uint64, command raftsim.Command) {
	write := func(ctx context.Context) error { return p.driver.Write(ctx, p.client, hex.EncodeToString(command)) }
	if !p.isReady {
		p.countResult("Write", errNotReady)
		p.host.Refuse(request, 0)
	} else if leader := p.otherLeader(); leader != 0 && p.hasWriteFailed {
		p.host.Refuse(request, leader)
	} else if !p.call("Write", write) {
		p.hasWriteFailed = true
		p.host.Reply(request, raftsim.Unknown)
	} else if p.host.Reply(request, raftsim.OK); len(p.written) == 0 {
		p.written <- struct{}{}
	}
}

// Read can serve only a result that ends where the history does, because raftsim takes a served read to
// reflect all that the node has applied.
func (p *process[C]) Read(request uint64) {
	known, last, ok := p.history.last(), uint64(0), false
	if p.isReady {
		last, ok = p.read("ReadLinearizable", p.driver.ReadLinearizable, known)
	}
	switch {
	case ok && last < known:
		p.history.fail("a linearizable read lacks a value", "an earlier read at this node has returned %s at position %d",
			p.history.records[p.history.find(known)].Value, known)
	case ok && last == p.history.last():
		p.host.Reply(request, raftsim.OK)
	default:
		p.host.Refuse(request, 0)
	}
}
