package main

import (
	"log"
	"math/rand"
)

// drawIn shows the stream of an event's goroutine.
func drawIn(event string) {
	if variant == "streams" {
		log.Print(event, " draws ", rand.Uint32())
	}
}

func (n *node) Draw() { drawIn("Propose") }

func (n *node) DrawInStatus() { n.status = func() { drawIn("Status") } }
