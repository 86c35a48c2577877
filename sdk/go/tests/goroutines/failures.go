package main

import (
	"iter"
	"log"
	"runtime"
	"sync"
	"time"

	"raftsim/goroutines"
)

func (n *node) Tick() {
	for {
		time.Sleep(30 * time.Millisecond)
	}
}

// ---- panics ----

func (n *node) Panic() {
	go func() {
		defer log.Print("deferred")
		var list []int
		log.Print(list[n.term+3])
	}()
}

func (n *node) Recover() {
	defer func() { log.Print("recovered ", recover()) }()
	panic("this")
}

func (n *node) Unlock() { n.mu.Unlock() }
func (n *node) Fatal()  { log.Fatal("gives up") }

func (n *node) StatusPanics() { n.status = func() { panic("in Status") } }
func (n *node) StatusBlocks() { n.status = func() { <-make(chan bool) } }

// ---- waits ----

func (n *node) SendLocked() {
	n.mu.Lock()
	defer n.mu.Unlock()
	make(chan bool) <- true
}

func (n *node) SendBuffered() {
	n.mu.Lock()
	defer n.mu.Unlock()
	make(chan bool, 1) <- true
}

func (n *node) WaitAndForget() {
	cond := sync.NewCond(&n.mu)
	func() { n.mu.Lock() }()
	go cond.Signal()
	cond.Wait()
}

func (n *node) ForgetUnlock() { n.mu.Lock() }

func (n *node) ReadTwice() {
	var rw sync.RWMutex
	rw.RLock()
	go rw.Lock()
	runtime.Gosched()
	rw.RLock()
}

// Convoy makes the last goroutine wait for twice the limit, while the lock changes hands.
func (n *node) Convoy() {
	var group sync.WaitGroup
	for i := 0; i < 5; i++ {
		group.Add(1)
		go func() {
			defer group.Done()
			n.SleepLocked()
		}()
	}
	group.Wait()
	log.Print("all have had the lock")
}

func (n *node) SleepLocked() {
	n.mu.Lock()
	defer n.mu.Unlock()
	time.Sleep(250 * time.Millisecond)
	time.Sleep(250 * time.Millisecond)
}

// ---- loops ----

func (n *node) PingPong() {
	c := make(chan bool)
	go func() {
		for range c {
		}
	}()
	for {
		c <- true
	}
}

func (n *node) Poll() {
	for began := time.Now(); time.Since(began) < time.Second; {
	}
}

func (n *node) storm(count int) {
	for i := 0; i < count; i++ {
		n.host.Send(2, nil, "")
	}
}

func (n *node) Burst() { n.storm(10_000) }
func (n *node) Storm() { n.storm(10_001) }

func (n *node) Spawn() {
	for {
		go n.Tick()
	}
}

// ---- crashes ----

var (
	sharedChannel = make(chan []byte)
	sharedLock    sync.Mutex
)

// Block leaves a goroutine in each kind of wait, with some memory.
func (n *node) Block() {
	var group sync.WaitGroup
	var rw sync.RWMutex
	group.Add(1)
	rw.Lock()
	sharedLock.Lock()
	for _, wait := range []func(){
		func() { sharedChannel <- make([]byte, 32<<10) },
		func() {
			select {
			case sharedChannel <- make([]byte, 32<<10):
			case <-time.After(time.Hour):
			}
		},
		func() { cond := sync.NewCond(new(sync.Mutex)); cond.L.Lock(); cond.Wait() },
		func() { next, _ := iter.Pull(func(yield func(int) bool) { yield(1) }); next() },
		func() { _, _ = n.host.Call(2, goroutines.Message{}, time.Hour) },
		func() { _ = n.file.Sync() },
		sharedLock.Lock, rw.RLock, group.Wait, n.Tick,
	} {
		go func(wait func()) {
			memory := make([]byte, 128<<10)
			wait()
			runtime.KeepAlive(memory)
		}(wait)
	}
}

func (n *node) Defer() {
	defer log.Print("deferred")
	n.Tick()
}

func (n *node) Census() {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	log.Print("few goroutines: ", runtime.NumGoroutine() < 10, ", little memory: ", stats.Sys < 80<<20)
	select {
	case <-sharedChannel:
		log.Print("a dead goroutine has sent")
	default:
	}
}
