package main

import (
	"context"
	"io"
	"net"
	"time"

	"raftsim"
)

const messageSize = 100

// Each of these reads a message, and returns false if the node has met its bug.
var bugs = map[string]func(c net.Conn, message []byte) bool{
	"one-read": func(c net.Conn, message []byte) bool {
		count, err := c.Read(message)
		return err != nil || count == messageSize
	},
	"half-at-deadline": func(c net.Conn, message []byte) bool {
		count, _ := io.ReadFull(c, message)
		return count == 0 || count == messageSize
	},
	"any-message": func(c net.Conn, message []byte) bool {
		_, err := io.ReadFull(c, message)
		return err != nil
	},
}

// misread lets n2 send messages to n1, which has that bug.
func (n node) misread(bug string, config raftsim.Config) {
	l, message := raftsim.Get(n.host.Listen(":7")), make([]byte, messageSize)
	go func() {
		for ; config.ID == 2; time.Sleep(config.Heartbeat) {
			if c, err := n.host.Dial(context.Background(), "n1:7"); err == nil {
				c.Write(message)
				c.Close()
			}
		}
		for {
			c := raftsim.Get(l.Accept())
			c.SetDeadline(time.Now().Add(config.Heartbeat))
			if !bugs[bug](c, message) {
				panic(bug)
			}
			c.Close()
		}
	}()
}
