package driver

import (
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"raftsimlab/profile"
)

type plainEntry struct {
	Term    int
	Command any
}

type indexedEntry struct {
	Index, Term uint64
	Data        any
}

// A peer has the entries 1 to 4, of the terms 5, 6, 7 and 7. It has committed 3, and is observed before
// and after a snapshot of 2. These functions build its struct in the layouts that solutions use.
var history = map[int]entry{1: {5, 11}, 2: {6, 12}, 3: {7, 13}, 4: {7, 14}}

func entriesAfter(base int) (log []plainEntry) {
	for index := base + 1; index <= len(history); index++ {
		log = append(log, plainEntry{history[index].term, int(history[index].command)})
	}
	return log
}

type flat struct {
	sync.Mutex
	votedFor, votes                     int
	log                                 []plainEntry
	commitIndex, lastApplied            int
	lastIncludedIndex, lastIncludedTerm int
}

func newFlat(vote, base int) *flat {
	return &flat{votedFor: vote, votes: vote, log: entriesAfter(base), commitIndex: 3, lastApplied: 3,
		lastIncludedIndex: base, lastIncludedTerm: history[base].term}
}

type nested struct {
	voteFor *int
	log     *struct {
		entries   []*indexedEntry
		committed atomic.Int64
		owner     *nested
	}
}

func newNested(vote, base int) any {
	n := &nested{}
	reflect.ValueOf(&n.log).Elem().Set(reflect.New(reflect.TypeOf(n.log).Elem()))
	if vote >= 0 {
		n.voteFor = &vote
	}
	for index := base; index <= len(history); index++ {
		n.log.entries = append(n.log.entries, &indexedEntry{uint64(index), uint64(history[index].term), int(history[index].command)})
	}
	n.log.committed.Store(3)
	return n
}

func edited(edit func(f *flat)) func(vote, base int) any {
	return func(vote, base int) any {
		f := newFlat(vote, base)
		edit(f)
		return f
	}
}

func identified(build func(vote, base int) any, chosen map[string]string, leaderRPCs ...string) (p profile.Profile) {
	p.LeaderRPCs = leaderRPCs
	id := newIdentifier(reflect.TypeOf(build(0, 0)))
	for me := range trialPeers {
		id.observeVote(reflect.ValueOf(build(me, 0)), me, true)
		id.observeVote(reflect.ValueOf(build(1, 0)), me, false)
		id.observeVote(reflect.ValueOf(build(-1, 0)), me, false)
	}
	for _, base := range []int{0, 2} {
		id.observe(reflect.ValueOf(build(0, base)), truth{3, base, len(history), history})
	}
	if p.Error = id.check(chosen); p.Error == "" {
		id.identify(&p, profile.FieldNames, chosen, map[int]bool{0: true, 2: true})
	}
	return p
}

func TestLayoutsAreIdentified(t *testing.T) {
	const usual = "votedFor log commitIndex lastIncludedIndex lastIncludedTerm"
	withPlaceholder := func(f *flat) { f.log = append([]plainEntry{{}}, f.log...) }
	for name, c := range map[string]struct {
		build        func(vote, base int) any
		fields       string
		placeholders [2]int
	}{
		"no placeholder": {edited(func(*flat) {}), usual, [2]int{0, 0}},
		"placeholder":    {edited(withPlaceholder), usual, [2]int{1, 1}},
		"placeholder until a snapshot": {edited(func(f *flat) {
			if f.lastIncludedIndex == 0 {
				withPlaceholder(f)
			}
		}), usual, [2]int{1, 0}},
		"nested": {newNested, "voteFor log.entries log.committed log.entries[0].Index log.entries[0].Term", [2]int{1, 1}},
	} {
		p := identified(c.build, nil)
		var paths []string
		for _, name := range profile.FieldNames {
			paths = append(paths, p.Fields[name])
		}
		if p.Level != 2 || strings.Join(paths, " ") != c.fields || p.Log.Placeholders != c.placeholders {
			t.Errorf("%s: %+v", name, p)
		}
	}
}

type twins struct {
	flat
	other struct{ commitIndex int }
}

func TestDoubtLowersTheLevel(t *testing.T) {
	for name, c := range map[string]struct {
		build func(vote, base int) any
		level int
		doubt string
	}{
		"peers from 1":         {edited(func(f *flat) { f.votedFor++ }), 0, "votedFor did not hold a candidate's own number"},
		"commit is a position": {edited(func(f *flat) { f.commitIndex-- }), 1, "commitIndex held 2 instead of 3"},
		"base is too high":     {edited(func(f *flat) { f.lastIncludedIndex += 2 }), 1, "lastIncludedIndex held 2 instead of 0"},
		"log is not trimmed":   {edited(func(f *flat) { f.log = entriesAfter(0) }), 1, "no field behaves like 'log'"},
		"two equal fields": {func(vote, base int) any {
			return &twins{*newFlat(vote, base), struct{ commitIndex int }{3}}
		}, 1, "'commit' may be flat.commitIndex or other.commitIndex"},
	} {
		if p := identified(c.build, nil); p.Level != c.level || !strings.Contains(p.Doubt, c.doubt) || len(p.Fields) != c.level {
			t.Errorf("%s: %+v", name, p)
		}
	}
}

