#!/bin/sh
# election_storms.sh RAFTSIM - a long series of needless elections is a finding, even if the cluster converges after it.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# rival NAME COUNT - a node that has caught up with a leader starts an election, the first COUNT times.
rival() {
    template "$1" 's/^struct node {/&\n    unsigned challenges;/' \
        "s/^        send_message(n, from, follow(.*/&\n        if (n->commit == last(n) \&\& n->challenges++ < $2) start_election(n);/"
}
rival stormy 100
rival brief 4
edit stormy.c endless.c 's/challenges++ < 100/challenges == 0/' 's/^static void start_election(.*/static void compact(void *node);\n&\n    compact(n);/'
library endless.c endless.so -Og -I"$root/sdk/c/include"

printf '%s\n' 'cluster 3' liveness >s.scn
expect 1 "16 leaders in a row were deposed" replay s.scn --node ./stormy.so
prints "received its last packet from"
exits 0 replay s.scn --node ./brief.so
# A storm that never ends keeps the signature of its stall.
expect 3 "leaders-deposed" replay s.scn --node ./endless.so

expect_json 1 'finding.signature == "stability/election-storm"' run --node ./stormy.so --seeds 1..50 --profile calm --nodes 3 --steps 50 --out stormy
expect 0 "reproduced the expected violation of stability" replay stormy/*.scn

# Elections that nobody wins are no storm, however many there are.
template undecided 's/const bool grants = /&n->term > 40 \&\& /'
exits 0 replay s.scn --node ./undecided.so
finish
