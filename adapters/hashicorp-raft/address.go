package main

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"
	"raftsim"
)

// A server's first address is its id. With the option new-addresses it moves whenever it is added or
// promoted: "4:17" is the address that server 4 got in the successor of the configuration at index 17.

func name(id raftsim.ID) (raft.ServerID, raft.ServerAddress) {
	return raft.ServerID(strconv.FormatUint(id, 10)), raft.ServerAddress(strconv.FormatUint(id, 10))
}

func movedAddress(id raft.ServerID, move uint64) raft.ServerAddress {
	return raft.ServerAddress(fmt.Sprintf("%s:%d", id, move))
}

func ownerOf(address raft.ServerAddress) raftsim.ID {
	id, _, _ := strings.Cut(string(address), ":")
	return raftsim.ParseID(id)
}

// moveOf returns 0 for a first address.
func moveOf(address raft.ServerAddress) uint64 {
	if _, move, hasMoved := strings.Cut(string(address), ":"); hasMoved {
		return raftsim.Get(strconv.ParseUint(move, 10, 64))
	}
	return 0
}

// addressOf returns the address in the latest configuration, or nothing.
func (n *node) addressOf(id raft.ServerID) raft.ServerAddress {
	for _, server := range n.latest.Servers {
		if server.ID == id {
			return server.Address
		}
	}
	return ""
}

// hasLeft reports whether a request is lost, because it goes to an address that a committed configuration
// has replaced. The current leader has that configuration. A candidate may not, so it is still heard.
func (n *node) hasLeft(move uint64, kind string) bool {
	self, _ := name(n.config.ID)
	return (kind == "append" || kind == "snapshot") && *n.latestIndex <= *n.commit && move < moveOf(n.addressOf(self))
}
