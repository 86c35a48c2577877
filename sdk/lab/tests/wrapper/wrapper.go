// Package raft gives the sample Raft of the Go SDK's template the interface of the lab, as of 2025. It has
// no logic of Raft itself. assemble.sh puts the two together, in the layout of any edition.
package raft

import (
	"bytes"
	"encoding/binary"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	"6.5840/raftsim"
	tester "6.5840/tester1"
)

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	applyCh   chan raftapi.ApplyMsg

	sample  interface{} // The *node, whose fields the driver must not see.
	timer   *time.Timer
	due     time.Time
	reply   *Packet // Of the request that is being handled.
	offered []byte  // The argument of Snapshot.
	queue   []raftapi.ApplyMsg
	queued  *sync.Cond

	// A copy of the sample's state, for the driver to find.
	votedFor, commitIndex               int
	lastIncludedIndex, lastIncludedTerm int
	log                                 []LogEntry // It starts with a placeholder.
}

type LogEntry struct {
	Term    int
	Command interface{}
}

// Packet is the argument and the reply of all RPCs.
type Packet struct {
	From, Term int
	OK         bool
	Data       []byte
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh}
	rf.queued = sync.NewCond(&rf.mu)
	host := &raftsim.Host{Send: rf.send, SetTimer: rf.setTimer, Apply: rf.apply, Restore: rf.restore}
	host.Snapshot = func() []byte { return rf.offered }
	host.Log.Persist = rf.persist
	if state := persister.ReadRaftState(); len(state) > 0 {
		must(labgob.NewDecoder(bytes.NewReader(state)).Decode(&host.Log.Records))
	}
	config := raftsim.Config{
		ID: raftsim.ID(me + 1), Voters: raftsim.Set(1<<uint(len(peers))-1) << 1, BatchMax: 16,
		ElectionMin: 300 * time.Millisecond, ElectionMax: 600 * time.Millisecond, Heartbeat: 100 * time.Millisecond,
	}
	rf.step(func(*node) { rf.sample = start(host, config) })
	go rf.deliver()
	return rf
}

func (rf *Raft) node() *node {
	n, _ := rf.sample.(*node)
	return n
}

// step gives the sample an event, and copies its state.
func (rf *Raft) step(event func(*node)) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	event(rf.node())
	rf.copyState()
}

func (rf *Raft) copyState() {
	n := rf.node()
	rf.votedFor, rf.commitIndex = int(n.vote)-1, int(n.commit)
	rf.lastIncludedIndex, rf.lastIncludedTerm = int(n.base), int(n.termAt(n.base))
	rf.log = append(rf.log[:0], LogEntry{})
	for _, e := range n.log[1:] {
		rf.log = append(rf.log, LogEntry{int(e.term), unpack(e.command)})
	}
}

// ---- the service ----

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return int(rf.node().term), rf.node().role == raftsim.Leader
}

func (rf *Raft) Start(command interface{}) (index, term int, isLeader bool) {
	data := make([]byte, 8)
	binary.LittleEndian.PutUint64(data, uint64(command.(int)))
	rf.step(func(n *node) {
		n.Propose(uint64(command.(int)), data)
		index, term, isLeader = int(n.last()), int(n.term), n.role == raftsim.Leader
	})
	return index, term, isLeader
}

func unpack(command raftsim.Command) interface{} {
	if len(command) == 0 {
		return nil
	}
	return int(command.ID())
}

// Snapshot makes the sample, which compacts up to its commit index, stop at the service's index.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.step(func(n *node) {
		commit := n.commit
		n.commit, rf.offered = uint64(index), snapshot
		n.Compact()
		n.commit = commit
	})
}

func (rf *Raft) apply(index uint64, command raftsim.Command) {
	rf.enqueue(raftapi.ApplyMsg{CommandValid: true, CommandIndex: int(index), Command: unpack(command)})
}

func (rf *Raft) restore(index uint64, snapshot []byte) {
	rf.enqueue(raftapi.ApplyMsg{SnapshotValid: true, SnapshotIndex: int(index), Snapshot: snapshot})
}

func (rf *Raft) enqueue(m raftapi.ApplyMsg) {
	rf.queue = append(rf.queue, m)
	rf.queued.Signal()
}

func (rf *Raft) deliver() {
	rf.mu.Lock()
	for {
		for len(rf.queue) == 0 {
			rf.queued.Wait()
		}
		m := rf.queue[0]
		rf.queue = rf.queue[1:]
		rf.mu.Unlock() // The service may call Snapshot.
		rf.applyCh <- m
		rf.mu.Lock() // The service has the message.
	}
}

// ---- the persister and the timer ----

func (rf *Raft) persist() {
	var state bytes.Buffer
	must(labgob.NewEncoder(&state).Encode(rf.node().disk.Records))
	rf.persister.Save(state.Bytes(), rf.node().snapshot)
}

func (rf *Raft) setTimer(id uint64, delay time.Duration) {
	if rf.timer != nil {
		rf.timer.Stop()
	}
	rf.due = time.Now().Add(delay)
	rf.timer = time.AfterFunc(delay, func() {
		rf.step(func(n *node) {
			if !time.Now().Before(rf.due) {
				n.Timer(id)
			}
		})
	})
}

// ---- RPC ----

func (rf *Raft) RequestVote(args, reply *Packet)     { rf.receive(args, reply) }
func (rf *Raft) AppendEntries(args, reply *Packet)   { rf.receive(args, reply) }
func (rf *Raft) InstallSnapshot(args, reply *Packet) { rf.receive(args, reply) }

func (rf *Raft) receive(packet, reply *Packet) {
	rf.step(func(n *node) {
		rf.reply = reply
		n.Receive(raftsim.ID(packet.From+1), packet.Data)
		rf.reply = nil
	})
}

var methods = map[uint64]string{vote: "Raft.RequestVote", appendEntries: "Raft.AppendEntries", installSnapshot: "Raft.InstallSnapshot"}

func (rf *Raft) send(to raftsim.ID, data []byte, _ string, m interface{}) {
	packet := Packet{rf.me, int(m.(message).term), m.(message).ok, data}
	method, isRequest := methods[m.(message).kind]
	if !isRequest {
		*rf.reply = packet
		return
	}
	go func() {
		var reply Packet
		if rf.peers[to-1].Call(method, &packet, &reply) {
			rf.receive(&reply, nil)
		}
	}()
}
