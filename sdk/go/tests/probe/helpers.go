package main

import (
	"fmt"
	"math"
	"math/rand"
	"time"

	"raftsim"
)

// helpersNode is an only voter for helpers.scn, which tests Applier and Callbacks. A command waits for
// a timer, and then for a sync. Its start tests the other helpers, and panics if a result is wrong.
type helpersNode struct {
	*raftsim.Callbacks
	host    *raftsim.Host
	machine *raftsim.Applier
	log     *raftsim.RecordLog
	last    uint64
}

func startHelpers(h *raftsim.Host, config raftsim.Config) *helpersNode {
	log, _, err := raftsim.OpenRecordLog(h, "log")
	must(err)
	testSparseLog(h.Rand())
	testAdapting()
	testCommitted(raftsim.NewApplier(h))
	testFailedSync(h)
	if config.IsTracing {
		testLabel(h)
	} else {
		assertEqual("append")(h.Label("append", struct{ Term int }{1}))
	}
	return &helpersNode{Callbacks: raftsim.NewCallbacks(h), host: h, machine: raftsim.NewApplier(h), log: log}
}

func (n *helpersNode) Receive(raftsim.ID, []byte) {}
func (n *helpersNode) Read(request uint64)        { n.machine.AwaitIndex(request, n.last) }

func (n *helpersNode) Propose(request uint64, command raftsim.Command) {
	n.last++
	index := n.last
	n.machine.AwaitCommand(request)
	n.After(time.Second, func() {
		must(n.log.Append(command))
		must(n.AfterSync(n.log, func() { n.machine.Apply(index, command) }))
	})
}

func (n *helpersNode) Compact() {
	restarted := raftsim.NewApplier(n.host)
	restarted.Restore(n.machine.Applied(), n.host.Snapshot())
	assertEqual(fmt.Sprint(n.last, n.last))(restarted.Applied(), restarted.Committed())
}

func testCommitted(a *raftsim.Applier) {
	a.Commit(2)
	a.Apply(1, nil)
	assertEqual("1 2")(a.Applied(), a.Committed())
	a.Apply(3, nil)
	a.Commit(2)
	assertEqual("3 3")(a.Applied(), a.Committed())
}

// fakeFile notes the token of its last sync.
type fakeFile struct {
	err   error
	token uint64
}

func (f *fakeFile) SyncAsync(token uint64) error {
	f.token = token
	return f.err
}

func testFailedSync(h *raftsim.Host) {
	c, good, calls := raftsim.NewCallbacks(h), &fakeFile{}, ""
	assertError(c.AfterSync(&fakeFile{err: errFake}, func() { calls += "a" }), errFake)
	must(c.AfterSync(good, func() { calls += "b" }))
	must(c.AfterSync(good, func() {
		calls += "c"
		must(c.AfterSync(good, func() { calls += "d" }))
	}))
	c.Synced(good.token) // It ends the earlier sync too, but not the later one.
	assertEqual("bc")(calls)
	c.Synced(good.token)
	assertEqual("bcd")(calls)
}

var errFake = fmt.Errorf("no such disk")

// testSparseLog compares the log with an array, in which 0 is no entry.
func testSparseLog(random *rand.Rand) {
	var log raftsim.SparseLog[int]
	var twin [12]int
	for step := 1; step <= 1000; step++ {
		from, to := 1+random.Intn(10), random.Intn(11)
		if random.Intn(4) > 0 {
			log.Put(uint64(from), step)
			twin[from] = step
		} else {
			log.Delete(uint64(from), uint64(to))
			for i := from; i <= to; i++ {
				twin[i] = 0
			}
		}
		var got [len(twin)]int
		first, last := 0, 0
		for i, entry := range twin {
			if e := log.Get(uint64(i)); e != nil {
				got[i] = *e
			}
			if entry != 0 {
				if last = i; first == 0 {
					first = i
				}
			}
		}
		assertEqual(fmt.Sprint(twin, first, last))(got, log.First(), log.Last())
	}
	log.Delete(0, math.MaxUint64)
	assertEqual("0 0 <nil>")(log.First(), log.Last(), log.Get(0))
}

func testAdapting() {
	type inner struct{ count int }
	outer := &struct{ next, none *inner }{next: &inner{}}
	*raftsim.Field[int](outer, "next", "count") = 7
	assertEqual("7")(outer.next.count)
	assertPanic("the field [count] of *main.inner has the type int, not uint64", func() { raftsim.Field[uint64](outer.next, "count") })
	assertPanic("*main.inner has no field [size] of type int", func() { raftsim.Field[int](outer.next, "size") })
	assertPanic("*main.inner has no field [count more] of type int", func() { raftsim.Field[int](outer.next, "count", "more") })
	assertPanic("*main.inner has no field [count] of type int", func() { raftsim.Field[int](outer.none, "count") })

	assertEqual("0 7 63")(raftsim.ParseID(""), raftsim.ParseID([]byte("7")), raftsim.ParseID("63"))
	assertPanic(`"64" is not the id of a node`, func() { raftsim.ParseID("64") })
	assertPanic(`"n1" is not the id of a node`, func() { raftsim.ParseID([]byte("n1")) })

	assertEqual("7")(raftsim.Get(7, nil))
	assertPanic("no such disk", func() { raftsim.Get(7, errFake) })
}

func testLabel(h *raftsim.Host) {
	message := struct {
		Term, Zero, private uint64
		Delta               int
		IsLast              bool
		Name                string
		Data                []byte
		Entries, Empty      []int
	}{2, 0, 1, -1, true, "x", []byte{1}, []int{4, 5, 6}, []int{}}
	assertEqual("append Term=2 Delta=-1 IsLast=true Entries=3")(h.Label("append", &message))
	assertEqual("append")(h.Label("append", nil))
}

func assertPanic(want string, f func()) {
	defer func() { assertEqual(want)(recover()) }()
	f()
}
