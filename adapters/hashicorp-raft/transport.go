package main

import (
	"bytes"
	"errors"
	"io"
	"reflect"

	"github.com/hashicorp/raft"
	"raftsim"
	"raftsim/goroutines"
)

// requests has the types of raftsim's scenarios. A packet holds a type, a request, any snapshot, a position and
// the move that names its target's address.
var requests = map[string]any{
	"append": raft.AppendEntriesRequest{}, "vote": raft.RequestVoteRequest{}, "pre-vote": preVoteRequest{},
	"snapshot": raft.InstallSnapshotRequest{}, "timeout-now": raft.TimeoutNowRequest{},
}

// errRemote is the result of an empty reply, with which a server reports that it cannot install a snapshot.
var errRemote = errors.New("the server has returned an error")

func (n *node) message(to raft.ServerAddress, kind string, request any, data []byte, at position) goroutines.Message {
	move := moveOf(to)
	return goroutines.Message{Body: encode(&kind, request, &data, &at, &move), Label: n.host.Label(kind, request)}
}

func (n *node) call(to raft.ServerAddress, kind string, request, reply any, data ...byte) error {
	limit := callTimeout
	if kind == "snapshot" {
		limit <<= min(n.failedSnapshots, 4) // With these timeouts, raftsim lets an installation take up to 4 s.
	}
	body, err := n.host.Call(ownerOf(to), n.message(to, kind, request, data, position{}), limit)
	if err == nil && len(body) == 0 {
		return errRemote
	} else if err == nil {
		decodeAll(body, reply)
	}
	return err
}

func (n *node) Serve(from raftsim.ID, body []byte) (reply goroutines.Message, ok bool) {
	kind, responses := "", make(chan raft.RPCResponse, 1)
	body = decodeAll(body, &kind)
	request, data, at, move := reflect.New(reflect.TypeOf(requests[kind])).Interface(), []byte(nil), position{}, uint64(0)
	decodeAll(body, request, &data, &at, &move)
	if n.hasLeft(move, kind) || !n.awaitTurn(at) {
		return reply, false
	}
	defer n.endTurn(at)
	if len(data) > 0 && n.isOn("short-snapshots") && n.host.Rand().Intn(8) == 0 {
		n.host.Logf("the snapshot stream ends after %d of %d bytes", len(data)/2, len(data))
		data = data[:len(data)/2]
	}
	rpc := raft.RPC{Command: request, Reader: bytes.NewReader(data), RespChan: responses}
	// Like the library's TCP transport, this one can handle heartbeats beside the main loop.
	a, _ := request.(*raft.AppendEntriesRequest)
	isHeartbeat := n.onHeartbeat != nil && a != nil && a.PrevLogEntry == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
	if isHeartbeat {
		n.onHeartbeat(rpc)
	} else {
		n.rpcs <- rpc
	}
	response := <-responses
	if !isHeartbeat {
		n.noteServed(request)
	}
	if kind == "snapshot" && response.Error != nil {
		return goroutines.Message{Label: "snapshot-reply failed"}, true
	} else if r, ok := response.Response.(*raft.AppendEntriesResponse); ok && r.Success && len(a.Entries) > 0 {
		last := a.Entries[len(a.Entries)-1]
		reply.Promise = raftsim.Promise{Type: raftsim.PromiseAppend, Term: a.Term, Index: last.Index, IndexTerm: last.Term}
	} else if r, ok := response.Response.(*raft.RequestVoteResponse); ok && r.Granted {
		reply.Promise = raftsim.Promise{Type: raftsim.PromiseVote, Term: request.(*raft.RequestVoteRequest).Term, Candidate: from}
	} else if r, ok := response.Response.(*preVoteResponse); ok && r.Granted { // A pre-vote has the next term.
		reply.Promise = raftsim.Promise{Type: raftsim.PromisePreVote, Term: request.(*preVoteRequest).Term - 1, Candidate: from}
	}
	reply.Body, reply.Label = encode(response.Response), n.host.Label(kind+"-reply", response.Response)
	return reply, response.Error == nil
}

// noteServed follows each answer of the library's main loop.
func (n *node) noteServed(request any) {
	n.isAdopting = false
	if _, skipsPreVote := request.(*raft.TimeoutNowRequest); skipsPreVote {
		n.preVoteTerm = 0
	}
}

// DisconnectedFrom breaks the pipeline to the peer, even if it is idle. The SDK has failed the pending calls.
func (n *node) DisconnectedFrom(peer raftsim.ID) { n.disconnects[peer]++ }

func (n *node) Consumer() <-chan raft.RPC                               { return n.rpcs }
func (n *node) LocalAddr() raft.ServerAddress                           { _, a := name(n.config.ID); return a }
func (n *node) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (n *node) DecodePeer(a []byte) raft.ServerAddress                  { return raft.ServerAddress(a) }

func (n *node) SetHeartbeatHandler(handler func(raft.RPC)) {
	if n.isOn("heartbeat-fast-path") {
		n.onHeartbeat = handler
	}
}

func (n *node) AppendEntries(_ raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	err := n.call(to, "append", q, r)
	if err == nil {
		n.noteMatch(ownerOf(to), q, r)
	}
	return err
}

func (n *node) noteMatch(peer raftsim.ID, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) {
	if r.Success && q.Term == n.Term {
		n.match[peer] = max(n.match[peer], q.PrevLogEntry+uint64(len(q.Entries)))
	}
}

func (n *node) RequestVote(_ raft.ServerID, to raft.ServerAddress, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return n.call(to, "vote", q, r)
}

func (n *node) RequestPreVote(_ raft.ServerID, to raft.ServerAddress, q *preVoteRequest, r *preVoteResponse) error {
	n.preVoteTerm = q.Term
	return n.call(to, "pre-vote", q, r)
}

func (n *node) TimeoutNow(_ raft.ServerID, to raft.ServerAddress, q *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	n.transfer = ownerOf(to)
	defer func() { n.transfer = 0 }()
	return n.call(to, "timeout-now", q, r)
}

func (n *node) InstallSnapshot(_ raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest,
	r *raft.InstallSnapshotResponse, data io.Reader) error {
	err := n.call(to, "snapshot", q, r, raftsim.Get(io.ReadAll(data))...)
	if err == goroutines.ErrTimeout {
		n.failedSnapshots++
	}
	return err
}
