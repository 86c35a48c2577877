#!/bin/sh
# wipes.sh RAFTSIM - a wiped node may withhold its vote until it has caught up. If it reports that, it also loses entries that matter.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# This node notices a wipe by its clock. It then takes no part in elections until it has committed what its leader has.
edit "$root/sdk/c/template/node.c" abstains.c \
    's/\.capabilities = /&HOST_WIPES | /' \
    's/^    if (m->index < n->match\[from\]) return;/    if (!m->accepted \&\& m->index < n->match[from]) n->match[from] = 0;\n&/' \
    's/^    uint64_t term, index, index_term;/&\n    uint64_t is_wiped;/' \
    's/^    uint32_t vote, leader;/&\n    bool is_wiped;/' \
    's/\.vote = n->vote, /&.is_wiped = n->is_wiped, /' \
    's/^            n->vote = saved.vote;/&\n            n->is_wiped = saved.is_wiped;/' \
    's/^    recover(n);/&\n    if (n->wal.size == 0) n->is_wiped = host->now_us > 0, persist(n, 1);/' \
    's/ && is_up_to_date;/ \&\& !n->is_wiped&/' \
    's/^    else start_election(n);/    else if (!n->is_wiped) start_election(n);/' \
    's/^    if (reply.accepted) commit_to.*/&\n    const bool has_all = n->commit >= m->commit \&\& term_at(n, n->commit) == n->term;/' \
    's/^    return reply;/    if (n->is_wiped \&\& has_all) n->is_wiped = false, persist(n, last(n) + 1);\n&/'

# node NAME SCRIPT... - builds NAME.so from that node, edited by the sed scripts.
node() {
    name=$1
    shift
    edit abstains.c "$name.edited.c" "$@"
    library "$name.edited.c" "$name.so" -Og -I"$root/sdk/c/include"
}

declares='s/HOST_WIPES | /&HOST_RECOVERY | /'
reports='s/^    out->role = n->role;/&\n    out->is_recovering = n->is_wiped;/'
votes='s/ && !n->is_wiped && / \&\& /'
node abstains
node votes "$votes"
node reports "$declares" "$reports"
node reports_and_votes "$declares" "$reports" "$votes"
node not_in_probes "$declares" "$reports" "$votes" 's/if (n->wal.size == 0)/if (n->wal.size == 0 \&\& !config->is_probe)/'
node hasty "$declares" "$reports" 's/n->is_wiped && has_all/n->is_wiped \&\& reply.accepted/'
node silent "$declares" "$votes"

# ---- campaigns ----

# No live quorum counts on a wiped node, whether or not it reports its recovery.
exits 0 run --node ./abstains.so --seeds 1..140
exits 0 run --node ./reports.so --seeds 1..140

# The vote of a node that reports no recovery is always harmless, also if it declares HOST_RECOVERY.
exits 0 run --node ./votes.so --seeds 1..100
exits 0 run --node ./silent.so --seeds 1..140

expect_json 1 'finding.check == "leader-completeness"' run --node ./reports_and_votes.so --seeds 1..3000 --out found
matches found/*.scn 'wipe n'
exits 0 replay found/*.scn
lacks err "not safe"
expect 0 "1 passed" replay found/*.scn --node ./reports.so --expect pass
expect_json 1 'finding.check == "leader-completeness"' run --node ./not_in_probes.so --seeds 1..3000 --no-shrink
expect_json 1 'finding.check == "committed-durability"' run --node ./hasty.so --seeds 1..3000 --no-shrink

# ---- scenarios ----

# scenario STATEMENT... - writes s.scn, in which n2 loses one of the two copies of a committed command. No time passes before that.
scenario() {
    printf '%s\n' 'cluster 3' 'mode manual' 'elect n1' settle 'isolate n3' 'propose n1 "x=1"' settle 'expect acknowledged "x=1"' \
        'crash n1' 'crash n2' 'wipe n2' 'restart n2' heal 'timeout n3' settle "$@" >s.scn
}
scenario 'expect no leader'
for name in abstains reports; do expect 0 "1 passed" replay s.scn --node ./$name.so; done
expect 1 "violation leader-completeness" replay s.scn --node ./reports_and_votes.so
for name in votes silent; do expect 0 "a wipe that is not safe" replay s.scn --node ./$name.so; done
sed -i '1i set wipe-same-id on' s.scn
expect 0 "1 passed" replay s.scn --node ./abstains.so
expect 1 "violation leader-completeness" replay s.scn --node ./votes.so
expect 1 "violation committed-durability" replay s.scn --node ./silent.so

# No report makes it safe to forget a term that another voter has yet to reach: its leader could still use the wiped node.
printf '%s\n' 'cluster 3' 'mode manual' 'elect n1' settle 'isolate n1' 'elect n3' settle 'crash n2' 'wipe n2' 'expect down n1' >s.scn
expect 0 "a wipe that is not safe" replay s.scn --node ./reports.so
finish
