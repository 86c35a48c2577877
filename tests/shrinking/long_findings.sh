#!/bin/sh
# long_findings.sh RAFTSIM - a run that hardly shrinks is replaced by a shorter one.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# The node panics after 100 requests, or at the first one after a snapshot.
template slow 's/^    enum host_role role;/&\n    unsigned requests;/' \
    '/^static void propose(/,/^}/s/^    struct node \*n = node;/&\n    if (++n->requests >= 100 || n->base > 0) n->sim.host->panic(n->sim.host, "wrong", "a bug");/'

# The seed never takes a snapshot, so its scenario needs all requests. A run with early snapshots needs only a few.
set -- run --node ./slow.so --profile calm --nodes 3 --seed 1 --steps 2000 --set compact-after=512
expect 1 "first found in: seed 1," "$@" -j 1 --out one -v
matches one/*.scn "# Shrunk from another run: the settings of seed 1, [0-9]+ steps, and random seed [0-9]+\."
[ "$(cat one/*.scn | wc -l)" -le 30 ] || fail "the scenario is long"
expect 0 "reproduced the expected violation" replay one/*.scn
exits 1 "$@" -j 3 --out three
cmp one/*.scn three/*.scn || fail "the scenario depends on the workers"
finish
