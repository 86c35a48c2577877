package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/raftio"
	pb "github.com/lni/dragonboat/v4/raftpb"
	"raftsim"
)

// An address is "v4" or "n4": the kind of replica as which the node was added, and its id. The library
// needs that kind when it starts a new replica. In production an operator starts it; here its first
// packet does, which carries the kind. A promoted replica keeps its address.
type address string

const voter, nonVoting = 'v', 'n'

func addressOf(id raftsim.ID, kind byte) address { return address(fmt.Sprintf("%c%d", kind, id)) }

func (a address) kind() byte        { return a[0] }
func (a address) id() raftsim.ID    { return raftsim.ParseID(a[1:]) }
func (a address) directory() string { return "/" + string(a) }

// A packet holds the kind of its receiver, its own type, and one message or one chunk of a snapshot.
const messagePacket, chunkPacket = 'm', 'c'

// A lane stands for a connection: its packets are handled in order. Snapshots have their own.
type lane struct {
	from raftsim.ID
	kind byte
}

func (n *node) Receive(from raftsim.ID, packet []byte) {
	if n.address == "" {
		n.startReplica(addressOf(n.config.ID, packet[0]))
	}
	if n.replica == nil || n.isTransportClosed {
		return
	}
	n.handlers.Add(1)
	defer n.handlers.Done()
	l := lane{from, packet[1]}
	if n.lanes[l] == nil {
		n.lanes[l] = make(chan bool, 1)
	}
	n.lanes[l] <- true
	if l.kind == chunkPacket {
		var chunk pb.Chunk
		pb.MustUnmarshal(&chunk, packet[2:])
		n.onChunk(chunk)
	} else {
		var batch pb.MessageBatch
		pb.MustUnmarshal(&batch, packet[2:])
		if batch.Requests[0].Type != pb.Propose || !n.isOverloaded() {
			n.onMessages(batch)
		}
	}
	<-n.lanes[l]
}

// DisconnectedFrom breaks the open connections to the peer. As with TCP, the library notices that when it next writes.
// A connection that stays idle for a tick is opened again, or else the fault would lose a packet long after all faults have ended.
func (n *node) DisconnectedFrom(peer raftsim.ID) {
	n.resets[peer]++
	n.brokenUntil[peer] = n.host.Now() + tick
}

// transport replaces only the sockets. The library keeps its queues, and splits and assembles snapshots.
type transport struct{ node *node }

func (t transport) Create(_ config.NodeHostConfig, m raftio.MessageHandler, c raftio.ChunkHandler) raftio.ITransport {
	t.node.onMessages, t.node.onChunk = m, c
	return t
}

func (transport) Validate(a string) bool {
	return strings.IndexAny(a, string([]byte{voter, nonVoting})) == 0
}
func (transport) Name() string { return "raftsim" }
func (transport) Start() error { return nil }

// Close waits for the handlers, as the library's own transport does.
func (t transport) Close() error {
	t.node.isTransportClosed = true
	t.node.handlers.Wait()
	return nil
}

func (t transport) GetConnection(_ context.Context, to string) (raftio.IConnection, error) {
	return t.connect(address(to)), nil
}

func (t transport) GetSnapshotConnection(_ context.Context, to string) (raftio.ISnapshotConnection, error) {
	return t.connect(address(to)), nil
}

func (t transport) connect(to address) connection {
	return connection{t.node, to, t.node.resets[to.id()]}
}

type connection struct {
	node   *node
	to     address
	resets int // Those before it was opened.
}

var errReset = errors.New("the connection was reset")

func (c connection) isReset() bool {
	return c.resets != c.node.resets[c.to.id()] && c.node.host.Now() < c.node.brokenUntil[c.to.id()]
}

func (connection) Close() {}

// SendMessageBatch sends a packet for each message, so that each has its label and its promise.
func (c connection) SendMessageBatch(batch pb.MessageBatch) error {
	if c.isReset() {
		return errReset
	}
	messages := batch.Requests
	for i, m := range messages {
		batch.Requests = messages[i : i+1]
		var text string
		if c.node.config.IsTracing {
			text = label(m)
		}
		packet := append([]byte{c.to.kind(), messagePacket}, pb.MustMarshal(&batch)...)
		c.node.host.SendPromise(c.to.id(), packet, c.node.promise(m), "%s", text)
	}
	return nil
}

