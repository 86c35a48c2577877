package main

import (
	"log"
	"runtime"
)

var buffer []byte // Unlike a local variable, it is on the heap.

// Buffer allocates more than the runtime keeps for reuse, over the course of many events.
func (n *node) Buffer() {
	const size, stride = 2<<20 + 4, 1 << 19
	n.term++
	buffer = make([]byte, size+n.term%3*stride)
	for i := 0; i < len(buffer); i += stride {
		if buffer[i]++; buffer[i] != 1 {
			log.Print("the buffer is not cleared")
		}
	}
}

func (n *node) Collections() {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	log.Print("few collections: ", stats.NumGC > 0 && stats.NumGC < 20, ", bounded memory: ", stats.Sys < 400<<20)
}
