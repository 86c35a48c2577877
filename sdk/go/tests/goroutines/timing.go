package main

import (
	"context"
	"log"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"node/helper"
)

func (n *node) Clocks() {
	began := time.Now()
	log.Print(began.UTC().Format("2006-01-02 15:04:05.000"))
	ticker, stopped := time.NewTicker(4*time.Millisecond), time.AfterFunc(time.Millisecond, func() { panic("stopped") })
	defer ticker.Stop()
	stopped.Stop()
	time.NewTicker(time.Since(began)).Stop() // A period of 0 would panic.
	time.AfterFunc(0, func() { log.Print("at once") })
	time.AfterFunc(time.Hour, func() { log.Print("reset") }).Reset(5 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Millisecond)
	defer cancel()
	for ctx.Err() == nil {
		select {
		case <-ticker.C:
			log.Print("tick after ", time.Since(began))
		case <-ctx.Done():
			log.Print(ctx.Err())
		}
	}
}

// Ties sets timers for the same time.
func (n *node) Ties() {
	text := ""
	for _, letter := range "abcdefgh" {
		letter := letter
		time.AfterFunc(time.Millisecond, func() { text += string(letter) })
	}
	time.Sleep(2 * time.Millisecond)
	log.Print(text)
}

// compute keeps the processor busy for longer than a time slice of the runtime. No clock advances during an event.
func compute() {
	used := func() time.Duration {
		var usage syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	for end := used() + 50*time.Millisecond; used() < end; {
	}
}

var garbage []byte

// Busy gives the runtime reasons to switch to another goroutine.
func (n *node) Busy() {
	var hasRun atomic.Bool
	go hasRun.Store(true)
	compute()
	log.Print("preempted: ", hasRun.Load())
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for i := 0; i < 1000; i++ {
		garbage = make([]byte, 32<<10)
	}
	runtime.KeepAlive(garbage)
	runtime.GC()
	runtime.ReadMemStats(&after)
	log.Print("collections: ", after.NumGC-before.NumGC, ", switched: ", hasRun.Load())
}

// Starve lets a goroutine wait for a mutex for a long real time. By the real clock, the mutex would then
// be handed over at the second Unlock.
func (n *node) Starve() {
	n.mu.Lock()
	go n.Lock()
	runtime.Gosched()
	compute()
	for i := 0; i < 3; i++ {
		n.mu.Unlock()
		n.mu.Lock()
		runtime.Gosched()
	}
	log.Print("has kept the lock")
	n.mu.Unlock()
}

func (n *node) Lock() {
	n.mu.Lock()
	defer n.mu.Unlock()
	log.Print("has the lock")
}

// Points passes each kind of preemption point, after operations that are none.
func (n *node) Points() {
	var once sync.Once
	var rw sync.RWMutex
	c := make(chan bool, 1)
	once.Do(func() { log.Print("begins") })
	helper.Lock()
	n.lockBoth(&rw)
	c <- true
	<-c
	select {
	case c <- true:
	case <-c:
	}
	log.Print("ends")
}

func (n *node) lockBoth(rw *sync.RWMutex) {
	rw.Lock()
	defer rw.Unlock()
	n.Lock()
}
