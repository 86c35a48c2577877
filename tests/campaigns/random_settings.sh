#!/bin/sh
# random_settings.sh RAFTSIM - no check fires on the correct core with random combinations of up to
# three --set values. A combination may be rejected as contradictory, and a run may be inconclusive.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

combinations=10 seeds=8
if is_full; then combinations=200; fi

# wipe-same-id and excess-corruption are left out, because they leave Raft's fault model.
# Shorter heartbeats would take minutes to simulate when another value makes election timeouts last many seconds.
cat >values <<'END'
nodes 1 2 3 4 9 20
steps 0 1 50 5000
batch-max 1 2 8
compact-after 1 2 100 512
slack 0 1us 5ms 1s 4294967295us
latency-min 0 10us 5ms 100ms 2s
latency-max 0 100us 20ms 150ms 3s
delay-max 0 1ms 1s 60s
sync-min 0 1ms 30ms 1s
sync-max 0 100us 10ms 200ms 2s
election-min 1ms 10ms 149ms 299ms 2s
election-max 2ms 20ms 151ms 200ms 10s
heartbeat 10ms 30ms 120ms 149ms 1s
client 0 200us 5ms 1s 60s
fault 100us 5ms 1s 60s
down-max 1us 10ms 5s 60s
pause-max 1us 10ms 5s 60s
spares 0 1 6 40
window 1 2 512
chunk 1 100 1MB
snapshot 1 10KB 1MB 8MB
clients 0 1 8
retry 100us 5ms 2s 60s
operator 0 200us 10ms 60s
pre-vote on off n1 n2,n3
check-quorum on off n1 n2,n3
drift 0 1% 10%
lease 0 1us 50ms 130ms 1s
hang-max 0 1ms 60s
reserve 0 1 5
node-seed 0 1
links datagrams tcp
ids again once
voters-min 0 1 3 7
disk records sectors files
liveness-load on off
observe all calls role log
command-size 0 24 1KB
wall-jump 0 1us 60s
strict-names on off
garbage on off
large-sectors on off
stall-limit 0 60 360
file-errors on off
file-corruption on off
creation-crash on off n1 n2,n3
compact-late on off n1 n2,n3
install-time 0 1us 1s
warm-up 0 1 100
byte-time 0 1us 1ms
schedules on off
range-syncs on off
directory-order 0 1 999
split-writes on off
tcp-model simple linux silent
rare-stalls 0 1 1000
socket-buffer 0 1 4096
tcp-timers short linux
pause-model machine process
stall-calls writes all
dial-model legacy linux
kernel-model legacy linux
space-model legacy linux
fast-links on off n1 n2,n3
final-requests on off
election-timeout 1ms..2ms 150ms..150001us 150ms..155ms 283ms..299ms 100ms..5s 20s..60s
latency 0..0 1ms..1ms 50ms..50ms 0..500ms
sync-time 0..0 1ms..1ms 50ms..50ms 0..500ms
END
# These values cannot work together, so a stall says nothing about the node.
expect 3 "too slow for election-min" run --seeds 1..40 --profile calm --steps 50 --set election-max=100ms --set latency=50ms..50ms --no-shrink -j 1
expect 3 "too many chunks" run --seeds 1..80 --profile split --set snapshot=1MB --set chunk=1 --set compact-after=1 --nodes 3 --no-shrink -j 1

exits 0 list config
cut -d ' ' -f 1 out | grep -v -x -e wipe-same-id -e excess-corruption | while read -r name; do
    grep -q "^$name " values || fail "the setting $name has no values here"
done

# The generator (Park and Miller) is exact in every awk, unlike rand().
awk -v count=$((combinations * 4)) '
    function below(bound) { state = state * 16807 % 2147483647; return int(state / 7) % bound }
    { rows[NR - 1] = $0 }
    END {
        state = 20240229
        for (i = 0; i < count; i++) {
            line = ""
            for (size = below(6); size >= 0; size -= 2) {
                words = split(rows[below(NR)], word, " ")
                line = line " --set " word[1] "=" word[2 + below(words - 1)]
            }
            print line
        }
    }' values >drawn

tested=0
while [ $tested -lt "$combinations" ] && read -r settings; do
    code=0
    # shellcheck disable=SC2086 # The line holds several arguments.
    "$raftsim" run --seeds "$((tested * seeds + 1))..$(((tested + 1) * seeds))" --nodes 1..7 -j 1 --keep-going --no-shrink \
        --format json $settings >out 2>err </dev/null || code=$?
    [ $code -ne 2 ] || continue
    tested=$((tested + 1))
    [ "$(query 'summary.runs')" = "$seeds" ] || fail "$settings: not all seeds ran"
    alarms=$(jq -r 'select(.type == "finding" and .kind != "undecided") | "seed \(.seed): \(.text)"' out)
    [ -z "$alarms" ] || fail "$settings: $alarms"
done <drawn
equal $tested "$combinations" "the number of valid combinations"
finish
