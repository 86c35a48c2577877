#!/bin/sh
# go_server_faults.sh RAFTSIM - connections end or fall silent as on Linux, and campaigns reach long outages and races in rare code. The
# probes are in sdk/go/tests/streams/faults.go.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/streams" .
(cd streams && go run raftsim/cmd/buildnode -o ../node.so && go build -o ../native) || { fail "the build"; exit 1; }
export DISCONNECTS=1 PROBE

# shows STATEMENTS LINES - the probe prints exactly these lines. Both lists have semicolons between their items.
shows() {
    echo "$1" | tr ';' '\n' >case.scn
    exits 0 replay case.scn --node ./node.so
    equal "$(sed -n 's/^= //p' err | paste -sd ';')" "$2" "what $PROBE sees in '$1'"
}

# as_executable LINES - the same probe and scenario give these results, though not in the same seconds, with the kernel of executables.
as_executable() {
    printf '%s\n' "server = ./native $PROBE {id}" 'client = sleep infinity' 'election-timeout = 150ms' >native.server
    sed -i '1a set tcp-timers linux' case.scn
    exits 0 replay case.scn --node native.server --trace --format json
    equal "$(query '.[].log[]?' | sed -n 's/^= [^ ]* //p' | sort)" "$(echo "$1" | tr ';' '\n' | cut -d ' ' -f 2- | sort)" \
        "what the executable $PROBE sees after '$faults'"
}

while IFS='|' read -r PROBE model faults lines; do
    shows "cluster 2;set tcp-model $model;run 1s;$faults;run 20s" "$lines"
    if [ "$(uname -m)" = x86_64 ] && [ "$model" != simple ]; then as_executable "$lines"; fi
done <<'END'
download|linux|crash n2 keep 1000|1s read: EOF;1s dial: connection refused
download|linux|crash n2|
download|linux|crash n2;restart n2|15s read: connection reset by peer;15s dial: <nil>
download|linux|isolate n2;crash n2 keep 1000|
download|silent|crash n2 keep 1000|
download|simple|crash n2 keep 1000|1s read: connection reset by peer;1s dial: i/o timeout
unread|linux|crash n2 keep 1000|1s read: connection reset by peer;1s read: EOF;1s write: broken pipe
short-keep-alive|linux|isolate n2|3s read: connection timed out
short-keep-alive|linux|suspend 120s|
default-keep-alive|linux|isolate n2;run 140s|2m30s read: connection timed out
default-keep-alive|linux|isolate n2;suspend 300s|5m2s read: connection timed out
default-keep-alive|linux|crash n2;end faults;propose n1 "x=1"|2s read: connection timed out
no-keep-alive|linux|crash n2;restart n2;end faults;run 1000s|
calls|linux|silence n1 from n2|1s second: <nil>
calls|linux|silence n1 from n2 nth 2|1s first: <nil>
calls|linux|silence n1 from n2 for 5s|1s second: <nil>;6s first: <nil>
calls|linux|silence n1 from n2;run 1s;suspend 910s|1s second: <nil>;15m25s first: connection timed out
calls|linux|isolate n2;run 60s;heal;run 1s|1m1s first: <nil>;1m1s second: <nil>
user-timeout|linux|silence n1 from n2|1s second: <nil>;4s first: connection timed out
END

# The deadlines of the liveness phase do not allow for a long stall, so it ends with the faults.
PROBE=rename
shows 'cluster 1;set rare-stalls 4;run 100ms;stall n1 5s in "file:rename";run 200ms;end faults;run 100ms' \
    '0s a long stall begins: <nil>;0s installed: <nil>'

# finds PROBE FINDING STATEMENT - a default campaign has the finding, and shrinks it to a scenario with that statement.
campaign='run --node ./node.so --nodes 2 --check all,-progress --steps 200 -j 1'
# shellcheck disable=SC2086 # The command has several words.
finds() {
    PROBE=$1
    rm -rf raftsim-out
    expect 1 "$2" $campaign --seeds 1..2000
    cat raftsim-out/*.scn >found.scn
    has found.scn "$3"
}
finds half-done 'the state is half done' 'stall '
is_full || finish
finds late-reply 'the reply to an earlier request' 'suspend '
finds rename 'no such file' 'in "file:rename'
# shellcheck disable=SC2086
exits 0 $campaign --seeds 1..50 --set rare-stalls=0
finish
