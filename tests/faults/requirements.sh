#!/bin/sh
# requirements.sh RAFTSIM - campaigns keep each requirement of a node, and so do the scenarios that their findings shrink to. The node
# (data/watchful.c) judges that by itself.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
mkdir core && cp "$root"/raft/*.c core && rm core/example.c core/storage.c
library "$data/watchful.c" node.so -O0 -I"$root/raft/host" -I"$root/raft" -I"$root/sdk/c/include" core/*.c
cp node.so other.so

# shrinks_legally OPTION... - the shrunk scenario of the injected bug reproduces it, and passes once the bug is fixed.
shrinks_legally() {
    rm -rf raftsim-out
    export BUG=1
    expect 1 "panicked: injected" run --node ./node.so --seeds 1..300 -j 1 --no-shrink "$@"
    exits 0 shrink raftsim-out/*.run --time 1 -o shrunk.scn
    exits 0 shrink shrunk.scn --time 4 -o shrunk.scn # The last strategies are reached only with a short input.
    expect 0 "reproduced the expected violation" replay shrunk.scn
    is_empty err
    unset BUG
    exits 0 replay shrunk.scn --expect pass
}

# keeps REQUIREMENT OPTION... - campaigns break the requirement, unless the node declares it.
keeps() {
    export WATCH="$1"
    shift
    expect 1 "panicked: injected" run --node ./node.so --seeds 1..300 -j 1 --no-shrink "$@"
    export DECLARE=1
    exits 0 run --node ./node.so --seeds 1..30 -j 1 --no-shrink "$@"
    shrinks_legally "$@"
    unset DECLARE
}

# needs_no FAULT - the summary of the last shrunk scenario does not list the fault as needed.
needs_no() { ! grep -E "Faults needed: [^.]*$1" shrunk.scn || fail "the shrunk scenario needs $1"; }

keeps 1 # HOST_ORDERED_LINKS
needs_no reordering
keeps 2 # HOST_FRESH_IDS
keeps 4 # HOST_TWO_VOTERS
keeps 8 --upgrade ./other.so # HOST_EQUAL_OPTIONS
keeps 16 # HOST_NO_POWER_LOSS
needs_no "torn writes"
keeps 32 # HOST_NO_CRASHES
needs_no crashes
keeps 64 --upgrade ./other.so  # HOST_EQUAL_PRE_VOTE
keeps 128 --upgrade ./other.so # HOST_ALWAYS_PRE_VOTE

# ---- settings give the same guarantees, and stay in the scenario ----

WATCH=1
shrinks_legally --set links=tcp
has shrunk.scn "set links tcp"
WATCH=2
shrinks_legally --set ids=once
has shrunk.scn "set ids once"
WATCH=4
shrinks_legally --set voters-min=2
has shrunk.scn "set voters-min 2"

# ---- settings that a requirement would override ----

export WATCH=1 DECLARE=1
rejects "requires links=tcp" run --node ./node.so --set links=datagrams
WATCH=2
rejects "--set ids=again: './node.so' requires ids=once" run --node ./node.so --set ids=again
rejects "requires ids=once" fuzz --node ./node.so --set ids=again
exits 0 run --node ./node.so --seeds 1..5 --set ids=once --set voters-min=1
WATCH=4
rejects "requires voters-min=2" run --node ./node.so --set voters-min=1
exits 0 run --node ./node.so --seeds 1..5 --set voters-min=3 --set ids=again
unset DECLARE

# ---- scenarios that break a requirement ----

export WATCH=1 DECLARE=1
printf '%s\n' 'mode manual' 'timeout n1' 'timeout n1' 'deliver n1 -> n2 nth 2' 'deliver n1 -> n2' >reordered.scn
{ cat reordered.scn && echo 'expect alive n2'; } >generic.scn
expect 0 "needs reordered or duplicated packets" replay generic.scn --node ./node.so
# Earlier releases wrote such files, which still replay.
{ echo 'node ./node.so' && cat reordered.scn && echo 'expect violation panic'; } >old.scn
expect 0 "reproduced the expected violation" replay old.scn
prints "old.scn:5: the scenario needs reordered or duplicated packets"
expect 0 "Like its input, this scenario needs" shrink old.scn

WATCH=2
printf '%s\n' 'cluster 3' 'spare n4' 'mode manual' 'timeout n1' settle 'isolate n4' 'add learner n4' settle 'remove n4' settle \
    'add learner n4' 'expect alive n1' >rejoin.scn
expect 0 "needs a removed node that rejoins" replay rejoin.scn --node ./node.so
finish
