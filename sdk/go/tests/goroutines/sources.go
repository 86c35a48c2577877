package main

import (
	crand "crypto/rand"
	"fmt"
	"hash/maphash"
	"math/rand"
	rand2 "math/rand/v2"
	"os"
	"runtime"
	"sync"
	"time"
	_ "unsafe" // For go:linkname.
)

// sources has a function for each source of nondeterminism in ordinary Go. Those whose names start with
// "seeded" return another result for another seed.
var sources = map[string]func() any{
	"seeded-rand":          func() any { return rand.Int63() },
	"seeded-rand-seed":     func() any { rand.Seed(1); return rand.Int63() },            //lint:ignore SA1019 Old code calls it.
	"seeded-rand-read":     func() any { b := make([]byte, 5); rand.Read(b); return b }, //lint:ignore SA1019 Likewise.
	"seeded-rand-v2":       func() any { return rand2.Uint64() },
	"seeded-fastrand":      func() any { return fastrand() },
	"seeded-fastrandn":     func() any { return fastrandn(1000) },
	"seeded-fastrand-wide": func() any { return fastrand64() },
	"seeded-crypto":        func() any { return crand.Text() },
	"seeded-uuid":          newUUID,
	"seeded-maphash":       func() any { return maphash.MakeSeed() },
	"seeded-shared":        func() any { return shared.Int63() },
	"seeded-shared-v2":     func() any { return shared2.Uint64() },
	"seeded-clock":         func() any { return rand.New(rand.NewSource(time.Now().UnixNano())).Int63() },
	"seeded-pid":           func() any { return os.Getpid() },
	"seeded-select":        selects,
	"seeded-map":           func() any { return keys(numbers(40)) },
	"seeded-map-on-stack":  mapOnStack,
	"seeded-map-from-init": func() any { return keys(mapFromInit) },
	"seeded-first-use":     firstUse,
	"parent-and-host":      parentAndHost,
	"sync-map":             syncMap,
	"values-from-init":     func() any { return valuesFromInit },
	"own-generator":        func() any { return rand.New(rand.NewSource(1)).Int63() },
	"goroutines":           order,
}

var (
	shared         = rand.New(rand.NewSource(time.Now().UnixNano()))
	shared2        = rand2.New(rand2.NewPCG(1, 2))
	mapFromInit    = numbers(40)
	valuesFromInit = fmt.Sprint(rand.Int63(), time.Now().UnixNano(), os.Getpid(), parentAndHost())
	cache          sync.Once
)

//go:linkname fastrand runtime.fastrand
func fastrand() uint32

//go:linkname fastrandn runtime.fastrandn
func fastrandn(uint32) uint32

//go:linkname fastrand64 runtime.fastrand64
func fastrand64() uint64

func parentAndHost() any {
	name, err := os.Hostname()
	return fmt.Sprint(os.Getppid(), " ", name, " ", err)
}

func numbers(count int) map[string]bool {
	m := map[string]bool{}
	for i := 0; i < count; i++ {
		m[fmt.Sprint(i)] = true
	}
	return m
}

func keys(m map[string]bool) (list []string) {
	for key := range m {
		list = append(list, key)
	}
	return list
}

func mapOnStack() any {
	m, list := map[int]bool{}, ""
	for i := 0; i < 40; i++ {
		m[i] = true
	}
	for key := range m {
		list += fmt.Sprint(key, " ")
	}
	return list
}

func syncMap() any {
	var m sync.Map
	for i := 0; i < 20; i++ {
		m.Store(i, true)
	}
	var list []any
	m.Range(func(key, _ any) bool { list = append(list, key); return true })
	return list
}

// firstUse draws numbers and makes a map only in the first run of a process, as caches do.
func firstUse() any {
	cache.Do(func() { keys(numbers(20 + rand.Intn(5))) })
	return fmt.Sprint(rand.Int63(), keys(numbers(20)))
}

func selects() any {
	closed, never, room, text := make(chan bool), make(chan bool), make(chan bool, 64), ""
	close(closed)
	for i := 0; i < 48; i++ {
		select {
		case <-never:
			text += "!"
		case <-closed:
			text += "a"
		case room <- true:
			text += "b"
		case <-time.After(0):
			text += "c"
		}
	}
	return text
}

func order() any {
	var group sync.WaitGroup
	text := ""
	for _, letter := range "abcdefgh" {
		group.Add(1)
		go func(letter rune) {
			defer group.Done()
			text += string(letter)
			runtime.Gosched()
			text += string(letter)
		}(letter)
	}
	group.Wait()
	return text
}
