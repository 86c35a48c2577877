package main

// This file finds the leader, transfers leadership, and replaces a member by a learner that is then promoted.

import (
	"context"
	"math/rand"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"raftsim/server"
)

// findLeader returns no term, because the server shows only that of its last applied entry.
func findLeader(_ context.Context, c client) (name string, term uint64) {
	if member := c.etcd.Server.Cluster().Member(c.etcd.Server.Leader()); member != nil {
		name = member.Name
	}
	return name, 0
}

// findMember returns nil if that node is no member.
func findMember(ctx context.Context, c *grpc.ClientConn, name string, isLinearizable bool) (*pb.Member, error) {
	list, err := pb.NewClusterClient(c).MemberList(ctx, &pb.MemberListRequest{Linearizable: isLinearizable})
	for _, member := range list.GetMembers() {
		if member.PeerURLs[0] == peerURL(name) {
			return member, nil
		}
	}
	return nil, err
}

func transfer(ctx context.Context, c client, target string) error {
	member, err := findMember(ctx, c.conn, target, false)
	if err == nil {
		_, err = pb.NewMaintenanceClient(c.conn).MoveLeader(ctx, &pb.MoveLeaderRequest{TargetID: member.GetID()})
	}
	return err
}

// A change does nothing if the member, which may be nil, shows that an earlier attempt has succeeded.
type change func(ctx context.Context, cluster pb.ClusterClient, name string, member *pb.Member) error

func removeMember(ctx context.Context, cluster pb.ClusterClient, _ string, member *pb.Member) (err error) {
	if member != nil {
		_, err = cluster.MemberRemove(ctx, &pb.MemberRemoveRequest{ID: member.ID})
	}
	return err
}

func addLearner(ctx context.Context, cluster pb.ClusterClient, name string, member *pb.Member) (err error) {
	if member == nil {
		_, err = cluster.MemberAdd(ctx, &pb.MemberAddRequest{PeerURLs: []string{peerURL(name)}, IsLearner: true})
	}
	return err
}

func promote(ctx context.Context, cluster pb.ClusterClient, _ string, member *pb.Member) (err error) {
	if member.GetIsLearner() {
		_, err = cluster.MemberPromote(ctx, &pb.MemberPromoteRequest{ID: member.ID})
	}
	return err
}

// ask requests a change of this node, which is the first one, at one of the others.
func ask(ctx context.Context, node *server.Node, f change) error {
	c := dial(node.Nodes[1+rand.Intn(len(node.Nodes)-1)])
	defer c.Close()
	member, err := findMember(ctx, c, node.Name, true)
	if err != nil {
		return err
	}
	return f(ctx, pb.NewClusterClient(c), node.Name, member)
}

func leave(ctx context.Context, node *server.Node) error { return ask(ctx, node, removeMember) }

func insist(node *server.Node, f change) {
	for ; ; time.Sleep(500 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		err := ask(ctx, node, f)
		if cancel(); err == nil {
			return
		}
	}
}
