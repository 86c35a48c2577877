package main

// This file serves the statements propose and read of scenarios. Each value has its own key, whose revision is its position.

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"raftsim/server"
)

func write(ctx context.Context, c client, value string) error {
	_, err := pb.NewKVClient(c.conn).Put(ctx, &pb.PutRequest{Key: []byte("v" + value), Value: []byte(value)})
	return err
}

func read(isLocal bool) func(context.Context, client, uint64) ([]server.Record, error) {
	return func(ctx context.Context, c client, from uint64) (records []server.Record, err error) {
		request := &pb.RangeRequest{Key: []byte("v"), RangeEnd: []byte("w"), MinModRevision: int64(from), Serializable: isLocal}
		reply, err := pb.NewKVClient(c.conn).Range(ctx, request)
		for _, kv := range reply.GetKvs() {
			records = append(records, server.Record{Position: uint64(kv.ModRevision), Value: string(kv.Value)})
		}
		return records, err
	}
}
