# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/const capabilities = /&raftsim.Disconnects | raftsim.Shutdowns | /
s/raftsim\.Declaration{/&FirstIndex: 1 << 52, /
s/^\tn\.load()/\tn.base, n.commit = 1<<52-1, 1<<52-1\n&/
s/^\tif n\.base > 0 {/\tif n.base > n.commit {/
s/^func (n \*node) Propose(/func (n *node) DisconnectedFrom(peer raftsim.ID) { n.host.Logf("has lost n%d", peer) }\
func (n *node) BeginShutdown() { n.host.Exit() }\n&/
