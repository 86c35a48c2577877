//go:build production

// The library runs as it does in production: with its NetworkTransport, raft-boltdb and its FileSnapshotStore.
// It reads only from these. Each completed write is repeated in the node's store, which here has no disk and
// only yields the status.

package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
	"raftsim"
	"raftsim/goroutines"
)

const (
	port    = 8300
	poolMax = 3 // Idle connections to one peer.
)

// omittedOptions need the adapter's own store or transport.
var omittedOptions = map[string]bool{
	"restore-committed-logs": true, "monotonic-log-store": true, "new-addresses": true,
	"store-errors": true, "read-errors": true, "snapshot-errors": true, "short-snapshots": true,
}

func adapt(d raftsim.Declaration) raftsim.Declaration {
	d.Level = 2 // Connections carry no promises.
	d.Capabilities &^= raftsim.FileErrors | raftsim.SlowReads
	// bbolt cannot open a file whose creation was torn, and BootstrapCluster takes two writes.
	d.Requirements |= raftsim.NoCreationCrash
	d.Options = slices.DeleteFunc(d.Options, func(o raftsim.Option) bool { return omittedOptions[o.Name] })
	return d
}

func (n *node) recover(settings *raft.Config) parts {
	bolt := boltStore{raftsim.Get(raftboltdb.NewBoltStore("raft.db")), n}
	files := fileStore{raftsim.Get(raft.NewFileSnapshotStoreWithLogger(".", n.retained, settings.Logger)), n}
	p := parts{bolt, bolt, files, n.listen(settings)}
	bolt.load()
	files.load()
	if n.Term == 0 && n.config.Voters.Has(n.config.ID) {
		n.bootstrap(settings, p)
	}
	return p
}

// ---- the log and the vote ----

type boltStore struct {
	*raftboltdb.BoltStore
	node *node
}

func (b boltStore) load() {
	b.node.Term, _ = b.GetUint64([]byte(termKey)) // The only error is a missing key.
	b.node.VoteTerm, _ = b.GetUint64([]byte(voteTermKey))
	b.node.Candidate, _ = b.Get([]byte(candidateKey))
	db := *raftsim.Field[*bbolt.DB](b.BoltStore, "conn")
	raftsim.Must(db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("logs")).ForEach(func(_, data []byte) error {
			log := decodeLog(data)
			b.node.Entries.Put(log.Index, *log)
			return nil
		})
	}))
}

// Each probe loads the whole log. With GetLog, decoding the same entries again would take half of the time.
var decodeLog = raftsim.Memoize(func(data []byte) *raft.Log {
	log := new(raft.Log)
	decodeSlowly(data, log)
	return log
})

func (b boltStore) Set(key, candidate []byte) error {
	raftsim.Must(b.BoltStore.Set(key, candidate))
	return b.node.store.Set(key, candidate)
}

func (b boltStore) SetUint64(key []byte, term uint64) error {
	b.node.noteElection(key, term)
	raftsim.Must(b.BoltStore.SetUint64(key, term))
	return b.node.store.SetUint64(key, term)
}

func (b boltStore) StoreLog(log *raft.Log) error { return b.StoreLogs([]*raft.Log{log}) }

func (b boltStore) StoreLogs(logs []*raft.Log) error {
	raftsim.Must(b.BoltStore.StoreLogs(logs))
	return b.node.store.StoreLogs(logs)
}

func (b boltStore) DeleteRange(from, to uint64) error {
	raftsim.Must(b.BoltStore.DeleteRange(from, to))
	return b.node.store.DeleteRange(from, to)
}

// ---- snapshots ----

type fileStore struct {
	*raft.FileSnapshotStore
	node *node
}

func (f fileStore) load() {
	for _, meta := range raftsim.Get(f.List()) {
		f.node.add(record{Snapshots: []*snapshot{{Meta: *meta}}})
	}
}

func (f fileStore) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64,
	t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := f.FileSnapshotStore.Create(v, index, term, c, at, t)
	if err != nil {
		return nil, err
	}
	return fileSink{sink, raftsim.Get(f.node.store.Create(v, index, term, c, at, t)).(*snapshot)}, nil
}

type fileSink struct {
	raft.SnapshotSink
	repeated *snapshot
}

func (s fileSink) index() uint64 { return s.repeated.index() }

func (s fileSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return err
	}
	return s.repeated.Close()
}

// ---- the transport ----

// streams is a raft.StreamLayer.
type streams struct {
	net.Listener
	host *goroutines.Host
}

func (s streams) Dial(to raft.ServerAddress, limit time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	return s.host.Dial(ctx, fmt.Sprintf("n%d:%d", ownerOf(to), port))
}

// transport notes the requests from which Status infers the role and the configuration.
type transport struct {
	*raft.NetworkTransport
	node *node
}

func (n *node) listen(settings *raft.Config) transport {
	t := transport{raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:  streams{raftsim.Get(n.host.Listen(fmt.Sprint(":", port))), n.host},
		MaxPool: poolMax, MaxRPCsInFlight: int(n.host.Option("rpcs-in-flight")), Timeout: callTimeout, Logger: settings.Logger,
	}), n}
	go func() {
		for rpc := range t.NetworkTransport.Consumer() {
			go t.serve(rpc)
		}
	}()
	return t
}

func (t transport) serve(rpc raft.RPC) {
	responses := make(chan raft.RPCResponse, 1)
	t.node.rpcs <- raft.RPC{Command: rpc.Command, Reader: rpc.Reader, RespChan: responses}
	response := <-responses
	t.node.noteServed(rpc.Command)
	rpc.RespChan <- response
}

func (t transport) Consumer() <-chan raft.RPC     { return t.node.rpcs }
func (t transport) LocalAddr() raft.ServerAddress { return t.node.LocalAddr() }

func (t transport) SetHeartbeatHandler(handler func(raft.RPC)) {
	if t.node.isOn("heartbeat-fast-path") {
		t.NetworkTransport.SetHeartbeatHandler(handler)
	}
}

func (t transport) RequestPreVote(id raft.ServerID, to raft.ServerAddress, q *preVoteRequest, r *preVoteResponse) error {
	t.node.preVoteTerm = q.Term
	return t.NetworkTransport.RequestPreVote(id, to, q, r)
}

// InstallSnapshot doubles its timeout after each failure, as the default transport does. The library scales
// it by the snapshot's size, but raftsim also lets small snapshots take long.
func (t transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest,
	r *raft.InstallSnapshotResponse, data io.Reader) error {
	t.TimeoutScale = max(1, int(q.Size)>>min(t.node.failedSnapshots, 4))
	err := t.NetworkTransport.InstallSnapshot(id, to, q, r, data)
	if err != nil {
		t.node.failedSnapshots++
	}
	return err
}
