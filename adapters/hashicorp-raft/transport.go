package main

import (
	"bytes"
	"fmt"
	"io"
	"reflect"
	"strconv"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"raftsim"
	"raftsim/goroutines"
)

// A request holds one of the library's requests.
type request struct {
	Append     *raft.AppendEntriesRequest
	Vote       *raft.RequestVoteRequest
	PreVote    *preVoteRequest
	TimeoutNow *raft.TimeoutNowRequest
	Snapshot   *raft.InstallSnapshotRequest
	Data       []byte
}

func (q *request) command() (kind string, command any) {
	switch {
	case q.Append != nil:
		return "append", q.Append
	case q.Vote != nil:
		return "vote", q.Vote
	case q.PreVote != nil:
		return "pre-vote", q.PreVote
	case q.Snapshot != nil:
		return "snapshot", q.Snapshot
	}
	return "timeout-now", q.TimeoutNow
}

func call[R any](n *node, to raft.ServerID, q request, reply *R) error {
	message := goroutines.Message{Body: encode(&q), Label: n.label(q.command())}
	body, err := n.host.Call(number(to), message, 2*timeout)
	if err == nil {
		*reply = decode[R](body)
	}
	return err
}

func (n *node) Serve(from raftsim.ID, body []byte) (reply goroutines.Message, ok bool) {
	q, responses := decode[request](body), make(chan raft.RPCResponse, 1)
	kind, command := q.command()
	rpc, a := raft.RPC{Command: command, Reader: bytes.NewReader(q.Data), RespChan: responses}, q.Append
	// Like the library's TCP transport, this one handles heartbeats beside the main loop.
	isHeartbeat := a != nil && a.PrevLogEntry == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
	if isHeartbeat {
		n.onHeartbeat(rpc)
	} else {
		n.rpcs <- rpc
	}
	response := <-responses
	n.isAdopting = n.isAdopting && isHeartbeat
	switch r := response.Response.(type) {
	case *raft.AppendEntriesResponse:
		if r.Success && len(a.Entries) > 0 {
			last := a.Entries[len(a.Entries)-1]
			reply.Promise = raftsim.Promise{Type: raftsim.PromiseAppend, Term: a.Term, Index: last.Index, IndexTerm: last.Term}
		}
	case *raft.RequestVoteResponse:
		if r.Granted {
			reply.Promise = raftsim.Promise{Type: raftsim.PromiseVote, Term: q.Vote.Term, Candidate: from}
		}
	case *preVoteResponse:
		if r.Granted { // The request has the term of the election that would follow.
			reply.Promise = raftsim.Promise{Type: raftsim.PromisePreVote, Term: q.PreVote.Term - 1, Candidate: from}
		}
	case *raft.TimeoutNowResponse:
		n.preVoteTerm = 0
	}
	reply.Body, reply.Label = encode(response.Response), n.label(kind+"-reply", response.Response)
	return reply, response.Error == nil
}

// ---- raft.Transport ----

func (n *node) Consumer() <-chan raft.RPC                               { return n.rpcs }
func (n *node) LocalAddr() raft.ServerAddress                           { _, a := name(n.config.ID); return a }
func (n *node) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (n *node) DecodePeer(a []byte) raft.ServerAddress                  { return raft.ServerAddress(a) }
func (n *node) SetHeartbeatHandler(handler func(raft.RPC))              { n.onHeartbeat = handler }

func (n *node) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (n *node) AppendEntries(to raft.ServerID, _ raft.ServerAddress, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	err := call(n, to, request{Append: q}, r)
	if err == nil && r.Success && q.Term == n.term {
		if n.matchTerm != n.term {
			n.matchTerm, n.match = n.term, [len(n.match)]uint64{}
		}
		n.match[number(to)] = max(n.match[number(to)], q.PrevLogEntry+uint64(len(q.Entries)))
	}
	return err
}

func (n *node) RequestVote(to raft.ServerID, _ raft.ServerAddress, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return call(n, to, request{Vote: q}, r)
}

func (n *node) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, q *preVoteRequest, r *preVoteResponse) error {
	n.preVoteTerm = q.Term
	return call(n, to, request{PreVote: q}, r)
}

func (n *node) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, q *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	n.transfer = number(to)
	defer func() { n.transfer = 0 }()
	return call(n, to, request{TimeoutNow: q}, r)
}

func (n *node) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, q *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, data io.Reader) error {
	return call(n, to, request{Snapshot: q, Data: get(io.ReadAll(data))}, r)
}

// ---- names and bytes ----

func name(id raftsim.ID) (raft.ServerID, raft.ServerAddress) {
	text := strconv.FormatUint(id, 10)
	return raft.ServerID(text), raft.ServerAddress(text)
}

func number[T ~string | []byte](name T) (id raftsim.ID) {
	for _, digit := range []byte(name) {
		id = 10*id + raftsim.ID(digit-'0')
	}
	return id
}

// label lists the numbers and flags of a message that are not zero.
func (n *node) label(text string, message any) string {
	for v, i := reflect.ValueOf(message).Elem(), 0; n.config.IsTracing && i < v.NumField(); i++ {
		if field, name := v.Field(i), v.Type().Field(i).Name; name == "Entries" && field.Len() > 0 {
			text += fmt.Sprint(" Entries=", field.Len())
		} else if (field.CanUint() || field.Kind() == reflect.Bool) && !field.IsZero() {
			text += fmt.Sprint(" ", name, "=", field)
		}
	}
	return text
}

// All goroutines can share these, because neither function blocks.
var (
	handle  = &codec.MsgpackHandle{BasicHandle: codec.BasicHandle{EncodeOptions: codec.EncodeOptions{StructToArray: true}}}
	encoder = codec.NewEncoderBytes(new([]byte), handle)
	decoder = codec.NewDecoderBytes(nil, handle)
)

func encode(value any) (data []byte) {
	encoder.ResetBytes(&data)
	encoder.MustEncode(value)
	return data
}

func decode[T any](data []byte) (value T) {
	decoder.ResetBytes(data)
	decoder.MustDecode(&value)
	return value
}

func get[T any](value T, err error) T {
	must(err)
	return value
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
