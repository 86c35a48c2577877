#!/bin/sh
# go_server.sh RAFTSIM - a whole server runs with a driver of package server. The correct one passes, each injected bug is found, and a
# race shrinks to a few statements that name its place. The server is in sdk/go/tests/server.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/server" . && cp "$root/sdk/go/example/raft.go" server && cd server || exit 1
go run raftsim/cmd/buildnode || { fail "the build"; exit 1; }
set -- --node ./libnode.so

export BUG='' DRIVER=''
exits 0 run "$@" --seeds 1..12 --check-determinism
exits 0 replay bugs leaders.scn early.scn "$@"
command_exits 0 env HEARTBEATS=1 "$raftsim" replay bugs/no-deadline.scn "$@"
for DRIVER in plain 'setup short-values disk-faults' 'ordered short-values'; do exits 0 run "$@" --seeds 1..6; done

while IFS='|' read -r DRIVER text; do expect 2 "$text" run "$@"; done <<'END'
incomplete|needs Put and Get
ordered incomplete|needs both Write and Read
tiny-values|needs a ValueMax from 8 to 65536
ordered tiny-values|needs a ValueMax from 48 to 65536
sessions|can have only the Capabilities
END

DRIVER=''
while IFS='|' read -r BUG text; do expect 1 "$text" replay "bugs/$BUG.scn" "$@"; done <<'END'
repeated-forward|one write has two revisions
late-reply|get n2 k1 returns v1
early-condition|k1 absent -> v2 succeeds
skipped-at-stop|local-get n2 k2
unwatched-delete|has skipped an earlier change: delete n2 k1
no-deadline|local-get n2 k1 returns absent
local-read|get n3 k1
END
BUG=all-lead
expect 1 'violation election-safety' replay early.scn "$@"
BUG=''

# Only a setup phase keeps maintenance from a cluster that has stored nothing.
exits 0 replay early.scn "$@" --trace
sed '/restart n1/q' out >first-start
has first-start 'compact has ended'
DRIVER=setup
exits 0 replay early.scn "$@" --trace
sed '/restart n1/q' out >first-start
lacks first-start 'compact begins'

DRIVER=harsh-disk
exits 0 replay disk.scn "$@" --trace
prints 'hits data/store' 'has lost its term and vote permanently'

DRIVER=dead-maintenance
exits 0 run "$@" --seeds 1..10 --set compact=1
prints 'note: compact never succeeded' 'its commonest error: 404 Not Found'

DRIVER=''
printf '%s\n' 'run 2s' 'call n1 compact' 'run 1s' >call.scn
expect 0 'call n1 compact succeeds' replay call.scn "$@" --trace
DRIVER=asserting
expect 1 'the sum is wrong' replay call.scn "$@"
exits 0 run "$@" --seeds 1..10 --set compact=0
expect 1 'violation key-value' run "$@" --seeds 1..10 --set compact=1 --no-shrink

# The other tests use Write and Read.
DRIVER=ordered
exits 0 replay repeated.scn "$@"
BUG=repeated-forward
expect 1 'violation exactly-once' replay repeated.scn "$@"
command_exits 0 env DRIVER='ordered repeats' "$raftsim" replay repeated.scn "$@"
BUG=''

# The server's output goes only to the trace.
exits 0 replay reads.scn "$@"
lacks err 'the server has started'
expect 0 'the server has started' replay reads.scn "$@" --trace

while IFS='|' read -r BUG check text; do
    exits 1 replay reads.scn "$@"
    prints "violation $check" "$text"
done <<'END'
no-start|panic|cannot start: no luck
exit|panic|its last output was: the last words
short-value|state-machine-safety|a value is corrupt
compaction|state-machine-safety|, and now has
local-read|linearizable-reads|a stale read
empty-read|linearizable-reads|a linearizable read lacks a value
all-lead|election-safety|were both elected leader
END

# The scenarios and known findings of 0.7.0 name these findings as panics.
printf 'panic/panicked/server:-%s | known\n' the-stored-values-have-changed two-leaders-in-one-term >former.txt
for row in 'compaction|the stored values have changed' 'all-lead|two leaders in one term'; do
    BUG=${row%|*}
    { echo "title \"n1 was stopped by raftsim (server: ${row#*|})\""; cat reads.scn; echo 'expect violation panic'; } >former.scn
    exits 0 replay former.scn "$@"
    "$raftsim" run "$@" --seeds 1..4 --nodes 3 --set compact=1 --known former.txt --no-shrink --keep-going >out 2>err
    prints ' x panic/panicked/server:-'
done
BUG=''
cp "$root/sdk/go/tests/backtrace_test.go" ../raftsim/internal/backtrace
command_exits 0 go test -vet=off raftsim/internal/backtrace

command_exits 0 env DRIVER='ordered operator' "$raftsim" replay replacement.scn "$@" --trace
prints 'transfers to n3' 'n1 has left the cluster' 'joins with 0 files'
equal "$(grep -c 'joins with' out)" 1 "the replacements"
echo 'expect down n1' >unmet.scn
command_exits 1 env DRIVER='ordered operator' "$raftsim" replay unmet.scn "$@"

# The scenario hides its race among further requests and faults.
exits 0 replay race.scn "$@"
BUG=early-index
exits 0 shrink race.scn "$@" -o short.scn
has short.scn 'in "Server.yield'
[ "$(grep -c '^at ' short.scn)" -le 10 ] || fail "the scenario is long: $(cat short.scn)"
still_fails short.scn "$@"

if is_full; then
    expect 1 "store.go:$(grep -n 'A checkpoint before this line' store.go | cut -d : -f 1)" run "$@" --nodes 3 --seeds 1..5000
fi
finish
