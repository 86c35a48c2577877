package main

// This file has the edits that put package net on the sockets of package goroutines.

const (
	poller    = "internal/poll/fd_poll_runtime.go"
	resolver  = "net/lookup_unix.go"
	server    = "net/http/server.go"
	transport = "net/http/transport.go"
)

// The operations of the poller become system calls with the numbers of goroutines/socket_calls.go.
var pollerEdits = []edit{
	first(poller, "func (pd *pollDesc) init(", "if fd.isFile { return syscall.EPERM }; pd.runtimeCtx = uintptr(fd.Sysfd); return nil"),
	{poller, "", "runtime_pollClose(pd.runtimeCtx)", ""},
	{poller, "", "runtime_pollReset(pd.runtimeCtx, mode)", "pd.simCall(10000, mode, 0)"},
	{poller, "", "runtime_pollWait(pd.runtimeCtx, mode)", "pd.simCall(10001, mode, 0)"},
	{poller, "", "runtime_pollUnblock(pd.runtimeCtx)", "pd.simCall(10002, 0, 0)"},
	{poller, "", "runtime_pollSetDeadline(fd.pd.runtimeCtx, d, mode)", "fd.pd.simCall(10003, mode, d)"},
	{poller, "func convertErr(", end, "@; func (pd *pollDesc) simCall(call uintptr, mode int, d int64) int { " +
		"r, _, errno := syscall.RawSyscall(call, pd.runtimeCtx, uintptr(mode), uintptr(d)); " +
		"if errno != 0 { return pollErrClosing }; return int(r) }"},
}

var socketEdits = []edit{
	// These would examine the system once for all nodes.
	first("net/ipsock_posix.go", "func (p *ipStackCapabilities) probe(", "p.ipv4Enabled = true; return"),
	first("net/mptcpsock_linux.go", "func supportsMultipathTCP(", "return false"),
	first("net/sock_linux.go", "func maxListenerBacklog(", "return syscall.SOMAXCONN"),
	// A splice needs a pipe. io.Copy then reads and writes, as it does when sendfile and copy_file_range fail.
	first("internal/poll/splice_linux.go", "func Splice(", "return 0, false, nil"),

	// Each node has its own copy of http.DefaultTransport and its like.
	imports(transport, "http", `simruntime "runtime"; simunsafe "unsafe"`),
	{transport, "type Transport struct", end, "\nsim simruntime.SimPrivate }"},
	{transport, "func (t *Transport) Clone(", end, "@; func (t *Transport) simOwn() *Transport { " +
		"if !simruntime.SimIsStatic(uintptr(simunsafe.Pointer(t))) || !simruntime.SimIsInside() { return t }; " +
		"l := t.sim.List(); if *l == nil { *l = []any{t.Clone()} }; return (*l)[0].(*Transport) }"},
	first(transport, "func (t *Transport) roundTrip(", "t = t.simOwn()"),
	first(transport, "func (t *Transport) CloseIdleConnections(", "t = t.simOwn()"),
}

var muxEdits = []edit{
	first(server, "func Handle(", "DefaultServeMux := DefaultServeMux.simOwnFor(pattern, handler)"),
	first(server, "func HandleFunc(", "DefaultServeMux := DefaultServeMux.simOwnFor(pattern, HandlerFunc(handler))"),
	first(server, "func (mux *ServeMux) Handle(", "mux = mux.simOwnFor(pattern, handler)"),
	first(server, "func (mux *ServeMux) HandleFunc(", "mux = mux.simOwnFor(pattern, HandlerFunc(handler))"),
	first(server, "func (mux *ServeMux) Handler(", "mux = mux.simOwn()"),
	first(server, "func (mux *ServeMux) ServeHTTP(", "mux = mux.simOwn()"),
}

// A server keeps its connections in a map of pointers, whose order would depend on addresses.
var shutdownEdits = []edit{
	{server, "type conn struct", end, "\nsimNumber int }"},
	{server, "type Server struct", end, "\nsimAccepted int }"},
	{server, "func (s *Server) trackConn(", "s.activeConn[c] = struct{}{}", "@; s.simAccepted++; c.simNumber = s.simAccepted"},
	{server, "func (s *Server) Close(", "c := range s.activeConn", "_, c := range s.simConnections()"},
	{server, "func (s *Server) closeIdleConns(", "c := range s.activeConn", "_, c := range s.simConnections()"},
}

// The real resolver would use shared goroutines or the C library. A name has no records but its address.
var resolverEdits = []edit{
	{"net/lookup.go", "func (r *Resolver) lookupIPAddr(", "trace, _ := ctx.Value(", "return simLookup(host); @"},
	first(resolver, "func (r *Resolver) lookupHost(", "return simLookupHost(host)"),
	first(resolver, "func (r *Resolver) lookupPort(", "return lookupPortMap(network, service)"),
	first(resolver, "func (r *Resolver) lookupCNAME(", `return "", simNotFound(name)`),
	first(resolver, "func (r *Resolver) lookupSRV(", `return "", nil, simNotFound(name)`),
	first(resolver, "func (r *Resolver) lookupMX(", "return nil, simNotFound(name)"),
	first(resolver, "func (r *Resolver) lookupNS(", "return nil, simNotFound(name)"),
	first(resolver, "func (r *Resolver) lookupTXT(", "return nil, simNotFound(name)"),
	first(resolver, "func (r *Resolver) lookupAddr(", "return nil, simNotFound(addr)"),
	first("net/interface_linux.go", "func interfaceTable(", "return simInterfaces(ifindex), nil"),
	first("net/interface_linux.go", "func interfaceAddrTable(", "return simAddresses(ifi), nil"),
}
