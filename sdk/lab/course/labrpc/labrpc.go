// Package labrpc replaces the course's RPC library. The driver supplies the transport.
package labrpc

// ClientEnd is the connection to one peer.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd returns a connection whose calls the function carries out.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd {
	return &ClientEnd{call}
}

// Call runs a method such as "Raft.RequestVote" on the peer, and blocks. It returns false if no reply
// arrived.
func (e *ClientEnd) Call(method string, args, reply any) bool { return e.call(method, args, reply) }
