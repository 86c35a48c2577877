#!/bin/sh
# stall_limits.sh RAFTSIM - a run is a stall after a short time without progress under a stable leader, and has the same verdict
# alone and in any campaign. Neither a limit of raftsim nor --time hides it.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- the same verdict everywhere ----

set -- run --node hosted:C10 --nodes 1 --steps 200 --keep-going --no-shrink
ends='[findings[] | [.seed, .signature, .variant, .step, .digest]]'
expect_json 3 'findings | length >= 5 and all(.kind == "stalled" and .early == false)' "$@" --seeds 1..60 -j 1
holds 'summary.early_stalls == 0'
cp out all.json
expect_json 3 "$ends == $(query "$ends" all.json)" "$@" --seeds 1..60 -j 4
for seed in $(query 'findings[-3:][].seed' all.json); do
    expect_json 3 "$ends == $(query "$ends | map(select(.[0] == $seed))" all.json)" "$@" --seed "$seed"
done
totals='(summary | [.digest, .steps])'
for shard in 1 2; do exits 3 "$@" --seeds 1..60 --shard $shard/2 --format json && mv out $shard.json; done
expect_json 3 "$totals == $(query "$totals" all.json)" merge 1.json 2.json
echo 'progress/* | A test' >known.txt
expect_json 0 "$totals == $(query "$totals" all.json)" "$@" --seeds 1..60 --known known.txt

# ---- the limits ----

# Until $CLOSED election timeouts have passed, a leader refuses commands, and says so in its log. Until $DEAF, no node starts an
# election. With $FLOOD, a leader commits nothing, and appends that many no-ops with each heartbeat. With $CRAWL, each heartbeat after
# 30 timeouts takes that many real microseconds.
cat >outage.h <<'END'
#include <raftsim/sdk.h>
#include <stdlib.h>
#include <time.h>
static unsigned long long number(const char *name) { return getenv(name) ? strtoull(getenv(name), NULL, 10) : 0; }
static bool is_before(struct raftsim_context *sim, uint64_t timeouts) { return sim->host->now_us < timeouts * sim->config.election_max_us; }
static bool refuses(struct raftsim_context *sim, uint64_t request) {
    if (!is_before(sim, number("CLOSED"))) return false;
    raftsim_log(sim, "closed for request %llu", (unsigned long long)request);
    sim->host->reply(sim->host, request, HOST_REFUSED, sim->config.id);
    return true;
}
END
edit "$root/sdk/c/template/node.c" limits.c 's/LOG_MAX = 512/LOG_MAX = 1 << 20/' \
    '/^static void propose(/,/^}/s/^    struct node \*n = node;/&\n    if (n->role == HOST_LEADER \&\& refuses(\&n->sim, request)) return;/' \
    's/^    else start_election(n);/    else if (!is_before(\&n->sim, number("DEAF"))) start_election(n);/' \
    's/^static void advance_commit(.*/&\n    if (number("FLOOD") != 0) return;/' \
    's/^    (void)id;/    for (uint64_t i = 0; n->role == HOST_LEADER \&\& i < number("FLOOD"); i++) append(n, \&(struct entry){.term = n->term});\
    if (n->role == HOST_LEADER \&\& !is_before(\&n->sim, 30) \&\& number("CRAWL") != 0) nanosleep(\&(struct timespec){0, 1000 * (long)number("CRAWL")}, NULL);/' \
    's/ | HOST_PROMPT_REPLICATION//'
library limits.c limits.so -Og -I"$root/sdk/c/include" -include outage.h
set -- run --node ./limits.so --profile calm --nodes 3 --steps 0 --set client=10ms --set retry=100ms --no-shrink

export CLOSED=40
expect_json 0 'summary.recovery | .runs == 5 and .median > 35 and .worst < 45' "$@" --seeds 1..5
exits 3 "$@" --seeds 1..5 --set stall-limit=10

CLOSED=200
expect_json 3 'finding.variant == "requests-refused"' "$@" --seeds 1..5
holds 'finding.evidence | any(.text | test("^n[123] logs: closed for request [0-9]+ [(][0-9]+ more like it[)]$"))'
exits 0 "$@" --seeds 1..5 --set stall-limit=250
# Nothing shows that the leader is stable.
exits 0 "$@" --seeds 1..5 --level 0

# The time limit ends within the stall.
export CRAWL=15000
expect_json 3 '(finding.kind == "stalled") and summary.slow_seeds == []' "$@" --time 1s -j 1
unset CLOSED CRAWL

# Elections have longer, and the setting scales their limit too.
export DEAF=200
exits 0 "$@" --seeds 1..5
expect 3 progress/no-leader "$@" --seeds 1..5 --set stall-limit=20 -v
unset DEAF

# The log outgrows the checks after about 40 timeouts. That is too short a part of a longer limit.
export FLOOD=4
expect_json 3 'finding | .kind == "stalled" and (.evidence | any(.text | test("^the run ends before the limit of a stall: .")))' "$@" --seed 1
expect_json 3 'finding.kind == "undecided"' "$@" --seed 1 --set stall-limit=300
unset FLOOD

# ---- configurations ----

search 1000 '.kind == "stalled" and (.evidence | any(.text | test("^n[0-9,n]+ ha(s|ve) voters [{]n")))' --node hosted:T03 --profile changes
finish
