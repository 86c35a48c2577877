package main

// The state machine of the server.

import (
	"encoding/json"
	"fmt"
	"slices"
)

type store struct {
	Applied uint64
	Changes []Change // The revision of each is its position, from 1.
}

// Change sets a key, or deletes it if the value is empty.
type Change struct{ Key, Value string }

// Command is a request of a client, and an entry of the log. Its type is put, swap, get or list.
type Command struct {
	ID                         uint64
	Type, Key, Value, Expected string `json:",omitempty"`
	IsLocal, IsForwarded       bool   `json:",omitempty"`
}

// Result is the reply to a command, or an event of a watch.
type Result struct {
	Key, Value, Error       string   `json:",omitempty"`
	Revision, StoreRevision uint64   `json:",omitempty"`
	IsMismatch              bool     `json:",omitempty"`
	Changes                 []Change `json:",omitempty"`
}

func (s *store) find(key string) (value string, revision uint64) {
	for i, change := range slices.Backward(s.Changes) {
		if change.Key == key && change.Value == "" {
			break
		} else if change.Key == key {
			return change.Value, uint64(i + 1)
		}
	}
	return "", 0
}

func (s *store) execute(c Command) (r Result) {
	switch value, revision := s.find(c.Key); {
	case c.Type == "list":
		r.Changes = slices.Clone(s.Changes)
	case c.Type == "get":
		r.Value, r.Revision = value, revision
	case c.Type == "swap" && value != c.Expected:
		r.IsMismatch = true
	case c.Value != "" || value != "":
		s.Changes = append(s.Changes, Change{c.Key, c.Value})
		r.Revision = uint64(len(s.Changes))
	}
	r.StoreRevision = uint64(len(s.Changes))
	return r
}

func (s *Server) current() *store {
	s.mu.Lock()
	defer s.mu.Unlock()
	return &store{s.store.Applied, slices.Clone(s.store.Changes)}
}

// Apply skips the commands that the checkpoint has.
func (s *Server) Apply(index uint64, data []byte) {
	var c Command
	check(json.Unmarshal(data, &c))
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isClosed && bug == "skipped-at-stop" {
		s.store.Applied = max(s.store.Applied, index)
	}
	if index <= s.store.Applied || s.isClosed {
		return
	}
	if bug == "stuck" && s.id == 3 && len(s.store.Changes) >= 3 {
		fmt.Println("ERROR: this member was removed, and applies nothing more")
		s.isClosed = true
		return
	}
	if s.store.Applied = index; bug == "early-index" {
		s.yield()
	}
	if result := s.store.execute(c); s.results[c.ID] != nil {
		s.results[c.ID] <- result
		delete(s.results, c.ID)
	}
	close(s.changed)
	s.changed = make(chan struct{})
}

func (s *Server) yield() {
	s.mu.Unlock()
	s.mu.Lock() // A checkpoint before this line has the index without its value.
}

// Compact stands for a maintenance call.
func (s *Server) Compact() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if bug == "compaction" {
		slices.Reverse(s.store.Changes)
	}
}
