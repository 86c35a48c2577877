//go:build values

// Up to 3.6, messages and their fields are values. api_pointers.go describes the functions.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"raftsim"
)

type (
	message    = pb.Message
	entry      = pb.Entry
	snapshot   = pb.Snapshot
	hardState  = pb.HardState
	confState  = pb.ConfState
	confChange = pb.ConfChangeV2
)

func val[T any](field T) T  { return field }
func ref[T any](value T) T  { return value }
func own[T any](m *T) T     { return *m }
func pointer[T any](m T) *T { return &m }

func singleChange(kind pb.ConfChangeType, id uint64) pb.ConfChangeSingle {
	return pb.ConfChangeSingle{Type: kind, NodeID: id}
}

func changeV1(c confChange) pb.ConfChangeI {
	return pb.ConfChange{Type: c.Changes[0].Type, NodeID: c.Changes[0].NodeID, Context: c.Context}
}

func encode(m interface{ Marshal() ([]byte, error) }) []byte { return raftsim.Get(m.Marshal()) }

func decode[T any](data []byte) *T {
	m := new(T)
	raftsim.Must(any(m).(interface{ Unmarshal([]byte) error }).Unmarshal(data))
	return m
}

func decodeMessage(data []byte) *pb.Message { return decode[pb.Message](data) }
