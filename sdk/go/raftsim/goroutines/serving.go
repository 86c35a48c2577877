package goroutines

// This file passes the events for servers to a node of package server.

import "raftsim/internal/serving"

const requestTask task = "(*process).HandleRequest.func1"

func (p *process) HandleRequest(r serving.Request) {
	p.handle(requestTask, func() { p.node.(serving.Node).HandleRequest(r) })
}

func (p *process) NamedLeader() (leader, term uint64) {
	if p.hasFailed {
		return 0, 0
	}
	return p.node.(serving.Node).NamedLeader()
}
