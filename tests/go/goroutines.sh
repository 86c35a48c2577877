#!/bin/sh
# goroutines.sh RAFTSIM - Go nodes with goroutines (sdk/go/goroutines.md) are deterministic, obey raftsim's schedule, leak nothing in a
# crash, and report their failures. The transcripts in sdk/go/tests/goroutines show the details; see sdk/tests/script_driver.c.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=sdk/tests/fake_host.sh
. "$root/sdk/tests/fake_host.sh"
require go cc
tests=$root/sdk/go/tests/goroutines
quick_go_builds
GOCACHE=$(go env GOCACHE)
export GOCACHE XDG_CACHE_HOME="$work/a cache"

must() { "$@" >out 2>err || { fail "$*"; cat out err >&2; exit 1; }; }

# ---- the probe ----

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/example" .
# A further closure in each method renumbers the others, which must not change streams.txt.
sed -i 's/^func (.*) \(newProcess\|Receive\|Propose\|DisconnectedFrom\|BeginShutdown\)(.*{$/&\n\tfunc() {}()/' raftsim/goroutines/process.go
equal "$(grep -c 'func() {}()' raftsim/goroutines/process.go)" 5 "the added closures"
cp -R "$tests" "the probe" && cd "the probe" || exit 1
link_with_fake_host "${CC:-cc}" host "$root/sdk/tests/script_driver.c"
must go build -o buildnode raftsim/cmd/buildnode
must ./buildnode

# Line numbers are left out, so that the probe can be edited.
transcripts() {
    for name; do
        PROBE=$name ./host ./libnode.so <"$name.txt" 2>&1 | sed -E 's/([a-z]\.go):[1-9][0-9]*/\1/g' >actual
        diff -u "$name.txt" actual >&2 || fail "$name.txt differs"
    done
}
transcripts calls timing failures options reports deferred locked shared start start-sleeps streams connections outside
(export EXCLUDE=1 && transcripts options)
# This is the default of a module for Go 1.23 or earlier.
GODEBUG=randseednop=0 transcripts calls timing

# ---- each source of nondeterminism ----

sed -n 's/^\t"\([a-z0-9-]*\)": .*/\1/p' sources.go >names
[ "$(wc -l <names)" -gt 15 ] || fail "the sources are not found"
# draw SEED SHUFFLE - a script that runs all sources in a new node.
draw() {
    printf '> reset\n> start 1 %s\n' "$1"
    sed "s/.*/> schedule $2 0 0\\n> run 1 &/" names
}
results() { ./host ./libnode.so | sed -n 's/^0 n1 //p'; }
# differing FILE OTHER - the names of the sources that have a result in OTHER which is not in FILE.
differing() { grep -vxFf "$1" "$2" | cut -d ' ' -f 1 | grep -xFf - names | xargs; }

draw 1 0 | results >first
equal "$(cut -d ' ' -f 1 first)" "$(cat names)" "the sources with a result"
matches first '^seeded-select [abc]*a[abc]*b[abc]*c[abc]*$'
has first 'own-generator 5577006791947779410' # As in any other Go program.
has first 'parent-and-host 4194305 n1 <nil>'
draw 1 0 | GODEBUG=randseednop=0 results >other
equal "$(differing first other)" "" "the results that depend on the process"
{ draw 2 5 && draw 1 0; } | results | tail -n "$(wc -l <names)" >other
equal "$(differing first other)" "" "the results that depend on earlier runs"
# An iteration of a map can begin at only a few places, so one other seed may not be enough.
for seed in $(seq 2 9); do draw "$seed" 0; done | results >other
equal "$(differing first other)" "$(grep ^seeded names | xargs)" "the results that depend on the node's seed"
shuffles() { for seed in $(seq 8); do draw 1 "$seed"; done | results; }
shuffles >shuffled
equal "$(differing first shuffled)" "seeded-select seeded-map seeded-map-on-stack seeded-map-from-init seeded-first-use goroutines" \
    "the results that depend on the schedule"
shuffles | cmp -s - shuffled || fail "the shuffled results depend on the process"

# Shrinking removes events, which must not change the results of unrelated ones.
while read -r name; do
    equal "$(printf '> start 1 1\n> run 1 %s\n' "$name" | results)" "$(grep "^$name " first)" "the result without the other events"
