package main

import (
	"log"
	"sync"
	"time"
)

// All nodes of the process can reach these locks.
var (
	packageMutex  sync.Mutex
	packageOnce   sync.Once
	packageStruct = new(struct{ sync.RWMutex })
)

func (n *node) hold(name string, lock, unlock func()) {
	lock()
	defer unlock()
	log.Print("holds the ", name)
	n.Save()
}

func (n *node) HoldMutex() { n.hold("mutex", packageMutex.Lock, packageMutex.Unlock) }
func (n *node) HoldWrite() { n.hold("write lock", packageStruct.Lock, packageStruct.Unlock) }
func (n *node) HoldRead()  { n.hold("read lock", packageStruct.RLock, packageStruct.RUnlock) }
func (n *node) HoldOnce()  { packageOnce.Do(n.Save); log.Print("once is done") }

func (n *node) TryAll() {
	log.Print("tries: ", packageMutex.TryLock(), packageStruct.TryLock(), packageStruct.TryRLock())
}

func (n *node) ForgetMutex() { packageMutex.Lock() }
func (n *node) UnlockMutex() { packageMutex.Unlock() }

// PanicWithMutex wakes a waiter as it panics, which then never runs.
func (n *node) PanicWithMutex() {
	packageMutex.Lock()
	defer packageMutex.Unlock()
	time.Sleep(time.Millisecond)
	panic("with the mutex")
}
