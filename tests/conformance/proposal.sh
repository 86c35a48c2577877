#!/bin/sh
# proposal.sh RAFTSIM - check-node --propose finds the capabilities that a node passes, and only suggests a requirement.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq script

# answer FLAG ANSWER, proposes FLAG true|false
answer() { holds "records(\"flag\") | map(select(.flag == \"$1\").answer) == [\"$2\"]"; }
proposes() { holds "records(\"declaration\")[0].capabilities | any(. == \"$1\") == $2"; }
declared='/^    \.capabilities = /,/,$/'

# ---- capabilities ----

template bare "${declared}c .capabilities = HOST_SNAPSHOTS,"
exits 0 check-node ./bare.so --propose --seeds 1..40 --format json
for flag in timer_resets prompt_replication strict_names garbage file_errors; do
    answer $flag passes
    proposes $flag true
done
proposes snapshots true
answer ends_commands fails
proposes ends_commands false
holds 'records("flag") | map(select(.flag == "ends_commands").signature) == ["request-completion/command"]'
holds 'records("flag") | all(.flag != "ends_reads" and .answer != "hides")'
holds 'records("declaration")[0].failures == 0'

# The printed code compiles, and a node that really declares it passes the same seeds and tests.
query 'records("declaration")[0].code[]' >code
template pasted "${declared}d" '/^    \.level = 2,/r code'
exits 0 run --node ./pasted.so --seeds 1..40
expect 0 "next: if your Raft has " check-node ./pasted.so
expect 0 "next: find the flags that need no code: $raftsim check-node --propose ./bare.so" check-node ./bare.so

# The template declares timer resets, which this copy lacks. Its other flags are not blamed for that.
template late '/^        n->leader = from;/{n;s/reset_timer(n);/if (m.type != APPEND || size == sizeof m) reset_timer(n);/}'
expect 0 "no    HOST_TIMER_RESETS, which is declared: the node fails with contact/" check-node ./late.so --propose --seeds 1..20
prints "ok    HOST_FILE_ERRORS" "This declaration passes"
sed -n '/^This declaration/,$p' out >code
lacks code HOST_TIMER_RESETS
has code HOST_DISCONNECTS
echo 'contact/* | the leader does not always reset the timer' >known.txt
expect 0 "ok    HOST_TIMER_RESETS" check-node ./late.so --propose --seeds 1..20 --known known.txt

# This copy panics at a failed write or sync without naming the error.
template careless "${declared}c .capabilities = HOST_SNAPSHOTS," \
    's/raftsim_check(&n->sim, \(.*\), "\(write\|sync\)");/if (\1 < 0) n->sim.host->panic(n->sim.host, "disk", "disk");/'
exits 0 check-node ./careless.so --propose --seeds 1..20 --format json
answer file_errors fails
proposes lasting_errors false
proposes garbage true

# One seed meets few faults, and what it does not meet is not proposed.
exits 0 check-node ./bare.so --propose --seeds 1..1 --format json
answer file_corruption untested
proposes file_corruption false

# This node panics once, in one process. That is no evidence against a flag.
template erratic "${declared}c .capabilities = HOST_SNAPSHOTS," '1i #include <stdio.h>' \
    's/^    raftsim_init(&n->sim, host, config);/&\n    if (remove("once") == 0) host->panic(host, "once", "once");/'
: >once
echo 'request-completion/* | a former leader does not reply' >known.txt # This failure would be examined first.
expect 0 "a second run did not repeat this failure: panic/" check-node ./erratic.so --propose --seeds 1..10 --known known.txt
prints "ok    HOST_TIMER_RESETS"

# ---- requirements ----

template unsynced "$(cat "$root/sdk/c/tests/sync.sed")"
expect 0 "hint  HOST_NO_POWER_LOSS: it would hide " check-node ./unsynced.so --propose --seeds 1..20
prints "The node has these failures" "This declaration adds no failure"
equal "$(grep -c 'HOST_NO_' out)" 1 "the lines that name a requirement"

template broken 's/^    append(n, &e);/    n->sim.host->panic(n->sim.host, "broken", "broken");\n&/'
expect 3 "most seeds fail, so no capability was tried" check-node ./broken.so --propose --seeds 1..10
lacks out "This declaration"

# This node panics if it is a sole voter. A failed test is too little evidence for a hint, and few seeds have one voter.
template lonely 's/^    raftsim_init(&n->sim, host, config);/&\n    if (config->node_count == 1) host->panic(host, "alone", "alone");/'
expect 0 'the test "commits a command alone' check-node ./lonely.so --propose --seeds 1..4
lacks out hint
exits 0 check-node ./lonely.so --propose --format json
holds 'records("flag") | map(select(.answer == "hides").flag) == ["two_voters"]'
holds 'records("declaration")[0] | .failures > 0 and (.code | join("") | contains("TWO_VOTERS") | not)'
proposes timer_resets true

# This one also fails with two voters. The requirement only replaces one failure by another, which earns no hint.
template small 's/^    raftsim_init(&n->sim, host, config);/&\n    if (config->node_count < 3) host->panic(host, config->node_count == 1 ? "alone" : "pair", "small");/'
expect 0 "panic/panicked/alone, in " check-node ./small.so --propose --seeds 1..300
lacks out hint

# ---- bad arguments, progress, and Ctrl-C ----

rejects "'naive' is no node of host.h" check-node naive --propose
rejects "--seeds needs --propose" check-node ./bare.so --seeds 1..5
rejects "--known-bugs cannot be used with --propose" check-node ./bare.so --propose --known-bugs
start env --default-signal=INT "$raftsim" check-node ./bare.so --propose --seeds 1..100000000
wait_for children "$pid" >/dev/null
kill -INT "$pid"
ends_with 130
is_empty out
export raftsim
# shellcheck disable=SC2016 # The shell that script starts expands them.
start script -qec 'echo $$ >search; exec "$raftsim" check-node ./bare.so --propose --seeds 1..100000000' /dev/null
wait_for grep -qE 'trying [0-9]+ flags: [0-9]+ of 100000000 seeds' background.out
kill -INT "$(cat search)"
ends_with 130
finish
