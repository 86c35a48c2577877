package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// A server is a Raft node whose log store and transport can be slowed down.
type server struct {
	*raft.Raft
	id        raft.ServerID
	machine   machine
	store     store
	transport transport
}

type cluster []*server

// newCluster starts the servers a, b, c and so on, of which the first ones are voters. It returns
// them with the leader first, once all have applied the command "first".
func newCluster(voters, nonvoters int) cluster {
	var c cluster
	var members raft.Configuration
	for i := range voters + nonvoters {
		s := &server{id: raft.ServerID(rune('a' + i)), store: store{InmemStore: raft.NewInmemStore()}}
		_, s.transport.InmemTransport = raft.NewInmemTransport(raft.ServerAddress(s.id))
		member := raft.Server{ID: s.id, Address: s.transport.LocalAddr()}
		if i >= voters {
			member.Suffrage = raft.Nonvoter
		}
		c, members.Servers = append(c, s), append(members.Servers, member)
	}
	c.heal()
	for _, s := range c {
		config, snapshots := raft.DefaultConfig(), raft.NewInmemSnapshotStore()
		config.LocalID, config.LogOutput = s.id, io.Discard
		must(raft.BootstrapCluster(config, &s.store, &s.store, snapshots, &s.transport, members))
		var err error
		s.Raft, err = raft.NewRaft(config, &s.machine, &s.store, &s.store, snapshots, &s.transport)
		must(err)
	}
	i := slices.Index(c, c.write("first"))
	c[0], c[i] = c[i], c[0]
	c.awaitApplied("first")
	return c
}

// write commits a command, and returns the leader that has acknowledged it.
func (c cluster) write(command string) (leader *server) {
	await("a leader", func() bool {
		for _, leader = range c {
			if leader.State() == raft.Leader && leader.Apply([]byte(command), 0).Error() == nil {
				return true
			}
		}
		return false
	})
	return leader
}

func (c cluster) awaitApplied(command string) {
	for _, s := range c {
		await("the command "+command, func() bool { return s.machine.has(command) })
	}
}

func (c cluster) heal() {
	for _, from := range c {
		for _, to := range c {
			from.transport.Connect(to.transport.LocalAddr(), to.transport.InmemTransport)
		}
	}
}

// cut makes all calls from one group of servers to another fail.
func cut(sources, targets cluster) {
	for _, from := range sources {
		for _, to := range targets {
			from.transport.Disconnect(to.transport.LocalAddr())
		}
	}
}

func (c cluster) shutdown() {
	for _, s := range c {
		s.Shutdown()
	}
}

func (c cluster) String() string {
	var lines []string
	for _, s := range c {
		lines = append(lines, fmt.Sprintf("  %s has applied %v", s.id, s.machine.applied()))
	}
	return strings.Join(lines, "\n")
}

// A machine is the list of the applied commands, each as INDEX:COMMAND.
type machine struct {
	sync.Mutex
	commands []string
}

func (m *machine) applied() []string {
	m.Lock()
	defer m.Unlock()
	return slices.Clone(m.commands)
}

func (m *machine) has(command string) bool {
	return slices.ContainsFunc(m.applied(), func(c string) bool { return strings.HasSuffix(c, ":"+command) })
}

func (m *machine) Apply(entry *raft.Log) any {
	m.Lock()
	defer m.Unlock()
	m.commands = append(m.commands, fmt.Sprintf("%d:%s", entry.Index, entry.Data))
	return nil
}

func (m *machine) Restore(source io.ReadCloser) error {
	m.Lock()
	defer m.Unlock()
	return json.NewDecoder(source).Decode(&m.commands)
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return snapshot(m.applied()), nil }

type snapshot []string

func (s snapshot) Persist(sink raft.SnapshotSink) error { return json.NewEncoder(sink).Encode(s) }
func (s snapshot) Release()                             {}

// A store calls its hook, if it has one, before it writes entries.
type store struct {
	*raft.InmemStore
	beforeWrite atomic.Value // func([]*raft.Log)
	isMonotonic atomic.Bool
	failsOnce   atomic.Bool // The next write of entries fails.
}

func (s *store) IsMonotonic() bool { return s.isMonotonic.Load() }

func (s *store) StoreLogs(entries []*raft.Log) error {
	if hook, ok := s.beforeWrite.Load().(func([]*raft.Log)); ok {
		hook(entries)
	}
	if s.failsOnce.Swap(false) {
		return errors.New("no space left on device")
	}
	return s.InmemStore.StoreLogs(entries)
}

// A transport calls its hook, if it has one, after a peer has replied and before the library sees
// the reply.
type transport struct {
	*raft.InmemTransport
	beforeReply  atomic.Value // func(request any)
	lateSnapshot atomic.Pointer[chan func()]
}

func (t *transport) replied(request any, err error) error {
	if hook, ok := t.beforeReply.Load().(func(any)); ok && err == nil {
		hook(request)
	}
	return err
}

func (t *transport) AppendEntries(id raft.ServerID, to raft.ServerAddress,
	request *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	return t.replied(request, t.InmemTransport.AppendEntries(id, to, request, reply))
}

func (t *transport) TimeoutNow(id raft.ServerID, to raft.ServerAddress,
	request *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	return t.replied(request, t.InmemTransport.TimeoutNow(id, to, request, reply))
}

func await(what string, condition func() bool) {
	for deadline := time.Now().Add(time.Minute); !condition(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			panic("timed out waiting for " + what)
		}
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