done <names
printf '> start 1 1\n> run 1 seeded-rand\n> run 1 seeded-rand\n> run 1 seeded-select\n> run 1 seeded-select\n' | results >other
equal "$(sort -u other | wc -l)" 4 "the different results of repeated draws"

# ---- crashes ----

{ seq 500 | sed 's/.*/> start 1 &\n> run 1 Block\n> stop 1/' && printf '> start 1 1\n> run 1 Census\n'; } | results | sort | uniq -c >counts
equal "$(xargs <counts)" "1 few goroutines: true, little memory: true 500 sync_async 1" "the output of 500 crashes"

# ---- large buffers ----

{ echo '> start 1 1' && seq 400 | sed 's/.*/> run 1 Buffer/' && echo '> run 1 Collections'; } | results >other
equal "$(cat other)" "few collections: true, bounded memory: true" "the output of 400 buffers"

# ---- refusals ----

command_exits 2 env PROBE=no-reader "$raftsim" run --node ./libnode.so
prints 'the declaration of the node needs raftsim.Reader'
command_exits 2 env PROBE=no-reads "$raftsim" run --node ./libnode.so
prints 'the node has Read, which is never called without raftsim.Reads'
command_exits 2 ./buildnode -x
prints 'unexpected argument "-x"; usage:'

# ---- the example, under raftsim ----

cd ../example || exit 1
if is_full; then seeds=20; else seeds=8; fi
must go build -buildmode=c-shared -o plain.so
expect 2 'this node uses goroutines; build it with: go run raftsim/cmd/buildnode' run --node ./plain.so
must env RAFTSIM="$raftsim" RAFTSIM_SEEDS=1..3 go test .
exits 0 run --node ./libnode.so --seeds "1..$seeds" --check-determinism

# The runtime serves only the thread that has loaded the library. A fuzz target has no worker, which would load it again.
printf 'raftsim-bytes 3 abc ./libnode.so\n3..5\n' >input
build_id=$("$raftsim" --version | sed -n 's/.*build \([^ )]*\).*/\1/p')
for starter in '' "--build=$build_id"; do
    command_exits 0 "$(dirname "$raftsim")/fuzz/fuzz_cluster" --node=./libnode.so ${starter:+"$starter"} input
    has err "raftsim-totals 1 0 "
done

# Tags of the user reach the compiler, as do its errors.
printf '//go:build broken\n\npackage main\n\nvar _ = missing\n' >broken.go
command_exits 1 "../the probe/buildnode" -o broken.so . -- -tags broken
prints 'undefined: missing'
rm broken.go

# build_patched PATCH OUTPUT - builds the example with only that patch.
build_patched() {
    cp "$root/sdk/go/example/node.go" "$root/sdk/go/example/raft.go" .
    apply_patch "$1"
    must go run raftsim/cmd/buildnode -o "$2"
}

build_patched shared_mutex shared.so
exits 0 run --node ./shared.so --seeds "1..$seeds" --check-determinism

build_patched lazy_logger lazy.so
set -- run --node ./lazy.so --steps 300 -j 1 --check-determinism
for SUBJECT in 'main example' '-example example/logger main'; do
    export SUBJECT
    expect 4 'diagnosis: state leaks from one run into the next' "$@" --seeds 1..200
    prints 'usual causes in Go: package variables' 'Options.Subject'
    prints 'a first run delays '
done
for SUBJECT in 'main example -example/logger' '-example/logger/'; do exits 0 "$@" --seeds 1..20; done
unset SUBJECT

# Under the import path of protobuf, the same package is excluded by default.
cp go.mod go.mod.plain
echo 'module google.golang.org/protobuf' >logger/go.mod
must go mod edit -require google.golang.org/protobuf@v1.0.0 -replace google.golang.org/protobuf=./logger
sed -i 's|"example/logger"|logger "google.golang.org/protobuf"|' node.go
must go run raftsim/cmd/buildnode -o lazy.so
exits 0 "$@" --seeds 1..20
mv go.mod.plain go.mod

build_patched calls_under_lock deadlock.so
expect 1 'panic/panicked/deadlock:-Raft.replicate' run --node ./deadlock.so --seeds 1..200 --no-shrink
matches out 'goroutine \[Host.Call, locked at raft.go:[0-9]+\] node.Call \(node.go:[0-9]+\) < Raft.replicate'

build_patched never_times_out stall.so
expect 3 'goroutine [sleep] Raft.Run (raft.go:' run --node ./stall.so --seeds 1..100 -j 1 --no-shrink
finish
