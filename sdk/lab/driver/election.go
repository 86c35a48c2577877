package driver

import (
	"encoding/binary"
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"raftsim"
)

// This file follows elections through their RPCs, which needs no field of the solution's struct.

// ---- the fields of requests and replies ----

// rpcField finds the one exported field of a struct whose name matches a pattern. The first pattern
// that matches any field decides.
type rpcField struct {
	patterns []string
	fits     func(reflect.Value) bool
	known    map[reflect.Type][]int
}

var (
	termField = rpcField{[]string{`^term$`, `^(cur|current|leader|candidate|election)_?term$`},
		func(v reflect.Value) bool { return v.CanInt() || v.CanUint() }, map[reflect.Type][]int{}}
	grantField = rpcField{[]string{`grant`, `vote|agree|accept|success|^ok$`},
		func(v reflect.Value) bool { return v.Kind() == reflect.Bool }, map[reflect.Type][]int{}}
)

// of returns an invalid value if the message has no such field.
func (f rpcField) of(message any) reflect.Value {
	v := reflect.ValueOf(message)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	index, ok := f.known[v.Type()]
	if !ok {
		index = f.find(v.Type())
		f.known[v.Type()] = index
	}
	if index == nil {
		return reflect.Value{}
	}
	field, _ := v.FieldByIndexErr(index) // An embedded pointer may be nil.
	return field
}

func (f rpcField) find(message reflect.Type) []int {
	for _, pattern := range f.patterns {
		pattern := regexp.MustCompile(pattern)
		matching := slices.DeleteFunc(reflect.VisibleFields(message), func(s reflect.StructField) bool {
			return !s.IsExported() || !f.fits(reflect.Zero(s.Type)) || !pattern.MatchString(strings.ToLower(s.Name))
		})
		if len(matching) == 1 {
			return matching[0].Index
		} else if len(matching) > 1 {
			break
		}
	}
	return nil
}

// requestTerm returns 0 if the request has no term.
func requestTerm(args any) int {
	term, _ := integer(termField.of(args))
	return max(term, 0)
}

func isGranted(reply any) bool {
	v := grantField.of(reply)
	return v.IsValid() && v.Bool()
}

// ---- the votes that a peer gets ----

// tally has, for each term, the other peers whose votes Call has returned.
type tally map[int]raftsim.Set

func (t tally) add(term, voter int) { t[term] |= raftsim.SetOf(raftsim.ID(voter + 1)) }

func (t tally) hasWon(term, peers int) bool { return 2*(t[term].Len()+1) > peers }

// unelectedRequest is a leader's request of a term in which its sender has no majority.
type unelectedRequest struct {
	method  string
	to      int
	term    int
	callers []uintptr
}

// describe lists the frames of the solution's module.
func (r *unelectedRequest) describe(module string) string {
	_, name, _ := strings.Cut(r.method, ".")
	text := fmt.Sprintf("it sent %s to peer %d in term %d, which it has not won (Raft 5.2)", name, r.to, r.term)
	for frames, hasMore := runtime.CallersFrames(r.callers), true; hasMore; {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); strings.HasPrefix(frame.Function, module+"/") {
			text += fmt.Sprintf("\n%s (%s:%d)", frame.Function, frame.File, frame.Line)
		}
	}
	return text
}

// ---- the votes that a peer gives ----

// voteRecord replaces a vote field that was not identified. It is kept in a file, because raftsim asks
// a restarted copy of each voter for its vote. A nil record ignores all calls.
type voteRecord struct {
	me    raftsim.ID
	file  *raftsim.File
	size  int64
	votes map[int]raftsim.ID // By term. A peer's own id means only that it has asked for votes.
	// The terms whose leader the peer has heard. A later vote elects nobody, and the log with which the
	// peer has compared the candidate's may have been replaced, so such a vote is not recorded.
	isDecided map[int]bool
}

// Each entry of the file has a term, and a candidate or 0 for a decided election.
const voteEntrySize = 8 + 1

func openVoteRecord(host *raftsim.Host, me raftsim.ID) *voteRecord {
	r := &voteRecord{me: me, votes: map[int]raftsim.ID{}, isDecided: map[int]bool{}}
	var data []byte
	for r.file, data = openFile(host, "votes"); len(data) >= voteEntrySize; data = data[voteEntrySize:] {
		r.apply(int(binary.LittleEndian.Uint64(data)), raftsim.ID(data[8]))
	}
	return r
}

func (r *voteRecord) apply(term int, candidate raftsim.ID) {
	if r.size += voteEntrySize; candidate == 0 {
		r.isDecided[term] = true
	} else {
		r.votes[term] = candidate
	}
}

// add records a vote, or with the candidate 0 that the term has a leader. A request for votes never
// replaces a vote, because a follower may send one that it will not count.
func (r *voteRecord) add(term int, candidate raftsim.ID) {
	if r == nil || term == 0 || r.isDecided[term] {
		return
	}
	if vote := r.votes[term]; vote != 0 && (candidate == vote || candidate == r.me) {
		return
	}
	_, err := r.file.WriteAt(append(binary.LittleEndian.AppendUint64(nil, uint64(term)), byte(candidate)), r.size)
	must(err)
	r.apply(term, candidate)
}
