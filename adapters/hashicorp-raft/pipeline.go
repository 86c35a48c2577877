package main

import (
	"cmp"
	"io"
	"time"

	"github.com/hashicorp/raft"
	"raftsim/goroutines"
)

// A pipeline behaves as one TCP connection: requests are served and answered in their order, and all
// fail after one has failed.
type pipeline struct {
	node     *node
	to       raft.ServerAddress
	next     position
	slots    chan bool // It holds an element for each request in flight.
	previous *future   // The last request so far.
	answered chan raft.AppendFuture
	closed   chan struct{}
	err      error

	disconnects int // Those of its peer before it was opened.
}

// position is the place of a request in its pipeline. Other requests have the connection 0.
type position struct{ Connection, Number uint64 }

func (n *node) AppendEntriesPipeline(_ raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	limit := n.host.Option("rpcs-in-flight")
	if limit == 1 {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	p := &pipeline{
		node: n, to: to, next: position{Connection: n.host.Rand().Uint64() | 1}, slots: make(chan bool, limit),
		previous: newFuture(nil, nil), answered: make(chan raft.AppendFuture), closed: make(chan struct{}),
	}
	p.disconnects = n.disconnects[ownerOf(to)]
	close(p.previous.done)
	close(p.previous.consumed)
	return p, nil
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.answered }
func (p *pipeline) Close() error                       { close(p.closed); return nil }

func (p *pipeline) AppendEntries(q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if p.slots <- true; p.err != nil || p.disconnects != p.node.disconnects[ownerOf(p.to)] {
		<-p.slots
		return nil, cmp.Or(p.err, io.ErrClosedPipe)
	}
	f, previous := newFuture(q, r), p.previous
	pending := p.node.host.Start(ownerOf(p.to), p.node.message(p.to, "append", q, nil, p.next))
	p.next.Number, p.previous = p.next.Number+1, f
	go func() {
		p.await(f, previous, pending)
		<-previous.consumed
		select {
		case p.answered <- f:
		case <-p.closed:
		}
		close(f.consumed)
	}()
	return f, nil
}

// await leaves the response of a failed request empty, as the library's TCP transport does.
func (p *pipeline) await(f, previous *future, pending *goroutines.Pending) {
	body, err := pending.Wait(callTimeout)
	<-previous.done // A reply that overtakes another one frees no slot.
	if p.err == nil {
		p.err = err
	}
	if f.err = p.err; f.err == nil {
		p.node.noteMatch(ownerOf(p.to), f.request, decode(body, f.response))
	}
	close(f.done)
	<-p.slots
}

type future struct {
	start    time.Time
	request  *raft.AppendEntriesRequest
	response *raft.AppendEntriesResponse
	done     chan struct{}
	consumed chan struct{}
	err      error
}

func newFuture(q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) *future {
	return &future{start: time.Now(), request: q, response: r, done: make(chan struct{}), consumed: make(chan struct{})}
}

func (f *future) Error() error                          { <-f.done; return f.err }
func (f *future) Start() time.Time                      { return f.start }
func (f *future) Request() *raft.AppendEntriesRequest   { return f.request }
func (f *future) Response() *raft.AppendEntriesResponse { return f.response }

// turn returns the channel that is closed once the request at this position may be served.
func (n *node) turn(at position) chan struct{} {
	if n.turns[at] == nil {
		n.turns[at] = make(chan struct{})
	}
	return n.turns[at]
}

// awaitTurn fails if an earlier request of the pipeline was lost.
func (n *node) awaitTurn(at position) bool {
	if at.Number == 0 {
		return true
	}
	defer delete(n.turns, at)
	timer := time.NewTimer(callTimeout)
	defer timer.Stop()
	select {
	case <-n.turn(at):
		return true
	case <-timer.C:
		return false
	}
}

func (n *node) endTurn(at position) {
	if at.Connection != 0 {
		close(n.turn(position{at.Connection, at.Number + 1}))
	}
}
