#!/bin/sh
# run.sh RAFTSIM - the Rust template passes its acceptance test, and every event and call of host.h crosses the SDK intact.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require cargo jq
unset CARGO_TARGET_DIR
# Most builds hardly run, and each replaces the whole source.
export CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=1
is_full || export CARGO_PROFILE_DEV_OPT_LEVEL=0
node=target/debug/libnode.so source=src/lib.rs build='cargo build' runner='cargo test'
accept_template
succeeds cargo test -p raftsim --lib

if is_full; then
    succeeds cargo test -p raftsim --doc
    # A panic is a finding whose signature has no numbers.
    apply_patch panic
    builds
    expect 1 'attempt to subtract with overflow (src/lib.rs:' run --node $node --seeds 1..200 --no-shrink
    matches out ' explain panic/[^0-9]*subtract[^0-9]*$'
fi

cp "$sdk/tests/calls/lib.rs" $source
builds
link_with_fake_host "${CC:-cc}" driver "$root/sdk/tests/event_driver.c"
succeeds ./driver $node 0 1 2 3 4
mv out calls
# A backtrace depends on the compiler, so the comparison leaves out the text of a panic that ends an event.
awk '/^(-- |status)/ { is_text = 0 } !is_text { print } /^PANIC lib.rs/ { is_text = 1 }' calls >out
diff "$sdk/tests/calls/expected.txt" out || fail "the calls differ from expected.txt"
matches calls '^index out of bounds: the len is 2 but the index is 3 \(src/lib\.rs:[0-9]+\)$'
matches calls '^node::out_of_bounds \(\./src/lib\.rs:[0-9]+:[0-9]+\)$'
lacks calls 'raftsim::panic'
# shellcheck disable=SC2086 # CC may have several words.
succeeds ${CC:-cc} -I"$root/include" "$sdk/tests/calls/constants.c" -o constants
equal "$(grep '^capabilities ' calls)" "$(./constants)" "the constants and sizes"

# ---- threads ----

cp "$sdk/tests/threads/lib.rs" $source
builds
set -- replay --node $node "$sdk/tests/threads/restart.scn"
expect 0 'wrote entry 2' "$@" --trace
printf '%s\n' 'cluster 2' 'check panic' 'mode manual' 'disconnect n1 from n2' >reset.scn
expect 0 'has lost n2' replay --node $node reset.scn --trace
passes_seeds 20 --nodes 1 --steps 300 --check-determinism
# The SDK's test adds preemption points, although the SDK has a build script.
target=$(uname -m)-unknown-linux-gnu
rm -r scenarios
echo '#[test] fn simulation() { raftsim::Test { seeds: "1..1", options: &["--nodes", "1"], ..Default::default() }.run(); }' \
    >tests/simulation.rs
succeeds cargo test --test simulation
has "target/$target/debug/libnode.so" __sanitizer_cov_trace_pc
expect 0 '20 passed' run --node "target/$target/debug/libnode.so" --seeds 1..20 --nodes 1 --steps 300 --check-determinism
lacks out 'preemption points'
export BUG
BUG=sync
expect 1 'suspect commit-quorum' "$@" --check all,commit-quorum
BUG=panic
expect 1 'the writer gives up (src/lib.rs:' "$@"
# Without defers_status, the status waits for the lock, and is deferred all the same.
BUG=status
exits 0 "$@"
passes_seeds 20 --nodes 1 --steps 300 --check-determinism
unset BUG

# shellcheck source=sdk/rust/tests/replies.sh
. "$sdk/tests/replies.sh"
# shellcheck source=sdk/rust/tests/machine.sh
. "$sdk/tests/machine.sh"
finish
