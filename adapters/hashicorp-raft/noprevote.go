//go:build noprevote

package main

// Releases before 1.7 have no pre-vote.
const preVote = 0

type preVoteRequest struct{ Term uint64 }
type preVoteResponse struct{ Granted bool }
