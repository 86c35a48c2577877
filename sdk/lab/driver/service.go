package driver

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"

	"raftsim"
	"raftsim/goroutines"
	"raftsimlab/profile"
)

// commandSize leaves room only for the header of a command. Without sessions that is just its id, which
// the solution gets as an int.
const commandSize = 24

// service uses a peer as the course's key-value server does. One goroutine calls Start, and another
// reads applyCh and calls Snapshot.
type service struct {
	*peer
	host          *goroutines.Host
	rules         profile.Rules
	persisterPath string

	requests []uint64      // They wait for Start, which must get them in order.
	proposed chan struct{} // There are new requests.
	// The index that Start has returned for each command that awaits its reply; 0 until it returns.
	pending map[uint64]int

	compact           chan struct{}
	applied, snapshot int
	isSnapshotDue     bool // After the next command.
}

func newService(host *goroutines.Host, p *profile.Profile) *service {
	return &service{host: host, rules: p.Rules, persisterPath: p.Persister,
		proposed: make(chan struct{}, 1), pending: map[uint64]int{}, compact: make(chan struct{}, 1)}
}

// start gets the snapshot that the persister had before Make.
func (s *service) start(snapshot []byte) {
	if s.rules.IsBeforeSnapshots {
		go s.startCommands() // The reader of applyCh is already running.
		return
	}
	if index, state, ok := decodeSnapshot(s.rules, snapshot); ok {
		s.restore(index, state)
	} else if len(snapshot) > 0 && !s.rules.AllowsWrappedSnapshots {
		s.rejectSnapshot("service.start", "the persister holds")
		return
	}
	go s.startCommands()
	go s.readApplyCh()
}

func signal(channel chan struct{}) {
	select {
	case channel <- struct{}{}:
	default:
	}
}

// ---- commands ----

// Propose queues a command.
func (s *service) Propose(request uint64, _ raftsim.Command) {
	s.requests = append(s.requests, request)
	signal(s.proposed)
}

func (s *service) startCommands() {
	for range s.proposed {
		for len(s.requests) > 0 {
			request := s.requests[0]
			s.requests, s.pending[request] = s.requests[1:], 0
			index, _, isLeader := s.Start(int(request))
			if _, isPending := s.pending[request]; isPending && isLeader {
				s.pending[request] = index
			} else if isPending {
				delete(s.pending, request)
				s.host.Refuse(request, 0)
			}
		}
	}
}

func (s *service) readApplyCh() {
	cases := []reflect.SelectCase{{Dir: reflect.SelectRecv, Chan: s.applyCh}, {Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.compact)}}
	for {
		chosen, value, ok := reflect.Select(cases)
		if !ok {
			return
		}
		if chosen == 1 {
			s.takeSnapshot()
			s.isSnapshotDue = true
			continue
		}
		switch m := readApplyMsg(value, s.rules); {
		case !s.takes(m, s.rules, s.applied):
			if m.isSnapshot {
				s.host.Logf("CondInstallSnapshot refuses the snapshot of index %d", m.index)
			}
		case m.isCommand:
			s.apply(m)
		default:
			s.install(m)
		}
	}
}

// discardApplyCh stands in for the service in a probe, where Make, or the goroutine that answers GetState,
// may first deliver what it has recovered.
func (s *service) discardApplyCh() {
	for ok := true; ok; {
		_, ok = s.applyCh.Recv()
	}
}

func (s *service) apply(m applyMsg) {
	s.applied = m.index
	if m.command == 0 {
		return
	}
	if m.index < 1 {
		panic(fmt.Sprintf("applyCh delivered a command at index %d, but indexes start at 1", m.index))
	}
	command := make([]byte, commandSize)
	binary.LittleEndian.PutUint64(command, m.command)
	s.host.Apply(uint64(m.index), command)
	if index, ok := s.pending[m.command]; ok {
		if index != 0 && index != m.index {
			panic(fmt.Sprintf("Start returned index %d for a command that applyCh delivered at index %d", index, m.index))
		}
		delete(s.pending, m.command)
		s.host.Reply(m.command, raftsim.OK)
	}
	if s.isSnapshotDue {
		s.isSnapshotDue = false
		s.takeSnapshot()
	}
}

// ---- snapshots ----

// Compact takes a snapshot now, and another after the next command. The second call of Snapshot may come
// while the peer is about to deliver further commands, as it does in the course's tests.
func (s *service) Compact() { signal(s.compact) }

func (s *service) takeSnapshot() {
	if s.applied > s.snapshot {
		s.snapshot = s.applied
		s.host.Logf("the service calls Snapshot(%d)", s.applied)
		s.callSnapshot(s.applied, encodeSnapshot(s.rules, s.applied, s.host.Snapshot()))
	}
}

func (s *service) install(m applyMsg) {
	index, state, ok := decodeSnapshot(s.rules, m.snapshot)
	if !ok {
		s.rejectSnapshot("service.install", "applyCh delivered")
		return
	}
	if index != m.index {
		panic(fmt.Sprintf("applyCh delivered the snapshot of index %d with SnapshotIndex %d", index, m.index))
	}
	s.host.Logf("applyCh delivers the snapshot of index %d after index %d", index, s.applied)
	s.restore(index, state)
}

// rejectSnapshot names the replaced persister, because a common edit makes its Save keep the old snapshot.
// The kind has the form of a Go panic's, and omits the path, so that it is the same on every machine.
func (s *service) rejectSnapshot(function, source string) {
	message := source + " a snapshot that the service did not create"
	s.host.Panic(function+": "+message, message+"\nraftsim replaces "+s.persisterPath+
		" and ignores edits to it; saving a nil snapshot deletes the old one")
}

func (s *service) restore(index int, state []byte) {
	s.applied, s.snapshot = index, index
	s.host.Restore(uint64(index), state)
}

// If a solution may wrap a snapshot, these marks enclose it, so that the service finds it again.
const snapshotStart, snapshotEnd = "<snapshot>", "</snapshot>"

// A snapshot starts with its index, because the persister does not return that.
func encodeSnapshot(rules profile.Rules, index int, state []byte) []byte {
	snapshot := append(binary.LittleEndian.AppendUint64(nil, uint64(index)), state...)
	if rules.AllowsWrappedSnapshots {
		return slices.Concat([]byte(snapshotStart), snapshot, []byte(snapshotEnd))
	}
	return snapshot
}

func decodeSnapshot(rules profile.Rules, snapshot []byte) (index int, state []byte, ok bool) {
	const indexSize = 8
	if rules.AllowsWrappedSnapshots {
		_, rest, _ := bytes.Cut(snapshot, []byte(snapshotStart))
		if snapshot, _, ok = bytes.Cut(rest, []byte(snapshotEnd)); !ok {
			return 0, nil, false
		}
	}
	if len(snapshot) < indexSize {
		return 0, nil, false
	}
	return int(binary.LittleEndian.Uint64(snapshot)), snapshot[indexSize:], true
}
