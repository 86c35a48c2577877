package main

// This file has the operations on keys.

import (
	"context"
	"errors"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"raftsim/server"
)

func reportWrite(ctx context.Context, header *pb.ResponseHeader, hasChanged bool) {
	if revision := uint64(header.GetRevision()); hasChanged {
		server.ReportRevisions(ctx, revision, revision)
	} else {
		server.ReportRevisions(ctx, 0, revision)
	}
}

func put(ctx context.Context, c client, key, value string) error {
	reply, err := pb.NewKVClient(c.conn).Put(ctx, &pb.PutRequest{Key: []byte(key), Value: []byte(value)})
	reportWrite(ctx, reply.GetHeader(), true)
	return err
}

func get(isLocal bool) func(context.Context, client, string) (string, error) {
	return func(ctx context.Context, c client, key string) (value string, err error) {
		reply, err := pb.NewKVClient(c.conn).Range(ctx, &pb.RangeRequest{Key: []byte(key), Serializable: isLocal})
		var revision int64
		if found := reply.GetKvs(); len(found) > 0 {
			value, revision = string(found[0].Value), found[0].ModRevision
		}
		server.ReportRevisions(ctx, uint64(revision), uint64(reply.GetHeader().GetRevision()))
		return value, err
	}
}

func remove(ctx context.Context, c client, key string) error {
	reply, err := pb.NewKVClient(c.conn).DeleteRange(ctx, &pb.DeleteRangeRequest{Key: []byte(key)})
	reportWrite(ctx, reply.GetHeader(), reply.GetDeleted() > 0)
	return err
}

func compareAndSet(ctx context.Context, c client, key, expected, value string) (bool, error) {
	condition := &pb.Compare{Key: []byte(key), Target: pb.Compare_VALUE, TargetUnion: &pb.Compare_Value{Value: []byte(expected)}}
	if expected == "" {
		condition.Target, condition.TargetUnion = pb.Compare_CREATE, &pb.Compare_CreateRevision{}
	}
	set := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte(key), Value: []byte(value)}}}
	reply, err := pb.NewKVClient(c.conn).Txn(ctx, &pb.TxnRequest{Compare: []*pb.Compare{condition}, Success: []*pb.RequestOp{set}})
	reportWrite(ctx, reply.GetHeader(), reply.GetSucceeded())
	return reply.GetSucceeded(), err
}

func watch(ctx context.Context, c client, prefix string, from uint64, report func(server.Event)) error {
	stream, err := pb.NewWatchClient(c.conn).Watch(ctx)
	if err != nil {
		return err
	}
	go c.sendWatchRequests(stream, &pb.WatchCreateRequest{Key: []byte(prefix), RangeEnd: []byte(prefix + "~"), StartRevision: int64(from)})
	for isCreated := false; ; {
		reply, err := stream.Recv()
		switch {
		case err != nil:
			return err
		case reply.CompactRevision != 0:
			return errors.New("the revision has been compacted")
		case reply.Canceled:
			return errors.New("the watch was cancelled: " + reply.CancelReason)
		case reply.Created:
			if isCreated = true; from == 0 { // Such a watch begins after the revision of this reply.
				report(server.Event{Revision: uint64(reply.Header.Revision)})
			}
		case len(reply.Events) == 0 && isCreated: // A notification covers only the watches whose creation was confirmed.
			report(server.Event{Revision: uint64(reply.Header.Revision)})
		}
		for _, e := range reply.Events {
			report(server.Event{Key: string(e.Kv.Key), Value: string(e.Kv.Value), Revision: uint64(e.Kv.ModRevision)})
		}
	}
}

// sendWatchRequests creates the watch, and then asks for its progress until the stream ends.
func (c client) sendWatchRequests(stream pb.Watch_WatchClient, create *pb.WatchCreateRequest) {
	err := stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	for ; err == nil && c.node.Option("watch-progress") != 0; time.Sleep(500 * time.Millisecond) {
		err = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}})
	}
}
