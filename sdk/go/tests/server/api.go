package main

// The server's API for clients.

import (
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"slices"
)

const noLeader = "no leader" // The only error after which a command never takes effect.

func (s *Server) serveCommand(w http.ResponseWriter, r *http.Request) {
	var c Command
	if json.NewDecoder(r.Body).Decode(&c) == nil {
		json.NewEncoder(w).Encode(s.route(c))
	}
}

func (s *Server) route(c Command) Result {
	isRead := c.Type == "get" || c.Type == "list"
	if isRead && (c.IsLocal || bug == "local-read") {
		return s.current().execute(c)
	}
	if bug == "short-value" {
		c.Value = c.Value[:len(c.Value)/8]
	}
	if to := s.raft.State().Leader; to != s.id && !c.IsForwarded {
		return s.forward(c)
	} else if bug == "early-condition" && !isRead {
		return s.commitTested(c)
	}
	return s.commit(c)
}

func (s *Server) commit(c Command) Result {
	result := make(chan Result, 1)
	c.ID = rand.Uint64()
	s.mu.Lock()
	s.results[c.ID] = result
	s.mu.Unlock()
	applied, isLeader := s.raft.Propose(get(json.Marshal(c)))
	if !isLeader {
		return Result{Error: noLeader}
	} else if <-applied; len(result) == 0 {
		return Result{Error: "the command was not applied in time"}
	}
	return <-result
}

// commitTested takes one write at a time, and tests its condition before the append. That is wrong only at a new
// leader, which has yet to apply its log.
func (s *Server) commitTested(c Command) Result {
	s.turn <- struct{}{}
	defer func() { <-s.turn }()
	if value, _ := s.current().find(c.Key); value == c.Expected {
		c.Type = "put"
	}
	return s.commit(c)
}

func (s *Server) serveWatch(w http.ResponseWriter, r *http.Request) {
	var next int
	if check(json.NewDecoder(r.Body).Decode(&next)); next == 0 {
		next = len(s.current().Changes) + 1
	}
	for r.Context().Err() == nil {
		s.mu.Lock()
		changes, changed := slices.Clone(s.store.Changes), s.changed
		s.mu.Unlock()
		for ; next <= len(changes); next++ {
			if change := changes[next-1]; change.Value != "" || bug != "unwatched-delete" {
				json.NewEncoder(w).Encode(Result{Key: change.Key, Value: change.Value, Revision: uint64(next)})
			}
		}
		w.(http.Flusher).Flush()
		select {
		case <-changed:
		case <-r.Context().Done():
		}
	}
}
