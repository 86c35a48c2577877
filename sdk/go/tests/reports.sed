# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^\t"time"/\t"os"\n&/
s/^func main.*/&\n\nvar variant = os.Getenv("VARIANT")/
s/Level: 2, Capabilities: capabilities/Level: 3, Capabilities: capabilities | raftsim.NextIndexes | raftsim.Recovery/
s/Last: n\.last(),/& Match: n.match,/
s/^func (n \*node) Entry(/func (n *node) NextIndexes() [raftsim.NodeMax + 1]uint64 { return n.next }\n&/
s/^func (n \*node) Status(/func (n *node) IsRecovering() bool { return variant == "recovering" }\n&/
s/^\tif n\.next\[from\] <= n\.last() {/\tif variant == "next" \&\& m.ok {\n\t\tn.next[from] = m.index\n\t\treturn\n\t}\n&/
/= raftsim\.Follower, from$/{n;s/n\.resetElectionTimer()/if variant != "timer" { & }/}
s/raftsim\.Declaration{/&Options: []raftsim.Option{{Name: "first", Values: []uint64{7, 8}}, {Name: "limit", Values: []uint64{0, 64, 1<<32 - 1}}}, /
s/^func start(.*/&\n\tif variant == "option" {\n\t\thost.Option("other")\n\t}\n\thost.Logf("options %d %d", host.Option("first"), host.Option("limit"))/
