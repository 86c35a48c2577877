package main

import (
	"context"
	"io"
	"log"
	"net"
	"time"

	"raftsim"
)

func (n *node) Listen() {
	l := raftsim.Get(n.host.Listen(":7"))
	for {
		c := raftsim.Get(l.Accept())
		log.Print("accepts ", c.RemoteAddr())
		go n.use(c)
	}
}

func (n *node) Dial() { n.dial(context.Background()) }

func (n *node) DialBriefly() {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Millisecond)
	defer cancel()
	n.dial(ctx)
}

func (n *node) dial(ctx context.Context) {
	if c, err := n.host.Dial(ctx, "n2:7"); err != nil {
		log.Print(err)
	} else {
		n.use(c)
	}
}

// use logs all that it reads.
func (n *node) use(c net.Conn) {
	n.conn = c
	for data := make([]byte, 100); ; {
		count, err := c.Read(data)
		if err != nil {
			log.Print(err)
			return
		}
		log.Printf("reads %s", data[:count])
	}
}

func (n *node) WriteThree() {
	for _, text := range []string{"a", "b", "c"} {
		raftsim.Get(io.WriteString(n.conn, text))
	}
}

func (n *node) Close() { raftsim.Must(n.conn.Close()) }
