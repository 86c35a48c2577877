#!/bin/sh
# signals.sh RAFTSIM - Ctrl-C prints the summary, and a campaign survives a killed worker and being stopped.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq bash setsid

# interrupts ARGUMENT... - raftsim gets SIGINT once it has a child, and thus its handler. Until then a background job ignores it.
interrupts() {
    start "$raftsim" "$@"
    wait_for children "$pid" >/dev/null
    kill -INT "$pid"
    ends_with 130
    has out " 0 failed, interrupted ("
}
interrupts run --seeds 1..100000000 -j 2
printf 'mode manual\ntimeout n1\n' >short.scn
printf 'run 100000s\n' >long.scn
interrupts replay short.scn long.scn

# raftsim dies from the signal itself, so that a loop of the shell ends too.
# shellcheck disable=SC2317 # wait_for calls it.
has_grandchild() { for child in $(children "$1"); do children "$child" && return; done; false; }
# shellcheck disable=SC2016 # The inner shell expands it.
start env --default-signal=INT setsid bash -c '"$0" run --seeds 1..100000000; touch continued' "$raftsim"
wait_for has_grandchild "$pid" >/dev/null
kill -INT "-$pid"
ends_with 130
[ ! -e continued ] || fail "Ctrl-C does not end the shell"

# This state machine sends the signal that $SIGNAL names once, in the middle of a campaign: KILL to its worker, and STOP or
# INT to the process group, which setsid has separated from that of the test.
let_nodes_write
build_node signal
set -- run --machine ./signal.so --seeds 1..100 -j 2
exits 0 "$@" --format json
digest=$(query summary.digest)

command_exits 0 env SIGNAL=KILL "$raftsim" "$@" -v
has err "killed externally by SIGKILL"
has out "killed externally"
has out "$digest"

# The time during which a campaign is stopped does not count towards --hang-after. The test has to let that time pass.
rmdir sent
start env SIGNAL=STOP setsid "$raftsim" "$@" --hang-after 1s --format json
wait_for grep -q '^State:.*stopped' "/proc/$pid/status"
sleep 2
kill -CONT "-$pid"
ends_with 0
equal "$(query summary.digest)" "$digest" "the digest of a campaign that was stopped"

# An interrupted replay counts the seeds that it has played.
rmdir sent
printf 'node raft+./signal.so\nworkload rate 100/s clients 2\nrun 1s\n' >open.scn
start env SIGNAL=INT setsid "$raftsim" replay open.scn --seeds 1..100000000 -j 2 --format json
ends_with 130
holds 'summary | .interrupted and .runs > 0'
finish
