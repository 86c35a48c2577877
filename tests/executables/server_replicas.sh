#!/bin/sh
# server_replicas.sh RAFTSIM - revisions and checksums show replicas that differ, and the summary shows a long wait.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 patch

# ---- checksums ----

member_server none none checksum
member_server skips skips-entry checksum
member_server unseen skips-entry
printf '%s\n' 'cluster 3' 'elect n1' 'put n1 k1 v1' 'run 500ms' >start.scn
{ cat start.scn; yes 'call n1 count' | head -n 4; printf '%s\n' 'run 500ms' liveness; } >count.scn
expect 1 'state-machine-safety/checksum-differs' replay count.scn --node members/skips.server
prints 'one index has two states: call n'
for name in none unseen; do expect 0 '1 passed' replay count.scn --node members/$name.server; done

# An own operation cannot take the name of one that raftsim judges.
for name in checksum leave join; do
    sed "s/^own-operations.*/& $name/" members/unseen.server >members/own.server
    expect 2 "'$name' belongs under operations" replay count.scn --node members/own.server
done

# store_exits CODE TEXT INDEX HASH - a store of host.h returns these two expressions.
store_exits() {
    program store.so -shared -fPIC -I"$root/include" "-DINDEX=$3" "-DHASH=$4" "$programs/checksums.c"
    expect "$1" "$2" replay calls.scn --node ./store.so
}
printf '%s\n' 'cluster 2' 'call n1 checksum' 'call n2 checksum' >calls.scn
store_exits 1 'n1 checksum returns b at index 7, but call n2 checksum returns c' 7 'n->id'
store_exits 0 '1 passed' 7 0
store_exits 0 '1 passed' 'n->id' 'n->id'

# ---- copies ----

# In `dirty`, a leader applies a put when it proposes it. In `lacking`, n3 skips the first put.
template dirty server.py 's/^            self.propose(request)/&\n            self.values.update([request.split()[1:]] if request.startswith("put") else [])/'
template lacking server.py 's/^            if verb == "put":/            if verb == "put" and (self.name, value) != ("n3", ["v1"]):/'
printf '%s\n' 'elect n1' 'isolate n1' 'put n1 k1 v1' 'run 100ms' 'elect n2' liveness >uncommitted.scn
{ cat start.scn; echo liveness; } >written.scn
expect 1 'state-machine-safety/uncommitted-value' replay uncommitted.scn --node dirty/sample.server
prints 'n1 holds a write that the cluster has never committed, or has lost: local-get n1 k1 returns v1'
expect 0 '1 passed' replay uncommitted.scn --node members/none.server
expect 1 'state-machine-safety/checksum-differs' replay written.scn --node lacking/sample.server

# Without local gets, only checksums show the difference, and the last puts would overwrite it.
sed 's/ local-get//' lacking/sample.server >lacking/checksums.server
expect 1 'state-machine-safety/checksum-differs' replay written.scn --node lacking/checksums.server
# Without checksums, nothing proves that the node does not merely lag.
sed 's/ checksum$//' lacking/sample.server >lacking/copies.server
expect 3 'n3 does not catch up' replay written.scn --node lacking/copies.server

# ---- revisions ----

member_server twice applies-twice
{ cat start.scn; printf '%s\n' 'crash n2' 'restart n2' 'run 1s' 'elect n2' 'get n2 k1' 'run 500ms'; } >restart.scn
expect 1 'key-value/two-revisions' replay restart.scn --node members/twice.server
expect 0 'returns v1 (revision 1)' replay restart.scn --node members/none.server --trace
sed 's/REVISIONS=1 //' members/twice.server >members/unreported.server
expect 0 '1 passed' replay restart.scn --node members/unreported.server

# ---- waits ----

# The server holds the connection of its second request open, so only the client's timeout of 20 s ends that.
template drops client.py 's/settimeout(2)/settimeout(20)/'
set -- --nodes 1 --seeds 1..2 --steps 60 --profile calm -j 1
expect_json 0 'summary.recovery.longest_wait < 2' run --node drops/sample.server "$@"
edit drops/server.py edited 's/^        elif request:/        elif len(self.log) == 3 and not hasattr(self, "dropped"):\n            self.dropped = client\n&/'
mv edited drops/server.py
for shard in 1 2; do
    expect_json 0 'summary.recovery.longest_wait > 10' run --node drops/sample.server "$@" --shard $shard/2
    mv out $shard.json
done
exits 0 merge 1.json 2.json
matches out 'longest wait for an answer [12][0-9]\.[0-9] \(seed [12]\)'

if is_full; then
    search 100 '.signature == "state-machine-safety/checksum-differs"' --node members/skips.server
    search 100 '.signature | test("revision")' --node members/twice.server
fi
finish
