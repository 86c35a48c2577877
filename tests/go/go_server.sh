#!/bin/sh
# go_server.sh RAFTSIM - a whole server runs with a driver of package server. The correct one passes, each injected bug is found, and a
# race shrinks to a few statements that name its place. The server is in sdk/go/tests/server.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
case $(go env GOVERSION) in go1.2[5-7]*) ;; *) skip "this test needs Go 1.25 to 1.27" ;; esac
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/server" . && cp "$root/sdk/go/example/raft.go" server && cd server || exit 1
go run raftsim/cmd/buildnode || { fail "the build"; exit 1; }
set -- --node ./libnode.so

exits 0 run "$@" --seeds 1..20 --check-determinism
is_full && exits 0 run "$@" --seeds 21..400
command_exits 2 env DRIVER=incomplete "$raftsim" run "$@"
prints 'needs Packages, ElectionTimeout, Start, Write and Read'

# The server's output goes only to the trace.
exits 0 replay reads.scn "$@"
lacks err 'the server has started'
expect 0 'the server has started' replay reads.scn "$@" --trace

export BUG
while IFS='|' read -r BUG text; do expect 1 "$text" replay reads.scn "$@"; done <<'END'
no-start|cannot start: no luck
exit|its last output was: the last words
short-value|a value is corrupt
compaction|the stored values have changed
local-read|violation linearizable-reads
empty-read|a linearizable read lacks a value
all-lead|two leaders in one term
END
BUG=''
cp "$root/sdk/go/tests/backtrace_test.go" ../raftsim/internal/backtrace
command_exits 0 go test -vet=off raftsim/internal/backtrace

command_exits 0 env DRIVER=operator "$raftsim" replay replacement.scn "$@" --trace
prints 'transfers to n3' 'n1 has left the cluster' 'joins with 0 files'
equal "$(grep -c 'joins with' out)" 1 "the replacements"
echo 'expect down n1' >unmet.scn
command_exits 1 env DRIVER=operator "$raftsim" replay unmet.scn "$@"

# The scenario hides its race among further requests and faults.
exits 0 replay race.scn "$@"
BUG=early-index
exits 0 shrink race.scn "$@" -o short.scn
has short.scn 'in "Server.yield'
[ "$(grep -c '^at ' short.scn)" -le 10 ] || fail "the scenario is long: $(cat short.scn)"
exits 0 replay short.scn "$@"

if is_full; then
    expect 1 "server.go:$(grep -n 'A checkpoint before this line' server.go | cut -d : -f 1)" run "$@" --nodes 3 --seeds 1..5000
fi

# The unedited driver and server of 0.7.0 work with the current SDK.
released=$root/tests/compat/released/5884eeef BUG=''
cd .. && rm -r server && tar -xzf "$released/server.tar.gz" && cd server || exit 1
command_exits 0 go run raftsim/cmd/buildnode
exits 0 run "$@" --seeds 1..3
command_exits 0 env DRIVER=operator "$raftsim" replay replacement.scn "$@"
BUG=local-read
expect 1 'violation linearizable-reads' replay reads.scn "$@"
finish
