//go:build !values

// Since 3.7, messages and their fields are pointers.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"raftsim"
)

type (
	message    = *pb.Message
	entry      = *pb.Entry
	snapshot   = *pb.Snapshot
	hardState  = *pb.HardState
	confState  = *pb.ConfState
	confChange = *pb.ConfChangeV2
)

// val reads a field, and ref makes one.
func val[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

func ref[T any](value T) *T { return &value }

// own converts a pointer to the form in which the library passes a message, and pointer converts it back.
func own[T any](m *T) *T     { return m }
func pointer[T any](m *T) *T { return m }

func singleChange(kind pb.ConfChangeType, id uint64) *pb.ConfChangeSingle {
	return &pb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

// changeV1 converts a single change to the older message.
func changeV1(c confChange) pb.ConfChangeI {
	return &pb.ConfChange{Type: c.Changes[0].Type, NodeId: c.Changes[0].NodeId, Context: c.Context}
}

func encode(m proto.Message) []byte { return raftsim.Get(proto.Marshal(m)) }

func decode[T any](data []byte) *T {
	m := new(T)
	raftsim.Must(proto.Unmarshal(data, any(m).(proto.Message)))
	return m
}
