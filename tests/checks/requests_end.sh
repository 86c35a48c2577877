#!/bin/sh
# requests_end.sh RAFTSIM - a leader that stays answers the commands that it applies, and a node that declares it ends every
# command, read, transfer and membership change.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# finds NAME SIGNATURE - the default campaign finds the signature in NAME.so, and its shrunk scenario reproduces that.
finds() {
    expect_json 1 "finding.signature == \"$2\"" run --node "./$1.so" --seeds 1..3000 -j 1 --out "$1"
    expect 0 "reproduced the expected violation of request-completion" replay "$1"/*.scn
}

# ---- without a declaration ----

# This leader answers only the last command of each commit.
template template
template last 's/if (n->role == HOST_LEADER && e->term == n->term/& \&\& n->commit == index/'

printf '%s\n' 'cluster 3' 'workload rate 20/s clients 1' 'run 2s' 'finally round cut' liveness >s.scn
exits 0 replay s.scn --node ./template.so
expect 1 "has applied a command that it got as the leader" replay s.scn --node ./last.so
finds last request-completion/applied-command
has last/*.scn "finally round"
expect 0 "HOST_ENDS_TRANSFERS" run --node hosted:raft --seed 1 -v

# ---- with the declarations ----

# This version of the core's adapter ends a request when its entry is committed, its transfer is over, or its leader is deposed.
# Only a leader accepts reads, which the core refuses when it steps down.
cat >ends.inc <<'END'
static void end_requests(struct node *n) {
    const struct raft *r = &n->raft;
    unsigned kept = 0;
    for (unsigned i = 0; i < n->open_count; i++) {
        const struct open o = n->open[i];
        const bool is_deposed = r->role != RAFT_LEADER || r->term != o.term;
        if (!is_deposed && (o.type == RAFT_TRANSFER ? r->transfer != 0 : r->commit < o.index)) n->open[kept++] = o;
        else if (o.type == RAFT_PROPOSE ? is_deposed && !FORGETS_COMMANDS
                 : o.type == RAFT_CHANGE ? !(is_deposed && FORGETS_CHANGES) : is_deposed || !FORGETS_TRANSFERS)
            n->sim.host->reply(n->sim.host, o.id, HOST_UNKNOWN, 0);
    }
    n->open_count = kept;
}
END
edit "$root/raft/host/core.c" ends.c \
    's/^struct node {/&\n    unsigned open_count;\n    struct open { uint64_t id, type, term, index; } open[2 * RAFT_LOG_MAX];/' \
    's/^static void carry_out(/#include "ends.inc"\n&/' \
    's/^    reply(n);/&\n    end_requests(n);/' \
    's/^static void request(/static void request_once(/' \
    's/^static uint64_t clamp(/static void request(struct node *n, uint64_t id, struct raft_event *event, const struct command *command) {\
    const struct open o = {id, event->type, n->raft.term, n->raft.last + 1};\
    request_once(n, id, event, command);\
    if (n->effects.refusal == RAFT_ACCEPTED) n->open[n->open_count++] = o;\
    end_requests(n);\
}\n&/' \
    's/^static void read_state(.*/&\n    struct node *n = node;\
    if (n->raft.role != RAFT_LEADER) return n->sim.host->reply(n->sim.host, id, HOST_REFUSED, n->raft.leader);/' \
    's/^        if (!read->is_served)/        if (FORGETS_READS \&\& n->raft.role != RAFT_LEADER) continue;\n&/' \
    's/^    .capabilities = /&HOST_ENDS_COMMANDS | HOST_ENDS_READS | HOST_ENDS_TRANSFERS | HOST_ENDS_CHANGES | /'
mkdir objects
(cd objects && cp "$root"/raft/*.c . && rm example.c && core_cc -c ./*.c)

# forgets KIND - builds KIND.so, which leaves the requests of that kind unanswered in one case.
forgets() {
    flags=
    for kind in COMMANDS READS TRANSFERS CHANGES; do flags="$flags -DFORGETS_$kind=$([ "$kind" = "$1" ] && echo 1 || echo 0)"; done
    # shellcheck disable=SC2086 # The flags are separate words.
    core_cc -shared -I. -I"$root/raft/host" -I"$root/sdk/c/include" $flags ends.c objects/*.o -o "$1.so"
}
for name in NOTHING COMMANDS READS TRANSFERS CHANGES; do forgets "$name"; done

exits 0 run --node ./NOTHING.so --seeds 1..80 -j 1
finds COMMANDS request-completion/command
finds READS request-completion/read
finds TRANSFERS request-completion/transfer
finds CHANGES request-completion/change

# The rounds show each of them without any earlier fault. A leader gives up the transfer to a member that is away.
scenario() { printf '%s\n' 'cluster 5' 'spare n6' 'workload rate 20/s clients 1' 'run 2s' "$@" >s.scn; }
scenario 'finally round isolation' 'finally bursts' liveness
for name in COMMANDS READS CHANGES; do expect 1 "although it declares that it ends each one" replay s.scn --node "./$name.so"; done
exits 0 replay s.scn --node ./NOTHING.so
scenario 'finally round transfer' 'finally away n5' liveness
expect 1 "has not replied to a request for a leadership transfer" replay s.scn --node ./TRANSFERS.so
exits 0 replay s.scn --node ./NOTHING.so

# The followers apply the last command after its reply, and the liveness phase waits for them.
printf '%s\n' 'cluster 3' 'workload rate 100/s clients 1' 'run 500ms' liveness 'expect converged' >s.scn
exits 0 replay s.scn --node hosted:raft+replicates-at-heartbeats+ends-requests --level 0 --seeds 1..20

# A leader that has removed itself still owes its replies, but a node that stays cut off does not.
scenario 'finally remove leader' liveness
exits 0 replay s.scn --node ./NOTHING.so
printf '%s\n' 'cluster 3' 'mode manual' 'elect n1' settle 'isolate n1' 'propose n1 "x=1"' 'outside n1' liveness >s.scn
exits 0 replay s.scn --node ./COMMANDS.so
edit s.scn back.scn 's/^outside n1/elect n2/' 's/^liveness/heal\n&/'
expect 1 "n1 has not replied to a command" replay back.scn --node ./COMMANDS.so

scenario 'finally round cut' 'finally round cut' 'finally round cut' 'finally round cut' 'finally round cut' liveness
expect 1 "a liveness phase has at most 4 rounds" replay s.scn
finish
