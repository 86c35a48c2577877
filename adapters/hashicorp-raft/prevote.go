//go:build !noprevote

package main

import (
	"github.com/hashicorp/raft"
	"raftsim"
)

const preVote = raftsim.PreVote

type preVoteRequest = raft.RequestPreVoteRequest
type preVoteResponse = raft.RequestPreVoteResponse
