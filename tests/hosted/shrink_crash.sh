#!/bin/sh
# shrink_crash.sh RAFTSIM - a finding that only a crash directly after its step reveals gets a shrunk scenario.
# suite: all
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require jq

# The node promises its votes, and forgets them when it starts. While it is alive, its status is believed.
edit "$root/sdk/c/template/node.c" forgets.c 's/^    recover(n);/& n->vote = 0;/' 's/\.level = 2,/.level = 3,/' \
    's/^    const bool is_refusal = /    const struct host_promise vote = {HOST_PROMISE_VOTE, to, m.term, 0, 0};\
    if (m.type == VOTE_REPLY \&\& m.accepted) return n->sim.host->send(n->sim.host, to, \&m, sizeof m, "vote-reply", \&vote);\n&/'
library forgets.c forgets.so -I"$root/sdk/c/include"
set -- run --node ./forgets.so --nodes 3 --check promise-durable --ignore promise-durable/elected-by-volatile-votes

expect_json 1 'findings | length > 0' "$@" --seeds 1..300 --keep-going --no-shrink -j 1
# A campaign has the last actions only of its first finding, so each seed runs alone.
seeds=
for seed in $(query 'findings[] | select(.signature == "promise-durable/vote-not-durable").seed'); do
    exits 1 "$@" --seed "$seed" --no-shrink --format json
    [ "$(query 'finding.trace[-1].action // "" | test("^crash n.( keep [0-9]+)?$")')" = false ] || seeds="$seeds $seed"
    [ "$(echo "$seeds" | wc -w)" -lt 3 ] || break
done
[ -n "$seeds" ] || fail "no run ends in a crash"
for seed in $seeds; do
    expect_json 1 'finding.scenario != null' "$@" --seed "$seed"
    expect 0 'reproduced' replay "$(query finding.scenario)" --node ./forgets.so
done
finish
