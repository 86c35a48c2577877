package raftsim

import (
	"fmt"
	"log"
	"math/rand"
	"strings"
	"time"
)

// Host is the environment of one node: its clock, network, timers, state machine, clients and files.
// Calls take effect in their order. No call keeps a slice that it is given.
type Host struct {
	c          bridge
	rand       *rand.Rand
	isTracing  bool
	mayCorrupt bool
	options    []uint64          // In the order of their declaration.
	sync       func(*File) error // It replaces File.Sync, if it is not nil.
}

func newHost(c bridge, config Config, mayCorrupt bool, options []uint64) *Host {
	source := splitMix(config.Seed)
	return &Host{c: c, rand: rand.New(&source), isTracing: config.IsTracing, mayCorrupt: mayCorrupt, options: options}
}

// Option returns the value that an option of the [Declaration] has in this run. Any other name panics.
func (h *Host) Option(name string) uint64 {
	position, isDeclared := optionPositions[name]
	if !isDeclared {
		panic("the option " + name + " is not declared")
	}
	return h.options[position]
}

// Now returns the node's monotonic clock at the start of the event.
func (h *Host) Now() time.Duration { return h.c.now() }

// Wall returns the node's wall clock, which differs between nodes and jumps both ways.
func (h *Host) Wall() time.Time { return h.c.wall() }

// Schedule is how a node with [Tasks] runs them during one event.
type Schedule struct {
	Seed       uint32        // Selects among runnable tasks. 0 means first in, first out.
	StallPoint int           // The nth preemption point of the event, from 1, or 0 for none.
	Stall      time.Duration // The task that reaches that point first sleeps for this long.
}

// Schedule returns raftsim's choices for this event.
func (h *Host) Schedule() Schedule { return h.c.schedule() }

// Rand returns the node's random source.
func (h *Host) Rand() *rand.Rand { return h.rand }

// splitMix is the generator SplitMix64. That of math/rand computes 607 words when it is seeded,
// which is too slow for the many starts in a run.
type splitMix uint64

func (s *splitMix) Seed(seed int64) { *s = splitMix(seed) }
func (s *splitMix) Int63() int64    { return int64(s.Uint64() >> 1) }

func (s *splitMix) Uint64() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// ---- packets and timers ----

// PromiseType is the kind of a [Promise].
type PromiseType int

// The kinds of promises.
const (
	NoPromise PromiseType = iota
	PromiseVote
	PromiseAppend
	PromisePreVote
)

// Promise is what the receiver of a packet will rely on (level 3). A vote request promises a vote
// for its sender. A pre-vote has the term of its candidate, not the next one.
type Promise struct {
	Type             PromiseType
	Term             uint64
	Candidate        ID     // Of a vote or a pre-vote.
	Index, IndexTerm uint64 // The entry that an append acknowledges.
}

// Send sends a packet. The label describes it in traces, and starts with its type as one word, by
// which scenarios select it. It is formatted as by [fmt.Sprintf], but only for a trace.
func (h *Host) Send(to ID, packet []byte, label string, args ...any) {
	h.SendPromise(to, packet, Promise{}, label, args...)
}

// SendPromise is like [Host.Send], and also reports the packet's promise, if it has one.
func (h *Host) SendPromise(to ID, packet []byte, promise Promise, label string, args ...any) {
	text := ""
	if h.isTracing {
		text = fmt.Sprintf(label, args...)
	}
	h.c.send(to, packet, text, promise)
}

// SetTimer starts or restarts a timer, which fires once. The node chooses the ids of its timers.
func (h *Host) SetTimer(timer uint64, delay time.Duration) { h.c.setTimer(timer, delay) }

// CancelTimer stops a timer, if it is running.
func (h *Host) CancelTimer(timer uint64) { h.c.cancelTimer(timer) }

// ---- the state machine ----

// Verdict is what becomes of a committed command. All nodes must execute the same entries.
type Verdict int

// The verdicts.
const (
	Executed  Verdict = iota // The state machine executes it.
	Duplicate                // An earlier entry has executed it (D 6.3).
	Expired                  // The entry is void: its session has expired, or the node discards it for another reason.
)

// Apply gives a committed command to the state machine, which the host owns and which is empty after
// a start. Apply commands in log order, and skip other entries.
func (h *Host) Apply(index uint64, command Command) { h.c.apply(index, command, Executed) }

// ApplyVerdict replaces [Host.Apply] in a node that does not execute every committed command. That
// needs no [Sessions].
func (h *Host) ApplyVerdict(index uint64, command Command, verdict Verdict) {
	h.c.apply(index, command, verdict)
}

// Snapshot returns a copy of the present state of the state machine.
func (h *Host) Snapshot() []byte { return h.c.snapshot() }

// Restore replaces the state machine by a snapshot, from any node, of the log up to the index.
func (h *Host) Restore(index uint64, snapshot []byte) { h.c.restore(index, snapshot) }

// ---- clients ----

// Outcome is the result of a request.
type Outcome int

// The outcomes.
const (
	OK        Outcome = iota // A command was applied; a read sees all that this node has applied.
	Refused                  // The request has not taken effect, and never will.
	Unknown                  // It may still take effect. Never replying means the same.
	ByLease                  // OK, for a read that relied on the leader's lease (D 6.4.1).
	NoSession                // The command's session has expired.
)

// Reply ends a request, in the event that made it or in a later one.
func (h *Host) Reply(request uint64, outcome Outcome) { h.c.reply(request, outcome, 0) }

// Refuse ends a request with [Refused], and names the leader to ask, or 0.
func (h *Host) Refuse(request uint64, leader ID) { h.c.reply(request, Refused, leader) }

// ReplyRead serves a read with [OK] or [ByLease], and gives its read index for [ReadIndexes].
func (h *Host) ReplyRead(request uint64, outcome Outcome, index uint64) {
	h.c.reply(request, outcome, index)
}

// ReplySession ends a request of OpenSession with [OK] and the new session, which is not 0.
func (h *Host) ReplySession(request, session uint64) { h.c.reply(request, OK, session) }

// ---- the process ----

// Logf adds a line to traces and reports.
func (h *Host) Logf(format string, args ...any) {
	if h.isTracing {
		h.c.log(fmt.Sprintf(format, args...))
	}
}

// Logger returns a logger for a library that needs one. It writes to [Host.Logf].
func (h *Host) Logger() *log.Logger { return log.New(logWriter{h}, "", 0) }

type logWriter struct{ host *Host }

func (w logWriter) Write(line []byte) (int, error) {
	if w.host.isTracing {
		w.host.c.log(strings.TrimSuffix(string(line), "\n"))
	}
	return len(line), nil
}

// Panic reports a failure, after which the host ignores the node's calls. The kind identifies it
// without line numbers. The text has the message and, from its second line, a backtrace.
func (h *Host) Panic(kind, text string) { h.c.panic(kind, text) }

// Exit stops the node after this event. It is restarted later.
func (h *Host) Exit() { h.c.exit() }
