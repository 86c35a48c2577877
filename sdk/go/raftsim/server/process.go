package server

import (
	"context"
	"encoding/hex"
	"os"
	"time"

	"raftsim"
	"raftsim/goroutines"
	"raftsim/internal/backtrace"
)

// process is one incarnation of a server and of its client. No goroutine is delayed in this package, so
// nothing here needs a lock.
type process[C any] struct {
	driver *Driver[C]
	host   *goroutines.Host
	config raftsim.Config
	node   Node

	client  C
	isReady bool // Driver.Start has returned.

	history history
	leaders leaders
	written chan struct{} // It holds a token if a write was acknowledged since the last poll.
}

func (d *Driver[C]) newProcess(host *goroutines.Host, config raftsim.Config) *process[C] {
	p := &process[C]{
		driver: d, host: host, config: config, node: Node{Name: nameOf(config.ID), Dir: "/data", host: host},
		history: history{host: host}, leaders: leaders{host: host, config: config}, written: make(chan struct{}, 1),
	}
	for _, id := range config.Voters.IDs() {
		p.node.Nodes = append(p.node.Nodes, nameOf(id))
	}
	go p.start()
	return p
}

func (p *process[C]) start() {
	if p.host.Now() == 0 {
		time.Sleep(time.Microsecond) // A trace begins only after the first event of each node.
	}
	p.node.Joins = p.resumeReplacement()
	raftsim.Must(os.MkdirAll(p.node.Dir, 0o700))
	client, err := p.driver.Start(&p.node)
	if err != nil && p.node.Joins {
		p.host.Logf("cannot join: %v", err)
		p.host.Exit()
		return
	} else if err != nil {
		kind, text := backtrace.DescribePanic(err, nil)
		p.host.Panic(kindPrefix+"cannot start: "+kind, text)
		return
	}
	p.client, p.isReady = client, true
	p.poll()
}

// call runs a function of the driver, and reports whether it has succeeded.
func (p *process[C]) call(name string, f func(context.Context) error) bool {
	ctx, cancel := context.WithTimeout(context.Background(), callElections*p.driver.ElectionTimeout)
	defer cancel()
	err := f(ctx)
	if err != nil {
		p.host.Logf("%s fails: %v", name, err)
	}
	return err == nil
}

// poll shows raftsim what this node has stored. Some reads start at the first value, because a snapshot or
// a maintenance call may have changed old ones.
func (p *process[C]) poll() {
	const wholeEvery = 8
	for count, hasOperator := 0, false; ; count++ {
		from := p.history.last()
		if count%wholeEvery == 0 {
			from = 0
		}
		p.read("Read", p.driver.Read, from)
		p.findLeader()
		if !hasOperator && p.history.last() > 0 {
			hasOperator = true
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

func (p *process[C]) findLeader() {
	if p.driver.Leader != nil {
		p.call("Leader", func(ctx context.Context) error {
			p.leaders.observe(p.driver.Leader(ctx, p.client))
			return nil
		})
	}
}

// ---- events ----

func (p *process[C]) Propose(request uint64, command raftsim.Command) {
	write := func(ctx context.Context) error { return p.driver.Write(ctx, p.client, hex.EncodeToString(command)) }
	if !p.isReady {
		p.host.Logf("Start has not returned")
		p.host.Refuse(request, 0)
	} else if leader := p.leaders.redirection(); leader != 0 {
		p.host.Refuse(request, leader)
	} else if !p.call("Write", write) {
		p.leaders.hasWriteFailed = true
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
		p.history.fail("a linearizable read lacks a value", "an earlier read at this node has returned position %d", known)
	case ok && last == p.history.last():
		p.host.Reply(request, raftsim.OK)
	default:
		p.host.Refuse(request, 0)
	}
}

func (p *process[C]) Transfer(request uint64, target raftsim.ID) {
	transfer := func(ctx context.Context) error { return p.driver.Transfer(ctx, p.client, nameOf(target)) }
	if p.isReady && p.call("Transfer", transfer) {
		p.host.Reply(request, raftsim.OK)
	} else {
		p.host.Reply(request, raftsim.Unknown)
	}
}

func (p *process[C]) Receive(_ raftsim.ID, packet []byte) { p.leaders.receive(packet) }
