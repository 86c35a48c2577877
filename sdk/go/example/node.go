// This file connects the Raft in raft.go, which knows nothing of raftsim, to the simulator.
package main

import (
	"encoding/json"
	"fmt"

	"raftsim"
	"raftsim/goroutines"
)

func init() {
	goroutines.Register(raftsim.Declaration{Level: 1}, goroutines.Options{}, start)
}

func main() {} // A shared library needs a main function, but never calls it.

type node struct {
	host   *goroutines.Host
	config raftsim.Config
	disk   *raftsim.RecordLog
	raft   *Raft
}

func start(host *goroutines.Host, config raftsim.Config) *node {
	disk, records, err := raftsim.OpenRecordLog(host.Host, "log")
	must(err)
	n := &node{host: host, config: config, disk: disk}
	n.raft = NewRaft(config.ID, config.Voters.IDs(), config.ElectionMin, config.Heartbeat, n)
	for _, record := range records {
		n.raft.Load(decode(record))
	}
	go n.raft.Run()
	return n
}

// ---- raftsim calls the library, each time in a new goroutine ----

func (n *node) Serve(from raftsim.ID, request []byte) (goroutines.Message, bool) {
	return n.message(n.raft.Handle(from, decode(request))), true
}

func (n *node) Propose(request uint64, command raftsim.Command) {
	if applied, isLeader := n.raft.Propose(command); !isLeader {
		n.host.Refuse(request, 0)
	} else if <-applied {
		n.host.Reply(request, raftsim.OK)
	}
}

func (n *node) Status() raftsim.Status {
	s := n.raft.State() // This takes the mutex of the library, so a change that is half done defers the status.
	roles := [...]raftsim.Role{raftsim.Follower, raftsim.Candidate, raftsim.Leader}
	return raftsim.Status{Role: roles[s.Role], Term: s.Term, Vote: s.Vote, Leader: s.Leader}
}

// ---- the library calls raftsim, and blocks ----

func (n *node) Call(to uint64, request Message) (Message, error) {
	reply, err := n.host.Call(to, n.message(request), n.config.ElectionMin/2)
	if err != nil {
		return Message{}, err
	}
	return decode(reply), nil
}

func (n *node) Save(record Message) {
	must(n.disk.Append(encode(record)))
	must(n.disk.Sync())
}

func (n *node) Apply(index uint64, command []byte) { n.host.Apply(index, command) }

func (n *node) message(m Message) goroutines.Message {
	message := goroutines.Message{Body: encode(m)}
	if n.config.IsTracing {
		message.Label = fmt.Sprintf("%s term %d index %d entries %d ok %t", m.Type, m.Term, m.Index, len(m.Entries), m.OK)
	}
	return message
}

func encode(m Message) []byte {
	data, err := json.Marshal(m)
	must(err)
	return data
}

func decode(data []byte) (m Message) {
	must(json.Unmarshal(data, &m))
	return m
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
