//go:build !values

// Since 3.7, messages and their fields are pointers.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"raftsim"
)

type (
	message    = *pb.Message
	entry      = *pb.Entry
	snapshot   = *pb.Snapshot
	hardState  = *pb.HardState
	confState  = *pb.ConfState
	confChange = *pb.ConfChangeV2
)

// val reads a field, and ref makes one.
func val[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

func ref[T any](value T) *T { return &value }

// own converts a pointer to the form in which the library passes a message, and pointer converts it back.
func own[T any](m *T) *T     { return m }
func pointer[T any](m *T) *T { return m }

func singleChange(kind pb.ConfChangeType, id uint64) *pb.ConfChangeSingle {
	return &pb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

// changeV1 converts a single change to the older message.
func changeV1(c confChange) pb.ConfChangeI {
	return &pb.ConfChange{Type: c.Changes[0].Type, NodeId: c.Changes[0].NodeId, Context: c.Context}
}

func encode(m proto.Message) []byte { return raftsim.Get(proto.Marshal(m)) }

func decode[T any](data []byte) *T {
	m := new(T)
	raftsim.Must(proto.Unmarshal(data, any(m).(proto.Message)))
	return m
}

// decodeMessage allocates the fields of a message or an entry together, where proto.Unmarshal allocates each
// one. It leaves a message with a snapshot or an unknown field to that function. The result refers to the data.
func decodeMessage(data []byte) *pb.Message {
	m := new(struct {
		pb.Message
		numbers [7]uint64
		kind    pb.MessageType
		reject  bool
	})
	numbers := [...]**uint64{2: &m.To, 3: &m.From, 4: &m.Term, 5: &m.LogTerm, 6: &m.Index, 8: &m.Commit, 11: &m.RejectHint}
	for r, used := (fieldReader{rest: data}), 0; r.next(); {
		switch {
		case r.field == 1:
			m.kind, m.Type = pb.MessageType(r.number), &m.kind
		case r.field == 7:
			m.Entries = append(m.Entries, decodeEntry(r.bytes))
		case r.field == 10:
			m.reject, m.Reject = r.number != 0, &m.reject
		case r.field == 12:
			m.Context = r.bytes
		case r.field < len(numbers) && numbers[r.field] != nil:
			m.numbers[used], *numbers[r.field] = r.number, &m.numbers[used]
			used++
		default:
			return decode[pb.Message](data)
		}
	}
	return &m.Message
}

func decodeEntry(data []byte) *pb.Entry {
	e := new(struct {
		pb.Entry
		term, index uint64
		kind        pb.EntryType
	})
	for r := (fieldReader{rest: data}); r.next(); {
		switch r.field {
		case 1:
			e.kind, e.Type = pb.EntryType(r.number), &e.kind
		case 2:
			e.term, e.Term = r.number, &e.term
		case 3:
			e.index, e.Index = r.number, &e.index
		case 4:
			e.Data = r.bytes
		default:
			return decode[pb.Entry](data)
		}
	}
	return &e.Entry
}

// fieldReader reads what encode has written.
type fieldReader struct {
	rest, bytes []byte
	field       int
	number      uint64
}

func (r *fieldReader) next() bool {
	if len(r.rest) == 0 {
		return false
	}
	field, kind, start := protowire.ConsumeTag(r.rest)
	var size int
	if kind == protowire.BytesType {
		r.bytes, size = protowire.ConsumeBytes(r.rest[start:])
		r.bytes = r.bytes[:len(r.bytes):len(r.bytes)]
	} else {
		r.number, size = protowire.ConsumeVarint(r.rest[start:])
	}
	r.field, r.rest = int(field), r.rest[start+size:]
	return true
}
