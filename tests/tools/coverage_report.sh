#!/bin/sh
# coverage_report.sh RAFTSIM - `raftsim line-coverage` reports the unreached lines of a project in Go or Rust and of its library, with the
# counts of all workers, and explains what it cannot do. A Go node can also have the counters of the fuzzer.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc cargo jq
command -v llvm-cov-22 >/dev/null || require llvm-cov
quick_go_builds
unset CARGO_TARGET_DIR
export CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=0 # Line counters need neither.
report='raftsim-out/line-coverage'

rejects "neither go.mod nor Cargo.toml" line-coverage
rejects "--path needs the name of an adapter" line-coverage --path .
rejects "--library is for a project" line-coverage etcd-raft --library raft
rejects "unknown adapter 'none'" line-coverage none
rejects "cannot add counters to libraft" line-coverage libraft
rejects "cannot add counters to libraft" adapters build libraft --fuzz

# workers_add_up FUNCTION - FUNCTION prints how often the last campaign has started a node.
workers_add_up() {
    expect 0 '10 passed' line-coverage --seeds 1..10 --nodes 3 --profile calm --steps 200
    first=$($1)
    expect 0 '30 passed' line-coverage --seeds 11..40 --nodes 3 --profile calm --steps 200
    second=$($1)
    expect 0 '40 passed' line-coverage --seeds 1..40 --nodes 3 --profile calm --steps 200 -j 2
    [ "$first" -ge 30 ] || fail "10 runs of 3 nodes counted '$first' starts"
    equal "$($1)" "$((first + second))" "the starts in two workers"
}

# ---- Go ----

mkdir "a node"
exits 0 new-node go "a node/go"
cd "a node/go" || exit 1
mkdir ../library
printf 'module example.com/library\ngo 1.19\n' >../library/go.mod
cat >../library/library.go <<'END'
package library

func Check(id uint64) {
	if id > 100 {
		// No cluster is that large.
		panic("never")
	}
}
END
go mod edit -require example.com/library@v0.0.0 -replace example.com/library=../library
apply_patch go_calls_library --output=checked.go
rm node.go
# shellcheck disable=SC2317 # workers_add_up calls it.
go_starts() { sed -n 's/.*library.go:4\..* //p' "$report/profile.txt"; }
workers_add_up go_starts
matches out '^ +2 +1 +50.0 %  example.com/library/library.go$'
matches out ' %  node/checked.go$'
lacks out ' raftsim/'
equal "$(grep '^example.com/.*:' $report/unreached.txt | tr -d '\t')" 'example.com/library/library.go:6:panic("never")' "the library's lines"
expect_json 0 'summary.runs == 1' line-coverage --seed 1
has err ' %  total'
rejects "the node uses no such Go package or crate" line-coverage --library example.com/other

# With the documented flags, `fuzz` finds counters, and the runs stay the same. Its targets are stand-ins that exit at once.
exits 0 run --node $report/node.so --seeds 1..5 --format json
digest=$(query summary.digest)
grep '^go build -tags raftsim_fuzz' "$root/docs/topics/fuzzing.md" | sed 's/LIBRARY/example.com\/library/' >build.sh
command_exits 0 sh -e build.sh
expect_json 0 "summary.digest == \"$digest\"" run --node ./libnode.so --seeds 1..5
mkdir -p bin/fuzz && cp "$raftsim" bin/raftsim && ln -s /bin/true bin/fuzz/fuzz_cluster && ln -s /bin/true bin/fuzz/fuzz_actions
command_exits 3 bin/raftsim fuzz --node ./libnode.so
lacks err "no coverage counters"
command_exits 3 bin/raftsim fuzz --node $report/node.so
has err "no coverage counters"

# A finding does not end the campaign, and decides the exit status.
sed -i 's/id > 100/id > 4/' ../library/library.go
expect 1 ' %  total' line-coverage --seeds 1..10 --nodes 3..5
matches out '^[1-9] passed, [2-9] failed'
lacks $report/unreached.txt 'panic("never")'

rm raftsim/line_counters.go
expect 3 "needs the file line_counters.go" line-coverage --seed 1
echo error >>checked.go
expect 5 "the build failed" line-coverage

# ---- Rust ----

cd "$work" || exit 1
exits 0 new-node rust "a node/rust"
cd "a node/rust" || exit 1
mkdir ../library/src
printf '[package]\nname = "my-library"\nversion = "0.1.0"\n' >../library/Cargo.toml
cat >../library/src/lib.rs <<'END'
pub fn check(id: u64) {
    if id > 100 {
        // No cluster is that large.
        panic!("never");
    }
}
END
sed -i 's|^raftsim = .*|&\nmy-library = { path = "../library" }|; s/^opt-level = 1/opt-level = 0/' Cargo.toml
apply_patch rust_calls_library
# Tools that cannot read the counters are refused before the build. This rustc has none of its own.
mkdir "$work/unusable"
for tool in llvm-profdata $(seq -f 'llvm-profdata-%g' 14 40); do ln -s /bin/false "$work/unusable/$tool"; done
# shellcheck disable=SC2016 # The script expands them.
printf '#!/bin/sh\n[ "$1" = --print ] && echo /nonexistent || exec "%s" "$@"\n' "$(command -v rustc)" >"$work/unusable/rustc"
chmod +x "$work/unusable/rustc"
command_exits 2 env PATH="$work/unusable:$PATH" "$raftsim" line-coverage
prints "rustup component add llvm-tools"
[ ! -e target ] || fail "the node was built before the tools were checked"
# shellcheck disable=SC2317 # workers_add_up calls it.
rust_starts() { sed -n '\|^SF:.*/library/src/lib.rs|,/^end_of_record/s/^DA:1,//p' "$report/lcov.info"; }
workers_add_up rust_starts
has err Finished
matches out '^ +3 +1 +66.7 %  my_library/lib.rs$'
matches out ' %  node/lib.rs$'
lacks out ' raftsim/'
equal "$(grep '^my_library/.*:' $report/unreached.txt | tr -d ' ')" 'my_library/lib.rs:4:panic!("never");' "the library's lines"
finish
