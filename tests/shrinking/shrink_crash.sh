#!/bin/sh
# shrink_crash.sh RAFTSIM - a run gets a shrunk scenario although a crash directly after a step has revealed or hidden a finding.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# The node promises its votes, and forgets them when it starts. While it is alive, its status is believed.
template forgets 's/^    recover(n);/& n->vote = 0;/' 's/\.level = 2,/.level = 3,/' \
    's/^    const bool is_refusal = /    const struct host_promise vote = {HOST_PROMISE_VOTE, to, m.term, 0, 0};\
    if (m.type == VOTE_REPLY \&\& m.accepted) return n->sim.host->send(n->sim.host, to, \&m, sizeof m, "vote-reply", \&vote);\n&/'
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

# After each new term, this node writes a vote that it has never cast, and it aborts once it has recovered one. The check of that vote needs
# the write to be pending, so a crash right after the step hides it from a seeded run, but not from the run's scenario.
template forges 's/^struct node {/& bool is_forged;/' \
    's/^            n->vote = saved.vote;/& n->is_forged = saved.index_term == 1;/' \
    's/^static void \(timer\|receive\)(.*/& if (((struct node *)node)->is_forged) abort();/' \
    's/^        if (was_leader) reset_timer(n);/&\
        const struct saved forged = {.term = n->term, .vote = 6 - from - n->sim.config.id, .index = last(n) + 1, .index_term = 1};\
        record_log_append(\&n->wal, \&forged, sizeof forged);\
        record_log_sync_async(\&n->wal, 1);/' \
    's/^static void stop(/static void synced(void *node, uint64_t token) {}\n&/' 's/\.stop = stop,/& .synced = synced,/'
set -- run --node ./forges.so --nodes 3 --steps 200 -j 1

exits 1 "$@" --seeds 1..2000 --keep-going --no-shrink --format json
hidden=
for seed in $(query 'findings[] | select(.kind == "aborted").seed'); do
    exits 1 "$@" --seed "$seed" --no-shrink --export run.scn
    if grep -q '^ignore vote-once/vote-never-cast' run.scn; then hidden=$seed && break; fi
done
if [ -n "$hidden" ]; then
    expect_json 1 'finding.scenario != null' "$@" --seed "$hidden"
    expect 0 'reproduced' replay "$(query finding.scenario)" --node ./forges.so
else
    fail "no scenario ignores a vote that a crash has hidden from its run"
fi
finish
