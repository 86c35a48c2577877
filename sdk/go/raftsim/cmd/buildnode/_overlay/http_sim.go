// The overlay adds this file to package net/http. It gives each incarnation its own DefaultServeMux, and
// orders the connections of a server.

package http

import (
	"maps"
	"runtime"
	"slices"
)

type simRoute struct {
	pattern string
	handler Handler
}

type simMux struct {
	ServeMux
	inherited int // How many of the shared routes it has.
}

var (
	simMuxes        runtime.SimPrivate
	simSharedRoutes []simRoute // Code that runs once for all nodes has registered these.
)

// simOwn returns the multiplexer that stands for this one in the caller's node.
func (mux *ServeMux) simOwn() *ServeMux {
	if mux != &defaultServeMux || runtime.SimIsShared() {
		return mux
	}
	list := simMuxes.List()
	if *list == nil {
		*list = []any{new(simMux)}
	}
	own := (*list)[0].(*simMux)
	for ; own.inherited < len(simSharedRoutes); own.inherited++ {
		own.Handle(simSharedRoutes[own.inherited].pattern, simSharedRoutes[own.inherited].handler)
	}
	return &own.ServeMux
}

// simOwnFor is simOwn for a caller that is about to register a route.
func (mux *ServeMux) simOwnFor(pattern string, handler Handler) *ServeMux {
	if mux == &defaultServeMux && runtime.SimIsShared() {
		simSharedRoutes = append(simSharedRoutes, simRoute{pattern, handler})
	}
	return mux.simOwn()
}

// simConnections returns the open connections, the oldest first.
func (s *Server) simConnections() []*conn {
	return slices.SortedFunc(maps.Keys(s.activeConn), func(a, b *conn) int { return a.simNumber - b.simNumber })
}
