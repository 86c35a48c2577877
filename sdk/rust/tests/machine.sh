# machine.sh - a part of run.sh: the module `machine` has the layout of machine.h, and each kind of machine passes or fails as it should.
# shellcheck shell=sh disable=SC2154
succeeds cargo test -p raftsim --lib prints_layout -- --nocapture
{
    echo '#include <raftsim/machine.h>'
    sed -n 's/^.*assert(\(.*\));$/_Static_assert(\1, "the Rust SDK differs");/p' out
} >layout.c
matches layout.c 'machine_impl, applied'
# shellcheck disable=SC2086 # CC may have several words.
succeeds ${CC:-cc} -I"$root/include" -fsyntax-only layout.c
# shellcheck disable=SC2013 # The names are single words.
for flag in $(sed -n '/^enum machine_support/,/^}/s/^ *\(MACHINE_[A-Z_]*\) = .*/\1/p' "$root/include/raftsim/machine.h"); do
    [ "$flag" = MACHINE_HAS_ALL ] || has layout.c "($flag =="
done

# exports ARGUMENT - builds that kind of machine, which passes.
exports() {
    { cat "$sdk/tests/machine/lib.rs" && echo "raftsim::export_machine!($1);"; } >"$source"
    builds
    export BUG=
    exits 0 check-machine "$node"
    exits 0 run --machine "$node" --seeds 1..4 --steps 500 -j 1 --no-shrink --check-determinism
}

# finds BUG TEXT
finds() {
    BUG=$1
    expect 1 "$2" run --machine "$node" --seeds 1..500 -j 1 --no-shrink
}

exports Registers
finds load 'violation machine-snapshot'
finds clock 'has state "registers ['
finds invariant 'the registers are worn'
finds reply 'violation contract'
finds panic 'is stuck'
prints src/lib.rs:
expect_json 1 'finding.signature == "aborted/SIGABRT/panic: register N is stuck"' run --machine "$node" -j 1 --no-shrink

exports 'store Registers<RecordLog>'
finds sync 'but recovered only index'
finds open 'No such file or directory'

exports 'threaded store Registers<StateFile>'
finds sync 'but recovered only index'
finds panic 'is stuck (src/lib.rs:'

if is_full; then
    exports 'threaded Registers'
    finds load 'violation machine-snapshot'
fi
