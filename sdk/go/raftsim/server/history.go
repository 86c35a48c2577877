package server

import (
	"encoding/hex"
	"fmt"
	"sort"

	"raftsim/goroutines"
)

const commandMin = 24 // See raftsim.Command.

// history holds the values that the reads of one incarnation have returned. Each is applied when it first
// appears, and raftsim compares it with those of the other nodes and incarnations.
type history struct {
	host    *goroutines.Host
	records []Record // By position.
}

func (h *history) last() uint64 {
	if len(h.records) == 0 {
		return 0
	}
	return h.records[len(h.records)-1].Position
}

// find returns the index of the first record from that position on.
func (h *history) find(position uint64) int {
	return sort.Search(len(h.records), func(i int) bool { return h.records[i].Position >= position })
}

// merge takes the result of a read from a position on, and returns its last position from there, or 0.
func (h *history) merge(result []Record, from uint64) (last uint64) {
	result = append([]Record(nil), result...)
	sort.SliceStable(result, func(i, j int) bool { return result[i].Position < result[j].Position })
	next := h.find(from)
	for i, r := range result {
		switch {
		case r.Position == 0:
			h.fail("the driver returns the position 0", "positions start at 1")
		case r.Position < from:
			continue
		case r.Position == last:
			h.fail("two values have one position", "position %d has both %s and %s", last, result[i-1].Value, r.Value)
		case next >= len(h.records):
			h.add(r)
		case r != h.records[next]:
			h.failOnChange(h.records[next], r)
		}
		next, last = next+1, r.Position
	}
	return last
}

func (h *history) add(r Record) {
	if command, err := hex.DecodeString(r.Value); err != nil || len(command) < commandMin {
		h.fail("a value is corrupt", "no client has written %.80q, which a read has returned at position %d", r.Value, r.Position)
	} else {
		h.records = append(h.records, r)
		h.host.Apply(r.Position, command)
	}
}

func (h *history) failOnChange(old, now Record) {
	const kind = "the stored values have changed"
	switch {
	case now.Position > old.Position:
		h.fail(kind, "position %d had %s, and now has no value", old.Position, old.Value)
	case now.Position < old.Position:
		h.fail(kind, "position %d had no value, and now has %s", now.Position, now.Value)
	default:
		h.fail(kind, "position %d had %s, and now has %s", now.Position, old.Value, now.Value)
	}
}

// kindPrefix tells raftsim that this package has stopped the node, which has not panicked.
const kindPrefix = "server: "

// fail reports a contradiction between the reads of one incarnation, which no call of the host can express.
// sim/check/properties/contract/failure_report.c gives each kind its rule.
func (h *history) fail(kind, format string, args ...any) {
	h.host.Panic(kindPrefix+kind, fmt.Sprintf(format, args...))
}
