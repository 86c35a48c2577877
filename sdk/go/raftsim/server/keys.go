package server

// This file passes the requests of raftsim's key-value workload to the driver.

import (
	"context"
	"errors"

	"raftsim/internal/serving"
)

// ErrRefused marks the error of a write that has not taken effect, and never will. Return it, or wrap it with %w.
// After any other error, the write may still take effect once, at any time.
var ErrRefused = errors.New("refused")

// ErrViolation marks an error as a finding. Any request or maintenance call may wrap it with %w.
var ErrViolation = errors.New("violation")

var errWatchEnded = errors.New("the watch has ended")

// Event is a change that Driver.Watch reports.
type Event struct {
	Key      string // If it is empty, the watch has reported all changes up to Revision.
	Value    string // It is empty for a deletion.
	Revision uint64
}

type resultKey struct{}

// ReportRevisions adds revisions to the result of the operation that has got this context. Either may be 0.
//
// ofKey is the revision of the change that the operation has made, or that wrote the value that it has read. It grows
// with each change of the key, and is 0 if there is no such change. If all keys share one sequence of revisions,
// ofStore is the newest one when the operation took effect.
func ReportRevisions(ctx context.Context, ofKey, ofStore uint64) {
	if result, ok := ctx.Value(resultKey{}).(*serving.Result); ok {
		result.Revision, result.StoreRevision = ofKey, ofStore
	}
}

func (p *process[C]) HandleRequest(r serving.Request) {
	switch r.Type {
	case serving.Cancel:
		if cancel := p.watches[r.ID]; cancel != nil {
			cancel()
		}
	case serving.Watch:
		p.watch(r)
	default:
		result := p.perform(r)
		if p.calls.ReplyResult(r.ID, result); result.Err == nil && (r.Type == serving.Put || result.Value != "") {
			p.startOperator()
		}
	}
}

// awaitStart lets a request wait, because raftsim takes a node that refuses gets, or fails them at once, for a healthy follower.
func (p *process[C]) awaitStart(ctx context.Context) bool {
	if !p.isReady {
		select {
		case <-p.started:
		case <-ctx.Done():
		}
	}
	return p.isReady
}

func (p *process[C]) perform(r serving.Request) (result serving.Result) {
	ctx, cancel := p.callContext(context.WithValue(context.Background(), resultKey{}, &result))
	defer cancel()
	if !p.awaitStart(ctx) {
		return serving.Result{Err: errNotReady, IsRefused: r.Type != serving.Get}
	}
	var err error
	isSet := true
	switch r.Type {
	case serving.Put:
		err = p.driver.Put(ctx, p.client, r.Key, r.Value)
	case serving.Get:
		result.Value, err = p.driver.Get(ctx, p.client, r.Key)
	case serving.Delete:
		err = p.driver.Delete(ctx, p.client, r.Key)
	case serving.CompareAndSet:
		isSet, err = p.driver.CompareAndSet(ctx, p.client, r.Key, r.Expected, r.Value)
	case serving.LocalGet:
		result.Value, err = p.driver.GetLocal(ctx, p.client, r.Key)
	case serving.Call:
		err = p.driver.Maintenance[r.Key](ctx, p.client)
	}
	if err != nil {
		p.reportViolation(err)
		return serving.Result{Err: err, IsRefused: errors.Is(err, ErrRefused), Leader: p.otherLeader()}
	}
	result.IsMismatch = !isSet
	return result
}

func (p *process[C]) watch(r serving.Request) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	p.watches[r.ID] = cancel
	defer delete(p.watches, r.ID)
	if !p.awaitStart(ctx) {
		return
	}
	err := p.driver.Watch(ctx, p.client, r.Key, r.Revision, func(e Event) {
		if ctx.Err() == nil {
			p.calls.ReportEvent(r.ID, e.Key, e.Value, e.Revision)
		}
	})
	if err == nil {
		err = errWatchEnded
	}
	if ctx.Err() == nil {
		p.calls.ReplyResult(r.ID, serving.Result{Err: err})
	}
}
