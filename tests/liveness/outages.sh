#!/bin/sh
# outages.sh RAFTSIM - connections are reset, nodes shut down cleanly, and followers lose their disks, if the nodes declare that.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# scenario MODE STATEMENT... - writes s.scn, in which n1 first leads and commits a command.
scenario() {
    mode=$1
    shift
    printf '%s\n' 'cluster 3' "mode $mode" 'elect n1' 'propose n1 "x=1"' "$([ "$mode" = manual ] && echo settle || echo 'run 100ms')" "$@" >s.scn
}

# finds NAME SIGNATURE STATEMENT FAULT - the default campaign finds the node, and shrinks the run to a scenario with that statement.
finds() {
    expect_json 1 "finding.signature | test(\"^($2)\")" run --node "./$1.so" --seeds 1..3000 --out "$1"
    matches "$1"/*.scn "^(at [0-9a-z.]*:? )?$3"
    has "$1"/*.scn "$4"
    expect 0 "reproduced the expected violation" replay "$1"/*.scn
    [ -s "$(echo "$1"/*.html)" ] || fail "$1 has no HTML report"
}

# ---- resets ----

on_reset='s/^static void disconnected(.*/static void disconnected(void *node, uint32_t peer) {\n    struct node *n = node;\n    BODY\n}/'
template resends "$on_reset" 's/BODY/raftsim_log(\&n->sim, "lost n%u", peer); if (n->role == HOST_LEADER) replicate(n, peer);/'
template deaf 's/HOST_DISCONNECTS/0/'

scenario manual 'disconnect n1 from n3' 'expect waiting n1 -> n3 1' 'expect waiting n1 -> n2 0'
expect 0 "lost n3" replay s.scn --node ./resends.so --trace
expect 0 "connection resets" replay s.scn --node ./deaf.so

# The leader learns of the crash and of the start, in either mode. The other follower has no connection to n3.
scenario manual 'crash n3' settle 'restart n3' settle
exits 0 replay s.scn --node ./resends.so --trace
equal "$(grep -c 'lost n3' out)" 2 "the resets in manual mode"
scenario timed 'crash n3' 'run 100ms' 'restart n3' 'run 100ms'
exits 0 replay s.scn --node ./resends.so --trace
equal "$(grep -c 'disconnect n1 from n3' out)" 2 "the resets in timed mode"
scenario manual 'liveness restart n3'
exits 0 replay s.scn --node ./resends.so --trace
equal "$(grep -c 'disconnect n1 from n3' out)" 2 "the resets in the liveness phase"
exits 0 run --node ./resends.so --seeds 1..80

# This leader takes a failed send for proof that its last command has no effect.
template gives_up "$on_reset" 's/BODY/const struct entry *e = entry_at(n, last(n));\n    if (n->role == HOST_LEADER \&\& last(n) > n->commit \&\& e->size > 0)\n        n->sim.host->reply(n->sim.host, raftsim_command_header(e->command).id, HOST_REFUSED, 0);/'
finds gives_up '.*refused' disconnect "connection resets"

# ---- shutdowns ----

on_shutdown='s/^static void disconnected(.*/&\nstatic void shut_down(void *node) {\n    struct node *n = node;\n    BODY\n}/'
declares='s/\.capabilities = /.shutdown = shut_down, &HOST_SHUTDOWNS | /'
template clean "$on_shutdown" "$declares" 's/BODY/compact(n); n->sim.host->exit(n->sim.host);/'
template stubborn "$on_shutdown" "$declares" 's/BODY/(void)n;/'

scenario timed 'shutdown n2' 'run 2s' 'expect down n2' 'restart n2' 'run 1s' 'expect snapshot n2 2' 'expect converged'
exits 0 replay s.scn --node ./clean.so
expect 0 "clean shutdowns" replay s.scn --node ./resends.so
scenario timed 'shutdown n2' 'run 1s' 'expect alive n2' 'run 300ms' 'expect down n2'
exits 0 replay s.scn --node ./stubborn.so
scenario manual 'shutdown n1' 'liveness steady'
expect 0 "crash n1" replay s.scn --node ./stubborn.so --trace
exits 0 run --node ./clean.so --seeds 1..80
exits 0 run --node ./stubborn.so --seeds 1..40 --profile crashy

# This node's last snapshot also covers the entries that it has not applied.
template hasty "$on_shutdown" "$declares" 's/BODY/n->commit = last(n); compact(n); n->sim.host->exit(n->sim.host);/'
finds hasty '.*' shutdown "clean shutdowns"

# Each node of an upgrade gets the events that its own build declares.
exits 0 run --node ./deaf.so --upgrade ./clean.so --seeds 1..30
rejects "declares the same" run --node ./clean.so --upgrade ./deaf.so

# ---- wipes ----

declares='s/\.capabilities = /&HOST_WIPES | /'
template forgets "$declares"
template repairs "$declares" 's/^    if (m->index < n->match\[from\]) return;/    if (!m->accepted \&\& m->index < n->match[from]) n->match[from] = 0;\n&/'
expect_json 3 'finding.variant == "missing-entries"' run --node ./forgets.so --seeds 1..3000 --no-shrink
# A stall takes long to replay, so this run is short.
exits 3 run --node ./forgets.so --seeds 1..300 --profile calm --nodes 3 --steps 50 --out forgets
matches forgets/*.scn 'wipe n'
has forgets/*.scn "wiped disks"
exits 0 replay forgets/*.scn
exits 0 run --node ./repairs.so --seeds 1..140

# is_safe ANSWER STATEMENT... - a scenario that fails after a wipe that is not safe gets a warning.
is_safe() {
    answer=$1
    shift
    scenario manual "$@" 'expect down n1'
    sed -i '1i node hosted:raft+repairs-wipes' s.scn
    expect 1 "expected down n1" replay s.scn
    if [ "$answer" = yes ]; then lacks err "not safe"; else has err "a wipe that is not safe"; fi
}
is_safe yes 'crash n3' 'wipe n3' 'restart n3' 'heartbeat n1' settle 'heartbeat n1' settle 'crash n2' 'wipe n2'
is_safe no 'crash n3' 'wipe n3' 'restart n3' 'crash n2' 'wipe n2'
is_safe no 'crash n3' 'wipe n3' 'restart n3' 'remove n2'
is_safe no 'propose n1 "x=2"' 'deliver n1 -> n3 all' 'crash n3' 'wipe n3'
is_safe yes 'elect n3' settle 'elect n1' settle 'crash n3' 'wipe n3'
is_safe no 'elect n3' settle 'elect n1' settle 'heartbeat n1' 'crash n3' 'wipe n3'
is_safe no 'timeout n3' 'crash n3' 'wipe n3'
is_safe no 'remove n2' settle 'add n2' settle 'crash n3' 'wipe n3'

# An acknowledgement must not lower a match index, even if a wipe may.
expect_json 1 'finding.signature == "monotonic/match-decreased"' run --node hosted:R06+repairs-wipes --seeds 1..3000 --no-shrink
finish
