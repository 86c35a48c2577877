#!/bin/sh
# interrupted_writes.sh RAFTSIM - the default campaign crashes a node while it creates its files, and in its rare events with many
# writes. HOST_NO_CREATION_CRASH rules out the former.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- the first start ----

# The node refuses a file that lacks its magic number. With $GREETS it sends a packet between the creation and the write.
# shellcheck disable=SC1004 # The line breaks are for sed.
stamps='s/^    recover(n);/    int stamp = host->open(host, "stamp", 0);\
    if (stamp < 0) {\
        stamp = host->open(host, "stamp", HOST_CREATE);\
        if (getenv("GREETS") \&\& config->node_count > 1)\
            send_message(n, 1 + (config->id == 1), (struct message){.type = VOTE_REPLY}, 0);\
        raftsim_check(\&n->sim, host->pwrite(host, stamp, "RAFT", 4, 0), "write");\
        raftsim_check(\&n->sim, host->sync(host, stamp), "sync");\
    } else if (host->size(host, stamp) == 0) {\
        host->panic(host, "no magic number", "the stamp is empty");\
    }\
&/'
requires='s/^    \.level = 2,/& .requirements = HOST_NO_CREATION_CRASH,/'
template fragile "$stamps"
template spared "$stamps" "$requires"

expect 1 "no magic number" run --node ./fragile.so --seeds 1..2000 --out found
prints "a crash interrupted a start on an empty disk" HOST_NO_CREATION_CRASH
cat found/*.scn >found.scn
has found.scn "creation-crash on"
[ "$(grep -cv '^#' found.scn)" -le 20 ] || fail "the scenario is long"
expect 0 "reproduced the expected violation" replay found.scn
expect 1 HOST_NO_CREATION_CRASH replay found.scn --expect pass
expect 0 "needs a crash during a first start" replay found.scn --node ./spared.so

expect 0 ", creation-crash off, " run --node ./spared.so --seeds 1..100
exits 0 run --node ./fragile.so --seeds 1..100 --profile crashy --set creation-crash=off
export GREETS=1
exits 0 run --node ./spared.so --seeds 1..50 --profile crashy --set creation-crash=on --set sync-max=20ms
unset GREETS

echo 'panic/* | The creation is not atomic | | when creation-crash' >known.txt
expect 0 "The creation is not atomic" run --node ./fragile.so --seeds 1..300 --profile crashy --known known.txt
# The fault is rare, so a hint needs many seeds. tests/conformance/proposal.sh has the hints of other requirements.
if is_full; then expect 0 "HOST_NO_CREATION_CRASH: it would hide " check-node ./fragile.so --propose --seeds 1..1000; fi

# A scenario without the setting begins with the files in place. The requirement also covers the start after a wipe.
printf '%s\n' 'mode manual' 'set disk manual' 'crash n1' 'restart n1' settle 'crash n1' 'wipe n1' 'restart n1' \
    'crash n1 before save nth 2 keep 1' settle 'expect down n1' 'restart n1' settle >wiped.scn
expect 1 "no magic number" replay wiped.scn --node ./fragile.so
prints HOST_NO_CREATION_CRASH
expect 1 "expect down n1" replay wiped.scn --node ./spared.so

# ---- an event with many writes ----

# At each twentieth entry, the node updates the 40 slots of a table. Its start takes a table for intact if its first ten slots agree.
# shellcheck disable=SC1004
template table 's/^static void persist(.*/static void update_table(struct node *n) {\
    struct host *host = n->sim.host;\
    const int file = host->open(host, "table", HOST_CREATE);\
    const uint64_t index = last(n);\
    for (int slot = 0; slot < 40; slot++) host->pwrite(host, file, \&index, 8, 8 * slot);\
    host->close(host, file);\
}\n&\n    if (from <= last(n) \&\& last(n) % 20 == 0) update_table(n);/' \
    's/^    recover(n);/    uint64_t slots[40] = {0};\
    host->pread(host, host->open(host, "table", HOST_CREATE), slots, sizeof slots, 0);\
    if (slots[0] == slots[9] \&\& slots[0] != slots[39]) host->panic(host, "mixed table", "the slots differ");\n&/' \
    's/^    \.level = 2,/& .requirements = HOST_NO_POWER_LOSS,/' 's/HOST_FILE_ERRORS | //'
expect_json 1 'finding.signature | test("mixed-table")' run --node ./table.so --seeds 1..500 --out table
exits 0 replay table/*.scn
finish
