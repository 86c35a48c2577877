package main

import (
	"encoding/binary"
	"fmt"
)

const (
	vote = iota
	voteReply
	appendEntries
	appendReply
	installSnapshot
)

// message is a packet, or a record on the disk.
type message struct {
	kind, term uint64
	vote       uint64 // Only in a record.
	// In a vote: the candidate's last entry. In an append: the entry before the new ones. In a
	// snapshot: its last entry. In a reply: the last entry that is known to match.
	index, indexTerm uint64
	commit           uint64
	ok               bool
	entries          []entry
	snapshot         []byte
}

// String returns the label for traces. Scenarios select packets by its first word.
func (m message) String() string {
	switch m.kind {
	case vote:
		return fmt.Sprintf("vote last %d/%d term %d", m.indexTerm, m.index, m.term)
	case voteReply:
		return fmt.Sprintf("vote-reply granted %t term %d", m.ok, m.term)
	case appendEntries:
		return fmt.Sprintf("append %d prev %d/%d commit %d term %d", len(m.entries), m.indexTerm, m.index, m.commit, m.term)
	case appendReply:
		return fmt.Sprintf("append-reply accepted %t match %d term %d", m.ok, m.index, m.term)
	default:
		return fmt.Sprintf("snapshot %d/%d term %d", m.indexTerm, m.index, m.term)
	}
}

func (m message) encode() []byte {
	data := make([]byte, 1, 128)
	if m.ok {
		data[0] = 1
	}
	for _, number := range []uint64{m.kind, m.term, m.vote, m.index, m.indexTerm, m.commit, uint64(len(m.entries))} {
		data = binary.AppendUvarint(data, number)
	}
	for _, e := range m.entries {
		data = binary.AppendUvarint(data, e.term)
		data = append(binary.AppendUvarint(data, uint64(len(e.command))), e.command...)
	}
	return append(data, m.snapshot...)
}

func decode(data []byte) message {
	m := message{ok: data[0] == 1}
	data = data[1:]
	next := func() uint64 {
		number, size := binary.Uvarint(data)
		data = data[size:]
		return number
	}
	m.kind, m.term, m.vote, m.index, m.indexTerm, m.commit = next(), next(), next(), next(), next(), next()
	for count := next(); count > 0; count-- {
		term, size := next(), next()
		m.entries, data = append(m.entries, entry{term, data[:size]}), data[size:]
	}
	m.snapshot = data
	return m
}
