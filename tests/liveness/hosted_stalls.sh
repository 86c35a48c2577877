#!/bin/sh
# hosted_stalls.sh RAFTSIM - a stall of a node of host.h shows the stacks of its tasks, and shrinks to a scenario that really stalls.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# After its first restart this node waits for $PAUSE seconds before an election, and after its second one for ever.
cat >late.sed <<'END'
s/^static void \*start(.*/static const char *stacks(void *node) { return "task [sleep] start"; }\n&/
s/^    \.start = start,/& .stacks = stacks,/
/^    recover(n);/,/^    return n;/s/^    return n;/\
    int file = host->open(host, "starts", HOST_CREATE | HOST_APPEND);\
    host->pwrite(host, file, "x", 1, 0);\
    host->sync(host, file);\
    if (host->size(host, file) == 2) host->set_timer(host, TIMER, 1000000ull * atoi(getenv("PAUSE")));\
    if (host->size(host, file) > 2) host->set_timer(host, TIMER, UINT64_MAX);\
&/
END
variant late "$(cat late.sed)"
printf '%s\n' 'cluster 1' 'node ./late.so' 'mode manual' 'timeout n1' 'propose n1 "x"' 'crash n1' 'restart n1' 'crash n1' 'restart n1' \
    liveness >stall.scn

export PAUSE=1
expect 3 "violation progress" replay stall.scn
prints "n1:" "task [sleep] start"
lacks out still-advancing # It has no events at all.

# A pause of 20 seconds looks like a stall in the shortened liveness phase of the shrinker's first round.
for PAUSE in 1 20; do
    exits 0 shrink stall.scn -o shrunk.scn
    lacks shrunk.scn propose
    equal "$(grep -c 'crash n1' shrunk.scn)" 2 "the crashes with a pause of $PAUSE s"
    expect 0 "reproduced the expected violation of progress" replay shrunk.scn
done
finish
