// This program repeats a select that never blocks, until another goroutine has run. With an argument, it keeps taking a lock.
package main

import (
	"os"
	"sync"
	"time"
)

var mutex sync.RWMutex

//go:noinline
func lock() {
	mutex.Lock()
	defer mutex.Unlock()
	time.Sleep(10 * time.Millisecond)
}

func main() {
	for len(os.Args) > 1 {
		lock()
	}
	closed := make(chan bool)
	close(closed)
	done := make(chan bool)
	go close(done)
	for laps := 0; ; laps++ {
		select {
		case <-closed:
		case <-done:
			println(laps, "laps")
			time.Sleep(time.Hour)
		}
	}
}
