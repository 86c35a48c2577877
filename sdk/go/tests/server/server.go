package main

// A small HTTP server around the Raft of sdk/go/example. It knows nothing of raftsim. BUG injects a bug.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"
)

const election = 200 * time.Millisecond

var bug = os.Getenv("BUG")

// Server stores a list of values.
type Server struct {
	id   uint64
	dir  string
	log  *os.File
	raft *Raft

	mu    sync.Mutex
	store store
}

type store struct {
	Applied uint64
	Values  []string
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func get[T any](value T, err error) T {
	check(err)
	return value
}

// Start recovers the server from its directory, and serves port 80.
func Start(id uint64, voters []uint64, dir string) (*Server, error) {
	s := &Server{id: id, dir: dir}
	s.raft = NewRaft(id, voters, election, election/4, s)
	if data, err := os.ReadFile(dir + "/store"); err == nil {
		if err := json.Unmarshal(data, &s.store); err != nil {
			return nil, fmt.Errorf("the store is unreadable")
		}
	}
	s.recoverLog()
	mux := http.NewServeMux()
	mux.HandleFunc("POST /raft/{from}", s.serveRaft)
	mux.HandleFunc("POST /values", s.serveWrite)
	mux.HandleFunc("GET /values", s.serveRead)
	go http.Serve(get(net.Listen("tcp", ":80")), mux)
	go s.raft.Run()
	go s.writeCheckpoints()
	fmt.Println("the server has started")
	return s, nil
}

func withChecksum(data []byte) []byte {
	return fmt.Appendf(nil, "%08x%s", crc32.ChecksumIEEE(data), data)
}

func (s *Server) recoverLog() {
	s.log = get(os.OpenFile(s.dir+"/log", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600))
	size := 0
	for line := range bytes.Lines(get(io.ReadAll(s.log))) {
		if len(line) <= 8 || !bytes.Equal(line, withChecksum(line[8:])) {
			break
		}
		var m Message
		check(json.Unmarshal(line[8:], &m))
		s.raft.Load(m)
		size += len(line)
	}
	check(s.log.Truncate(int64(size)))
	check(s.log.Sync())
}

func (s *Server) current() store {
	s.mu.Lock()
	defer s.mu.Unlock()
	return store{s.store.Applied, slices.Clone(s.store.Values)}
}

func (s *Server) writeCheckpoints() {
	written := s.current().Applied
	for range time.Tick(election / 4) {
		if now := s.current(); now.Applied != written {
			file := get(os.Create(s.dir + "/next"))
			check(json.NewEncoder(file).Encode(now))
			check(file.Sync())
			check(file.Close())
			check(os.Rename(s.dir+"/next", s.dir+"/store"))
			written = now.Applied
		}
	}
}

// Compact stands for a maintenance call.
func (s *Server) Compact() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if bug == "compaction" {
		slices.Reverse(s.store.Values)
	}
}

// Call sends a request of Raft.
func (s *Server) Call(to uint64, request Message) (reply Message, err error) {
	client := http.Client{Timeout: election}
	response, err := client.Post(fmt.Sprintf("http://n%d/raft/%d", to, s.id), "", bytes.NewReader(get(json.Marshal(request))))
	if err != nil {
		time.Sleep(election / 4)
		return reply, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&reply)
	return reply, err
}

// Save appends to the log.
func (s *Server) Save(record Message) {
	get(s.log.Write(withChecksum(append(get(json.Marshal(record)), '\n'))))
	check(s.log.Sync())
}

// Apply skips the commands that the checkpoint has.
func (s *Server) Apply(index uint64, command []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if index <= s.store.Applied {
		return
	}
	if s.store.Applied = index; bug == "early-index" {
		s.yield()
	}
	s.store.Values = append(s.store.Values, string(command))
}

func (s *Server) yield() {
	s.mu.Unlock()
	s.mu.Lock() // A checkpoint before this line has the index without its value.
}

func (s *Server) serveRaft(w http.ResponseWriter, r *http.Request) {
	var m Message
	if json.NewDecoder(r.Body).Decode(&m) == nil {
		json.NewEncoder(w).Encode(s.raft.Handle(get(strconv.ParseUint(r.PathValue("from"), 10, 64)), m))
	}
}

func (s *Server) commit(w http.ResponseWriter, command []byte) bool {
	applied, isLeader := s.raft.Propose(command)
	if !isLeader || !<-applied {
		w.WriteHeader(http.StatusServiceUnavailable)
		return false
	}
	return true
}

func (s *Server) serveWrite(w http.ResponseWriter, r *http.Request) {
	value := r.FormValue("value")
	if bug == "short-value" {
		value = value[:16]
	}
	s.commit(w, []byte(value))
}

func (s *Server) serveRead(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("linearizable") == "" || bug == "local-read" || s.commit(w, nil) {
		json.NewEncoder(w).Encode(s.current().Values)
	}
}
