package raftsim

// This file is the part of the bridge for the faults of servers.

// #include "bridge.h"
import "C"

import (
	"time"

	"raftsim/internal/scheduler"
)

//export raftsimTCPFault
func raftsimTCPFault(handle C.uintptr_t, fault *C.struct_host_tcp_fault) {
	silence := time.Duration(fault.silence_us) * time.Microsecond
	call(handle, func(n scheduler.TCPFaultHandler) {
		n.TCPFault(scheduler.TCPFault{Type: int(fault._type), Peer: ID(fault.peer), Nth: int(fault.nth), Silence: silence})
	})
}

func (b bridge) ReachPlace(place string) time.Duration {
	return time.Duration(C.host_reach_place(b.c, cString(place))) * time.Microsecond
}

func (b bridge) HasRareStalls() bool   { return bool(b.c.has_rare_stalls) }
func (b bridge) HasLinuxTCP() bool     { return bool(b.c.has_linux_tcp) }
func (b bridge) HaveFaultsEnded() bool { return bool(b.c.have_faults_ended) }
