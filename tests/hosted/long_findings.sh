#!/bin/sh
# long_findings.sh RAFTSIM - a costly stall is shown while it runs to its limit, and runs there only once. A run that hardly shrinks
# is replaced by a shorter one.
# suite: all
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require jq script

# With $DEAF, a node polls every millisecond, and ignores the replies to its appends for that many election timeouts. After 200 of them, which is between
# the suspicion and the limit, it notes that in `log`, and waits while the file `hold` exists.
# With $REQUESTS, it panics after that many requests, or at the first one after a snapshot.
cat >slow.h <<'END'
#include <raftsim/sdk.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
enum { POLL = 1 };
static unsigned long long number(const char *name) { return getenv(name) ? strtoull(getenv(name), NULL, 10) : 0; }
static bool is_long;
static void begin(struct host *host) {
    if (host->now_us == 0) is_long = false;
    if (number("DEAF") != 0) host->set_timer(host, POLL, 1000);
}
static bool is_deaf(struct host *host, const struct host_config *config) {
    const uint64_t timeouts = host->now_us / config->election_max_us;
    if (timeouts >= 200 && !is_long) {
        FILE *log = fopen("log", "a");
        fputs("end\n", log);
        fclose(log);
        while (access("hold", F_OK) == 0) usleep(1000);
    }
    is_long |= timeouts >= 200;
    return timeouts < number("DEAF");
}
static void count_request(struct host *host, unsigned *count, uint64_t base) {
    if (number("REQUESTS") != 0 && (++*count >= number("REQUESTS") || base > 0)) host->panic(host, "wrong", "a bug");
}
END
edit "$root/sdk/c/template/node.c" slow.c 's/^    enum host_role role;/&\n    unsigned requests;/' \
    's/^    return n;/    begin(host);\n&/' \
    's/^    (void)id;/    if (id == POLL) return n->sim.host->set_timer(n->sim.host, POLL, 1000);/' \
    '/^static void receive(/,/^}/s/^    memcpy(&m, bytes, sizeof m);/&\n    if (m.type == APPEND_REPLY \&\& is_deaf(n->sim.host, \&n->sim.config)) return;/' \
    '/^static void propose(/,/^}/s/^    struct node \*n = node;/&\n    count_request(n->sim.host, \&n->requests, n->base);/'
library slow.c slow.so -I"$root/sdk/c/include" -include slow.h
set -- run --node ./slow.so --profile calm --nodes 3 --seed 1

# ---- stalls ----

# The cycle and an honest progress line appear before the verdict.
export DEAF=100000 raftsim TERM=xterm
: >hold
start script -qec "exec \"\$raftsim\" $* --steps 20 --set client=0" /dev/null
wait_for grep -qE "seed 1: confirming a stall, at about 5[0-9]% of its limit" background.out
has background.out "raftsim: seed 1 seems to stall at step"
matches background.out "packets since step [0-9]+ repeat: .* append-reply"
lacks background.out "stalled progress"
rm hold
ends_with 3

# Neither the shrinker nor the report has run to the limit again, and yet the scenario stalls there.
equal "$(grep -c end log)" 1 "runs to the limit"
prints "report: " "this stall was decided early"
expect 0 "reproduced the expected violation" replay raftsim-out/*.scn
equal "$(grep -c end log)" 2 "runs to the limit"

# A node that is only slow passes.
DEAF=100
expect 0 "raftsim: seed 1 has recovered, and passes" "$@" --steps 20 --set client=0
exits 0 "$@" --steps 20 --set client=0 --quiet
is_empty err
unset DEAF

# ---- other runs ----

# The seed never takes a snapshot, so its scenario needs all requests. A run with early snapshots needs only a few.
export REQUESTS=100
set -- "$@" --steps 2000 --set compact-after=512
expect 1 "first found in: seed 1," "$@" -j 1 --out one
matches out "# Shrunk from another run: the settings of seed 1, [0-9]+ steps, and random seed [0-9]+\."
[ "$(cat one/*.scn | wc -l)" -le 30 ] || fail "the scenario is long"
expect 0 "reproduced the expected violation" replay one/*.scn
exits 1 "$@" -j 3 --out three
cmp one/*.scn three/*.scn || fail "the scenario depends on the workers"
finish
