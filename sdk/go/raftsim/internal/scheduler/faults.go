package scheduler

import "time"

// FaultCalls are the members of struct host for the faults of servers.
type FaultCalls interface {
	ReachPlace(place string) time.Duration
	HasRareStalls() bool
	HasLinuxTCP() bool
	HaveFaultsEnded() bool
}

// These are the values of enum host_tcp_fault_type.
const (
	TCPReset = iota
	TCPClose
	TCPSilence
)

// TCPFault mirrors struct host_tcp_fault.
type TCPFault struct {
	Type    int
	Peer    uint64
	Nth     int
	Silence time.Duration
}

// TCPFaultHandler is the node of a library that sets TakesTCPFaults.
type TCPFaultHandler interface{ TCPFault(TCPFault) }

// TakesTCPFaults must be set before the node is registered.
var TakesTCPFaults bool
