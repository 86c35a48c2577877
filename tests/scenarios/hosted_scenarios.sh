#!/bin/sh
# hosted_scenarios.sh RAFTSIM - check-node and the scenarios never fail a correct node of host.h, whatever its level, timers and
# labels, and they name the mistake of a broken adapter.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
variant node

# ---- correct nodes ----

# conforms VARIANT PASSED - that many conformance tests apply, and pass.
conforms() {
    export VARIANT="$1"
    expect 0 "$2 passed, 0 failed" check-node ./node.so -v
}
conforms "" 20
prints "level 2: " "checks that are off: " "match-truth" "for level 3: " "not declared, so not tested: HOST_MEMBERSHIP"
matches out '^next: if your Raft has membership changes, .* HOST_MEMBERSHIP$'
conforms "level1 no_power_loss" 17
prints "for level 2: " "not before: needs synced writes" "next: report commit, "
conforms "level0 seconds ticks unlabelled" 14
prints "level 0: " "for level 1: " "that adds: election-safety" "follow it (5.2): needs level 1" "next: report role, "
exits 0 check-node ./node.so
equal "$(wc -l <out)" 2 "the lines without -v"

expect_json 0 'summary | .failures == 0 and .files >= 10' replay "$root/scenarios" --node ./node.so
holds 'any(.needs == "level 1") and any(.needs == "level 2") and any(.needs // "" | startswith("a prepared disk"))'
export VARIANT=seconds
expect_json 0 'summary | .failures == 0 and .files >= 60' replay "$root/scenarios" --node ./node.so
export VARIANT=
expect_json 0 'map(select(.answer == "not here")) | length >= 20' check-node ./node.so --known-bugs

# --level lowers any node, and is part of the command that reproduces a failure.
expect 0 "level 1 (lowered)" check-node raft --level 1 -v
expect 0 "needs level 2" replay "$root/scenarios/conformance/compaction.scn" --node ./node.so --level 1
printf 'mode manual\ntimeout n1\nsettle\nexpect term n1 2\n' >term.scn
expect 1 "term.scn --level 1" replay term.scn --level 1

# A command that was refused may be proposed again.
printf 'mode manual\npropose n1 "x"\nexpect refused "x"\ntimeout n1\nsettle\npropose n1 "x"\nsettle\nexpect acknowledged "x"\n' >again.scn
expect 0 "1 passed" replay again.scn --node ./node.so
# The refusal of a second proposal says nothing about the first, whether that is executed before or after it.
for between in '' settle; do
    printf '%s\n' 'mode manual' 'timeout n1' settle 'propose n1 "x"' "$between" 'propose n2 "x"' 'expect refused "x"' settle \
        'expect acknowledged "x"' 'expect applied n1 "x"' 'expect log n1 1/1 1/2="x"' >twice.scn
    expect 0 "1 passed" replay twice.scn --node ./node.so
done

# ---- broken adapters ----

# hints VARIANT TEXT
hints() {
    export VARIANT="$1"
    expect 1 "hint: $2" check-node ./node.so
}
hints "level0 mute" "the node never calls send()"
hints "level0 no_reply" "the node never calls reply()"
hints "level0 no_sync" "the node never syncs its writes"
hints "level0 forgets" "a restart of all nodes loses committed commands"
hints "forgets" "a copy of the node, started on its synced files"
hints "constant" "status() always reports term 0"
hints "level0 no_restore" "snapshots are taken, but never restored"
hints "level0 no_load" "a node that has taken a snapshot does not call restore()"

export VARIANT=no_snapshot
expect 0 "snapshots never worked: the node declares it" run --node ./node.so --seeds 1..40 --steps 300 --profile calm \
    --set compact-after=2
export VARIANT=
exits 0 run --node ./node.so --seeds 1..40 --steps 300 --profile calm --set compact-after=2 --warnings-as-errors

# ---- large entries ----

large=$root/scenarios/replication/large-entry.scn
expect 0 "needs commands above" replay "$large" --node ./node.so
variant large 's/COMMAND_MAX = 64/COMMAND_MAX = 40000/'
expect 0 "1 passed" replay "$large" --node ./large.so
# This leader fills a message up to a number of bytes, so it never sends an entry that exceeds them.
variant limited 's/COMMAND_MAX = 64/COMMAND_MAX = 40000/' \
    's/^    m.term = n->term;/&\n    if (count > 0 \&\& entry_at(n, m.index + 1)->size > 32000) count = 0;/'
expect 1 'expected acknowledged "big"' replay "$large" --node ./limited.so

# ---- declared quorums ----

# Of four voters, two commit and three elect. The second node also lets two elect, which is not what it declares.
export VARIANT=flexible
pair='s/if (is_quorum(n, copies))/if (is_quorum(n, copies) || (n->sim.config.node_count == 4 \&\& __builtin_popcountll(copies) == 2))/'
variant flexible "$pair"
expect 0 "1 passed" replay "$data/flexible-quorum.scn" --node ./flexible.so
exits 0 run --node ./flexible.so --nodes 4 --seeds 1..30
variant careless "$pair" 's/if (!is_quorum(n, n->votes))/if (__builtin_popcountll(n->votes) < 2)/'
expect 1 "violation " replay "$data/flexible-quorum.scn" --node ./careless.so
export VARIANT=
expect 1 "violation commit-quorum" replay "$data/flexible-quorum.scn" --node ./flexible.so
finish
