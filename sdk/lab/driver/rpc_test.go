package driver

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"
)

type noop struct{ Term int }

type appendArgs struct {
	Term    int
	Entries []plainEntry
	Success bool
	hidden  int
}

// The first packet with a type may be lost, and a later one must not differ from it.
func TestPacketsDoNotDependOnEarlierOnes(t *testing.T) {
	gob.Register(noop{})
	for _, count := range []int{0, 1, 100} {
		args := appendArgs{Term: 3, Entries: append(make([]plainEntry, count), plainEntry{2, 7})}
		if count > 0 {
			args.Entries[0].Command = noop{1}
		}
		first, second := encode(nil, &args), encode(nil, args)
		var got appendArgs
		if decode(second, &got); !bytes.Equal(first, second) || !reflect.DeepEqual(got, args) {
			t.Errorf("%x, then %x, which is %+v", first, second, got)
		}
	}
}

func TestPacketsHaveThePitfallsOfTheCourse(t *testing.T) {
	reused := appendArgs{Success: true}
	if decode(encode(nil, appendArgs{Term: 1, hidden: 1}), &reused); !reused.Success || reused.hidden != 0 || reused.Term != 1 {
		t.Errorf("decoded %+v", reused)
	}
}

func TestLabels(t *testing.T) {
	got := label("Raft.AppendEntries", "-reply", &appendArgs{3, make([]plainEntry, 2), true, 1})
	if want := "append-reply AppendEntries{Term:3 Entries:(len 2) Success:true}"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLabelsStartWithTheDecisiveFields(t *testing.T) {
	got := describe(reflect.ValueOf(struct {
		TraceID                                    string
		Term, LeaderID, PrevLogIndex, LeaderCommit int
	}{"a-long-identifier", 3, 2, 10, 9}))
	if want := "{Term:3 PrevLogIndex:10 LeaderCommit:9 TraceID:a-long-identifier LeaderID:2}"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