func TestChoicesReplaceTheResult(t *testing.T) {
	wrong := edited(func(f *flat) { f.commitIndex, f.log = 0, nil })
	if p := identified(edited(func(f *flat) { f.commitIndex = 0 }), map[string]string{"commit": "commitIndex"}); p.Level != 2 {
		t.Errorf("an integer is not trusted: %+v", p)
	}
	if p := identified(wrong, map[string]string{"log": "log"}); p.Level != 1 || !strings.Contains(p.Doubt, "does not hold") {
		t.Errorf("a log is trusted: %+v", p)
	}
	if p := identified(newNested, map[string]string{"vote": "none"}); p.Level != 0 {
		t.Errorf("none is ignored: %+v", p)
	}
	if p := identified(wrong, map[string]string{"log": "votes"}); p.Error != "--field log=votes: expected one of: log, none" {
		t.Errorf("an integer is accepted as the log: %+v", p)
	}
}

// parallel keeps the terms and the commands of its log in two slices.
type parallel struct {
	votedFor, commitIndex int
	log                   []any
	terms                 []int
}

func TestAdviceIsGivenOnlyWhereItWorks(t *testing.T) {
	newParallel := func(vote, _ int) any { return &parallel{votedFor: vote, commitIndex: 3, log: []any{}, terms: []int{}} }
	for want, build := range map[string]func(vote, base int) any{
		"can read only one slice of structs": newParallel,
		"were not at their indexes in log":   edited(func(f *flat) { f.log = entriesAfter(0) }),
	} {
		if p := identified(build, nil); p.Level != 1 || !strings.Contains(p.Doubt, want) || strings.Contains(p.Doubt, "--field") {
			t.Errorf("%s: %+v", want, p)
		}
	}
	if p := identified(newParallel, map[string]string{"log": "log"}); !strings.Contains(p.Error, "can read only one slice of structs") {
		t.Errorf("the error does not say what a log must be: %+v", p)
	}
	if p := identified(edited(func(f *flat) { f.lastIncludedIndex += 2 }), nil); !strings.Contains(p.Doubt, "the snapshot covers, name it with --field base=") {
		t.Errorf("an integer can be named: %+v", p)
	}
}

func TestAnImplausibleFieldIsNeverSuggested(t *testing.T) {
	p := identified(func(vote, _ int) any { return &struct{ leaderID int }{vote} }, nil)
	if p.Level != 0 || !strings.Contains(p.Doubt, "no field is named like 'vote'") || strings.Contains(p.Doubt, "leaderID") {
		t.Errorf("%+v", p)
	}
}

func TestTheLeastNestedFieldIsPreferred(t *testing.T) {
	type saved struct{ VoteFor int }
	type copied struct {
		before   saved
		votedFor int
	}
	if p := identified(func(vote, _ int) any { return &copied{saved{vote}, vote} }, nil); p.Fields["vote"] != "votedFor" {
		t.Errorf("%+v", p)
	}
}

func TestTheRPCsReplaceADoubtfulVote(t *testing.T) {
	p := identified(edited(func(f *flat) { f.votedFor++ }), nil, "Raft.AppendEntries")
	if p.Level != 2 || p.Fields["vote"] != "" || !strings.HasPrefix(p.VoteDoubt, "votedFor did not hold") {
		t.Errorf("%+v", p)
	}
}

func TestTheBaseMayBeStoredAsTheFirstIndex(t *testing.T) {
	if p := identified(edited(func(f *flat) { f.lastIncludedIndex++ }), nil); p.Level != 2 || p.BaseOffset != 1 {
		t.Errorf("%+v", p)
	}
}

// sized keeps a deleted entry in its slice once it has a snapshot.
type sized struct {
	*flat
	size int
}

func TestAFieldMayEndTheLog(t *testing.T) {
	build := func(size func(base int) int) func(vote, base int) any {
		return func(vote, base int) any {
			s := &sized{newFlat(vote, base), size(base)}
			if base > 0 {
				s.log = append(s.log, plainEntry{5, 99})
			}
			return s
		}
	}
	for name, size := range map[string]func(base int) int{
		"last index":    func(int) int { return 4 },
		"next index":    func(int) int { return 5 },
		"length":        func(base int) int { return 4 - base },
		"last position": func(base int) int { return 3 - base },
	} {
		if p := identified(build(size), nil); p.Level != 2 || p.Log.End != "size" {
			t.Errorf("%s: %+v", name, p)
		}
	}
	unmarked := build(func(int) int { return 0 })
	if p := identified(unmarked, nil); p.Level != 1 || !strings.Contains(p.Doubt, "kept the entries after a conflict") {
		t.Errorf("deleted entries are taken for the log: %+v", p)
	}
	if p := identified(unmarked, map[string]string{"log": "flat.log"}); p.Level != 2 || p.Log.End != "" {
		t.Errorf("the advice does not work: %+v", p)
	}
}
