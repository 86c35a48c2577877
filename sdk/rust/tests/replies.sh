# replies.sh - a part of run.sh: the calls and the record log of a node with threads.
# shellcheck shell=sh disable=SC2154
cp "$sdk/tests/replies/lib.rs" "$source"
builds
export BUG=

# plays CODE TEXT STATEMENT... - replays the statements on three nodes, and looks for the text in the trace.
plays() {
    _exit_code=$1 _shown=$2
    shift 2
    printf '%s\n' 'cluster 3' "$@" >replies.scn
    expect "$_exit_code" "$_shown" replay --node "$node" replies.scn --trace
}

plays 0 'the call to n2 ends: timed out' 'mode manual' 'timer n1' 'timer n1'
prints 'the call to n3 ends: timed out'
plays 0 'the call to n3 ends: connection reset' 'mode manual' 'timer n1' 'disconnect n1 from n3'
lacks out 'the call to n2'
# The node asserts that it serves a request once, and that it gets no reply to the call of an earlier incarnation.
plays 0 passed 'mode manual' 'timer n1' 'duplicate n1 -> n2 append' 'deliver n1 -> n2 append' 'deliver n1 -> n2 append' \
    'deliver n1 -> n3 append' 'crash n1' 'restart n1' 'timer n1' 'deliver n2 -> n1 append-reply' 'deliver n3 -> n1 append-reply' 'settle'
set -- 'propose n1 "x=1"' 'run until acknowledged "x=1" within 1s' 'crash n1 keep 0' 'restart n1' 'propose n1 "y=2"' \
    'run until applied n2 "x=1" "y=2" within 1s' 'run until applied n3 "x=1" "y=2" within 1s'
plays 0 passed "$@"
# The node has no elections, so it makes no progress without n1.
passes_seeds 20 --nodes 3 --steps 300 --check all,-progress --check-determinism
if is_full; then
    preemption='-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 -Cllvm-args=-sanitizer-coverage-trace-pc'
    succeeds env RUSTFLAGS="$preemption" cargo build --target "$target"
    exits 0 run --node "target/$target/debug/libnode.so" --seeds 1..50 --nodes 3 --steps 500 -j 1 --check all,-progress --check-determinism
fi
BUG=sync
plays 1 violation "$@"
