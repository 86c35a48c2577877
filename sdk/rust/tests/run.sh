#!/bin/sh
# run.sh RAFTSIM [--full] - the Rust template passes its acceptance test, and every event and call of host.h crosses the SDK intact.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require cargo
unset CARGO_TARGET_DIR
node=target/debug/libnode.so source=src/lib.rs build='cargo build' runner='cargo test'
accept_template
succeeds cargo test -p raftsim --lib

if $is_full; then
    succeeds cargo test -p raftsim --doc
    # A panic is a finding whose signature has no numbers.
    edit "$sdk/template/$source" $source 's/^    fn start_election(.*/& let _ = 1 - self.term;/'
    builds
    expect 1 'attempt to subtract with overflow (src/lib.rs:' run --node $node --seeds 1..20 --no-shrink
    matches out '--known file: panic/[^0-9]*subtract[^0-9]* \|'
fi

cp "$sdk/tests/calls/lib.rs" $source
builds
compile_files -w "$sdk/tests/calls/driver.c"
# shellcheck disable=SC2086 # CC may have several words.
succeeds ${CC:-cc} ./*.o "$PWD/$node" -o driver
succeeds ./driver
diff "$sdk/tests/calls/expected.txt" out || fail "the calls differ from expected.txt"
equal "$(sed -n 's/^log \(capabilities \)/\1/p' out)" "$(grep '^capabilities ' out)" "the constants and sizes"
matches err '^index out of bounds: the len is 2 but the index is 3 \(src/lib\.rs:[0-9]+\)$'
if ! grep -q 'a backtrace needs Rust 1.65' err; then
    matches err '^node::out_of_bounds \(\./src/lib\.rs:[0-9]+:[0-9]+\)$'
    lacks err 'raftsim::panic'
fi
finish
