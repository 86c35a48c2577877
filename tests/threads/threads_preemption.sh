#!/bin/sh
# threads_preemption.sh RAFTSIM - time passes while a thread polls, the same in every run, and an endless loop is a finding. With
# trace-pc, races between Rust's locks are found; without it, a campaign warns.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require rustc
warnings='records("warning") | map(select(.kind == "preemption"))'

# polls_deterministically NODE CASE - the exercise ends, and its runs repeat in one process and in another.
polls_deterministically() {
    export CASE="$2"
    expect 0 "the exercise is done" replay --node "$1" second.scn --trace
    set -- run --node "$1" --seeds 1..3 --nodes 1 --steps 100
    expect_json 0 "$warnings == []" "$@" --check-determinism -j 1
    expect_json 0 "summary.digest == \"$(query summary.digest)\"" "$@" -j 2
}

# ---- without the flag ----

exercised plain.so "${CC:-cc}" -O0 "$nodes/spinning_exercise.c"
polls_deterministically ./plain.so lock
if [ "$(uname -m)" = x86_64 ]; then
    polls_deterministically ./plain.so flag
    polls_deterministically ./plain.so spin-lock
fi
printf '%s\n' 'cluster 1' 'run 4s' >long.scn
export CASE=long
expect 0 "the exercise is done" replay --node ./plain.so long.scn --trace
printf '%s\n' 'cluster 1' 'run 100ms' >once.scn
export CASE=compute
expect 0 "the exercise is done" replay --node ./plain.so once.scn --trace

# ---- with it, in the Raft too, which formats labels only if it is tracing ----

rm exercised_node.o
CC="${CC:-cc} -fsanitize-coverage=trace-pc"
exercised blocks.so "$CC" -O0 "$nodes/spinning_exercise.c"
CC=${CC% *}
polls_deterministically ./blocks.so count
polls_deterministically ./blocks.so spin-lock
for seed in 1 2 3 4 5; do
    set -- run --node ./blocks.so --seed $seed --nodes 3 --steps 300 -v
    exits 0 "$@"
    expect 0 "$(grep -o 'digest [0-9a-f]*' out)" "$@" --trace
done
export CASE=race
expect_json 1 'finding.signature | endswith("required")' run --node ./blocks.so --seeds 1..1000 --out race
expect 1 "stalls for" replay --node ./blocks.so "$(query finding.scenario)" --trace
exits 0 run --node ./plain.so --seeds 1..20
export CASE=endless
expect 1 "keeps running without waiting" replay --node ./blocks.so second.scn
prints "busy loop" "poll_and_count"

# A start does not end in the middle of a computation, and does end although a thread spins.
library "$nodes/recovering_node.c" recovering.so -fsanitize-coverage=trace-pc
for CASE in compute spin; do exits 0 replay --node ./recovering.so second.scn; done

# ---- Rust ----

# racing_machine OUTPUT FLAG... - builds the state machine of nodes/rust_races.rs.
racing_machine() {
    _output=$1
    shift
    rustc --edition 2024 --crate-type staticlib "$@" "$nodes/rust_races.rs" || exit 1
    library "$nodes/racing_machine.c" "$_output" -Wl,-u,race librust_races.a -Wl,--gc-sections -Wl,--strip-debug
}
racing_machine rust_blocks.so -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 -Cllvm-args=-sanitizer-coverage-trace-pc
export CASE=race
expect 1 "both threads have claimed it" run --machine ./rust_blocks.so --seeds 1..500 --no-shrink
lacks out "preemption points"
export CASE=deadlock
expect 1 "call blocks" run --machine ./rust_blocks.so --seeds 1..500 --no-shrink

racing_machine rust_plain.so
set -- run --machine ./rust_plain.so --seeds 1..4 --steps 300 -j 2
expect_json 0 "$warnings | length == 1 and (.[0].text | contains(\"rust_plain.so\") and contains(\"trace-pc\"))" "$@"
expect 3 "almost no preemption points" "$@" --warnings-as-errors
finish
