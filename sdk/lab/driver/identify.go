package driver

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"raftsimlab/profile"
)

// identifier finds the fields that hold a peer's state. A wrong field would cause false positives, so
// a field must have a plausible name, and have held the right value at every observation of the trial
// run. This file makes the observations, and choose.go compares the names.
type identifier struct {
	fields  []field
	numbers map[string][]*numberCandidate // For commit, base and base-term.
	votes   []*voteCandidate
	logs    []*logCandidate // Those that remain.
}

// truth is what a peer's state must be, judging by the calls and messages of its interface.
type truth struct {
	commit, base, last int
	entries            map[int]entry // The solution's own no-ops are missing.
}

type entry struct {
	term    int
	command uint64
}

type numberCandidate struct {
	field
	offset int    // What the field adds to the value.
	flaw   string // The first wrong observation, if there was one.
}

type voteCandidate struct {
	field
	self     map[int]bool // The peers that have held their own number while sending a request.
	hasOther bool         // A peer has held the number of another.
	none     map[int]bool // The values that are not the number of a peer.
}

type logCandidate struct {
	field
	end        field // That of layout.End.
	layout     profile.LogLayout
	hasMatched bool
	isTooLong  bool // It has had further entries after the right ones.
}

func newIdentifier(root reflect.Type) *identifier {
	id := &identifier{fields: listFields(root), numbers: map[string][]*numberCandidate{}}
	for _, f := range id.fields {
		if f.typ.Kind() == reflect.Slice {
			for _, layout := range layouts(pointee(f.typ.Elem())) {
				id.addLog(f, layout)
			}
			continue
		}
		id.votes = append(id.votes, &voteCandidate{field: f, self: map[int]bool{}, none: map[int]bool{}})
		for _, name := range []string{"commit", "base", "base-term"} {
			id.numbers[name] = append(id.numbers[name], &numberCandidate{field: f})
		}
		id.numbers["base"] = append(id.numbers["base"], &numberCandidate{field: f, offset: 1})
	}
	return id
}

// addLog adds the whole slice, and each way in which a field could say where the log ends in it.
func (id *identifier) addLog(slice field, layout profile.LogLayout) {
	id.logs = append(id.logs, &logCandidate{field: slice, layout: layout})
	for _, end := range id.fields {
		if end.typ.Kind() == reflect.Slice || len(bestNamed("end", []string{end.path})) == 0 {
			continue
		}
		for _, isPosition := range []bool{false, true} {
			for offset := range 2 {
				layout.End, layout.EndIsPosition, layout.EndOffset = end.path, isPosition, offset
				id.logs = append(id.logs, &logCandidate{field: slice, end: end, layout: layout})
			}
		}
	}
}

// layouts returns every way in which a slice of this struct could be a log.
func layouts(entry reflect.Type) (all []profile.LogLayout) {
	for term := range entry.NumField() {
		_, isInteger := integer(reflect.Zero(entry.Field(term).Type))
		if !isInteger || !strings.Contains(strings.ToLower(entry.Field(term).Name), "term") {
			continue
		}
		for command := range entry.NumField() {
			if entry.Field(command).Type.Kind() != reflect.Interface {
				continue
			}
			for _, placeholders := range [][2]int{{0, 0}, {0, 1}, {1, 0}, {1, 1}} {
				all = append(all, profile.LogLayout{Term: term, Command: command, Placeholders: placeholders})
			}
		}
	}
	return all
}

// ---- observations ----

// observeVote is called when the peer sends a request, and when it has handled one.
func (id *identifier) observeVote(root reflect.Value, me int, isSending bool) {
	for _, c := range id.votes {
		switch vote := c.number(root); {
		case vote < 0 || vote >= trialPeers:
			c.none[vote] = true
		case vote != me:
			c.hasOther = true
		case isSending:
			c.self[me] = true
		}
	}
}

// flaw says why the field is not the vote, or is empty. `leaders` are the peers that have led.
func (c *voteCandidate) flaw(leaders map[int]bool) string {
	for leader := range leaders {
		if !c.self[leader] {
			return "did not hold a candidate's own number"
		}
	}
	switch {
	case len(leaders) < 2:
		return "was seen with only one leader"
	case !c.hasOther:
		return "never held the number of another peer"
	case len(c.none) > 1 || c.none[trialPeers]: // A field that counts peers from 1 reaches their number.
		return "held other values than the numbers of the peers, from 0, and one value for none"
	}
	return ""
}

// observe is called when the peer is at rest.
func (id *identifier) observe(root reflect.Value, t truth) {
	compare := func(name string, value int) {
		for _, c := range id.numbers[name] {
			if held := c.number(root); c.flaw == "" && max(held-c.offset, 0) != value {
				c.flaw = fmt.Sprintf("held %d instead of %d", held, value)
			}
		}
	}
	compare("commit", t.commit)
	compare("base", t.base)
	if t.base > 0 {
		compare("base-term", t.entries[t.base].term)
	}
	id.logs = slices.DeleteFunc(id.logs, func(c *logCandidate) bool { return !c.observe(root, t) })
}

// observe returns false if the candidate is not the log.
func (c *logCandidate) observe(root reflect.Value, t truth) bool {
	log := logView{c.layout, c.value(root), t.base, c.end.number(root)}
	if log.last() < t.last || !log.slice.IsValid() || log.slice.Len() < log.placeholders() {
		return false
	}
	for index := t.base + 1; index <= t.last; index++ {
		term, command := log.entry(index)
		if want, ok := t.entries[index]; command != want.command || ok && term != want.term {
			return false
		}
	}
	if log.last() > t.last {
		c.isTooLong = true
		return c.hasMatched && c.layout.End == ""
	}
	c.hasMatched = true
	return true
}
