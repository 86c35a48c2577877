// Package raftsim stands in for the Go SDK, so that the sample Raft of the SDK's template runs inside
// wrapper.go. It has only what that sample uses.
package raftsim

import (
	"encoding/binary"
	"math/bits"
	"math/rand"
	"time"
)

const NodeMax = 63

type ID = uint64

type Set uint64

func SetOf(id ID) Set        { return 1 << id }
func (s Set) Has(id ID) bool { return s>>id&1 != 0 }
func (s Set) Len() int       { return bits.OnesCount64(uint64(s)) }

func (s Set) IDs() (ids []ID) {
	for ; s != 0; s &= s - 1 {
		ids = append(ids, ID(bits.TrailingZeros64(uint64(s))))
	}
	return ids
}

type Command []byte

func (c Command) ID() uint64 { return binary.LittleEndian.Uint64(c) }

type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

const OK = 0

type Config struct {
	ID                                  ID
	Voters                              Set
	ElectionMin, ElectionMax, Heartbeat time.Duration
	BatchMax                            int
}

type Status struct {
	Role                               Role
	Vote, Leader                       ID
	Term, Commit, Base, BaseTerm, Last uint64
}

type Entry struct{ Term, Command uint64 }

// Host passes the calls of the sample to the wrapper.
type Host struct {
	Send     func(to ID, packet []byte, format string, message interface{})
	SetTimer func(id uint64, delay time.Duration)
	Apply    func(index uint64, command Command)
	Snapshot func() []byte
	Restore  func(index uint64, snapshot []byte)
	Log      RecordLog
}

func (*Host) Reply(uint64, int) {}
func (*Host) Refuse(uint64, ID) {}
func (*Host) Rand() Rand        { return Rand{} }

type Rand struct{}

func (Rand) Int63n(n int64) int64 { return rand.Int63n(n) }

// RecordLog keeps its records in memory, and calls Persist for a sync.
type RecordLog struct {
	Records [][]byte
	Persist func()
}

func OpenRecordLog(h *Host, _ string) (*RecordLog, [][]byte, error) {
	return &h.Log, h.Log.Records, nil
}

func (l *RecordLog) Append(record []byte) error {
	l.Records = append(l.Records, record)
	return nil
}

func (l *RecordLog) Sync() error {
	l.Persist()
	return nil
}

func (l *RecordLog) Rewrite(records ...[]byte) error {
	l.Records = records
	return l.Sync()
}
