package main

// The goroutines of init functions belong to no node.

import (
	"log"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

var (
	heldOutside, wantedOutside sync.Mutex
	isBusy, wasInterrupted     atomic.Bool
	wants                      = make(chan bool)
)

// startOutside precedes Register.
func startOutside() {
	holds := make(chan bool)
	go func() {
		heldOutside.Lock()
		defer heldOutside.Unlock()
		holds <- true
		time.Sleep(time.Hour)
	}()
	<-holds
	go func() {
		<-wants
		wantedOutside.Lock()
		defer wantedOutside.Unlock()
		time.Sleep(time.Hour)
	}()
	go func() {
		isBusy.Store(true)
		defer isBusy.Store(false)
		holds <- true
		var entries sync.Map // Its locks are internal to the standard library.
		for i := 0; i < 200_000; i++ {
			entries.Store(i%100, i)
		}
	}()
	<-holds
}

func (n *node) WasInterrupted() { log.Print("interrupted: ", wasInterrupted.Load()) }
func (n *node) HoldHeld()       { n.hold("held mutex", heldOutside.Lock, heldOutside.Unlock) }
func (n *node) HoldWanted()     { n.hold("wanted mutex", wantedOutside.Lock, wantedOutside.Unlock) }

// WantOutside causes a collection before the next event, during which a goroutine outside asks for the mutex.
func (n *node) WantOutside() {
	close(wants)
	for i := 0; i < 100; i++ {
		runtime.KeepAlive(make([]byte, 500_000+len(variant)))
	}
}
