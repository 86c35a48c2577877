// Package serving mirrors the part of host.h for servers. It connects package server to the cgo layer of
// package raftsim, which does not export that part.
package serving

// Type is the type of a request, or a set of them.
type Type uint32

// The types.
const (
	Put Type = 1 << iota
	Get
	Delete
	CompareAndSet
	LocalGet
	Watch
	Cancel
	Call
)

// The bounds of Declaration.ValueMax.
const (
	ValueMin = 8
	ValueMax = 1 << 16
)

// Declaration adds to a raftsim.Declaration.
type Declaration struct {
	Types                 Type
	ValueMax              int
	HasPropose, HasLeader bool
	Calls                 []string
}

// Declared is set before the node is registered. It is nil unless the node is a server.
var Declared *Declaration

// HasCommands holds config.has_commands while a node starts.
var HasCommands bool

// Request is a struct host_kv_request.
type Request struct {
	ID                   uint64
	Type                 Type
	Key, Value, Expected string
	Revision             uint64
}

// Result is a struct host_kv_result. An empty value stands for an absent key.
type Result struct {
	Err                     error
	IsRefused, IsMismatch   bool
	Leader                  uint64
	Value                   string
	Revision, StoreRevision uint64
}

// Node has the functions of struct host_impl.
type Node interface {
	HandleRequest(Request)
	NamedLeader() (leader, term uint64)
}

// Calls has the functions of struct host. An empty key or value is passed as NULL.
type Calls interface {
	ReplyResult(request uint64, result Result)
	ReportEvent(request uint64, key, value string, revision uint64)
	CountResult(operation string, err error)
}

// CallsOf takes a *raftsim.Host. Package raftsim sets it.
var CallsOf func(host any) Calls
