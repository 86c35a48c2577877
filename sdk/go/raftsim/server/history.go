package server

import (
	"encoding/hex"
	"fmt"
	"sort"

	"raftsim/goroutines"
)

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

// merge takes the result of a read from a position on, and returns its last position from there, or 0.
func (h *history) merge(result []Record, from uint64) (last uint64) {
	result = append([]Record(nil), result...)
	sort.SliceStable(result, func(i, j int) bool { return result[i].Position < result[j].Position })
	next := sort.Search(len(h.records), func(i int) bool { return h.records[i].Position >= from })
	for _, r := range result {
		switch {
		case r.Position == 0:
			h.fail("the driver returns the position 0", "positions start at 1")
		case r.Position < from:
			continue
		case r.Position == last:
			h.fail("two values have one position", "a read has returned position %d twice", last)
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
	const commandMin = 24 // See raftsim.Command.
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
		h.fail(kind, "a read skips position %d, which an earlier read at this node has returned", old.Position)
	case now.Position < old.Position:
		h.fail(kind, "a read returns position %d, which an earlier read at this node has skipped", now.Position)
	default:
		h.fail(kind, "two reads at this node have returned different values at position %d", now.Position)
	}
}

// kindPrefix tells raftsim that this package has stopped the node, which has not panicked.
const kindPrefix = "server: "

// fail reports a contradiction between the reads of one incarnation, which no call of the host can express.
func (h *history) fail(kind, format string, args ...any) {
	h.host.Panic(kindPrefix+kind, fmt.Sprintf(format, args...))
}