func (c connection) SendChunk(chunk pb.Chunk) error {
	if c.isReset() {
		return errReset
	}
	packet := append([]byte{c.to.kind(), chunkPacket}, pb.MustMarshal(&chunk)...)
	c.node.host.Send(c.to.id(), packet, "snapshot last %d/%d chunk %d of %d bytes %d",
		chunk.Term, chunk.Index, chunk.ChunkId+1, chunk.ChunkCount, len(chunk.Data))
	return nil
}

// label uses the words of raftsim's scenarios. A read is named by the low bits of its random context.
func label(m pb.Message) string {
	result, read := "ok", ""
	if m.Reject {
		result = "refused"
	}
	if m.Hint != 0 {
		read = fmt.Sprintf(" read %04x", uint16(m.Hint))
	}
	switch m.Type {
	case pb.RequestVote:
		return fmt.Sprintf("vote term %d last %d/%d transfer %t", m.Term, m.LogTerm, m.LogIndex, m.Hint != 0)
	case pb.RequestVoteResp:
		return fmt.Sprintf("vote-reply term %d %s", m.Term, result)
	case pb.RequestPreVote:
		return fmt.Sprintf("pre-vote term %d last %d/%d", m.Term, m.LogTerm, m.LogIndex)
	case pb.RequestPreVoteResp:
		return fmt.Sprintf("pre-vote-reply term %d %s", m.Term, result)
	case pb.Replicate:
		return fmt.Sprintf("append term %d prev %d/%d entries %d commit %d", m.Term, m.LogTerm, m.LogIndex, len(m.Entries), m.Commit)
	case pb.ReplicateResp:
		if m.Reject {
			return fmt.Sprintf("append-reply term %d refused index %d last %d", m.Term, m.LogIndex, m.Hint)
		}
		return fmt.Sprintf("append-reply term %d ok index %d", m.Term, m.LogIndex)
	case pb.Heartbeat:
		return fmt.Sprintf("heartbeat term %d commit %d%s", m.Term, m.Commit, read)
	case pb.HeartbeatResp:
		return fmt.Sprintf("heartbeat-reply term %d%s", m.Term, read)
	case pb.ReadIndex:
		return "read-index" + read
	case pb.ReadIndexResp:
		return fmt.Sprintf("read-index-reply term %d index %d%s", m.Term, m.LogIndex, read)
	case pb.Propose:
		return fmt.Sprintf("propose entries %d", len(m.Entries))
	case pb.LeaderTransfer:
		return fmt.Sprintf("transfer to n%d", m.Hint)
	case pb.TimeoutNow:
		return fmt.Sprintf("timeout-now term %d", m.Term)
	case pb.SnapshotReceived:
		return "snapshot-reply"
	case pb.NoOP:
		return fmt.Sprintf("newer-term term %d", m.Term)
	case pb.RateLimit:
		return fmt.Sprintf("rate-limit term %d bytes %d", m.Term, m.Hint)
	default:
		return fmt.Sprintf("%s term %d", m.Type, m.Term)
	}
}

func (n *node) promise(m pb.Message) (none raftsim.Promise) {
	switch {
	case m.Reject:
	case m.Type == pb.RequestVote:
		return raftsim.Promise{Type: raftsim.PromiseVote, Term: m.Term, Candidate: m.From}
	case m.Type == pb.RequestVoteResp:
		return raftsim.Promise{Type: raftsim.PromiseVote, Term: m.Term, Candidate: m.To}
	case m.Type == pb.RequestPreVoteResp: // The message has the term of the election that would follow.
		return raftsim.Promise{Type: raftsim.PromisePreVote, Term: m.Term - 1, Candidate: m.To}
	case m.Type == pb.ReplicateResp && m.Term == *n.replica.term: // A later leader may have replaced the entry.
		promise := raftsim.Promise{Type: raftsim.PromiseAppend, Term: m.Term, Index: m.LogIndex}
		if base := n.base(); m.LogIndex > max(base.Index, n.firstEntries()) {
			promise.IndexTerm = n.entry(m.LogIndex).Term
			return promise
		} else if m.LogIndex == base.Index && base.Index > 0 {
			promise.IndexTerm = base.Term
			return promise
		}
	}
	return none
}
