// failing CASE panics in a method, or lets several goroutines wait for a lock that is never released.
package main

import (
	"log"
	"os"
	"sync"
	"time"
)

type raft struct {
	mutex sync.Mutex
	log   []int
}

func (r *raft) apply(index int) int { return r.log[index] }

func (r *raft) commit() {
	defer func() { panic(recover()) }()
	log.Panicf("the log is empty")
}

func (r *raft) vote() { r.mutex.Lock() }

func main() {
	time.Sleep(2 * time.Second)
	r := &raft{}
	switch os.Args[1] {
	case "apply":
		r.apply(1)
	case "commit":
		r.commit()
	}
	for i := 0; i < 5; i++ {
		go r.vote()
	}
	time.Sleep(time.Hour)
}
