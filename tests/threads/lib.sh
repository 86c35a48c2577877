# lib.sh - builds the nodes that test the runtime of threads/. These tests do not run in the build with sanitizers: the runtime and
# its nodes have a C library of their own, and their heaps and stacks are unknown to a sanitizer.
# shellcheck shell=sh
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require jq
nodes=$root/tests/threads/nodes

# exercised OUTPUT LINKER ARGUMENT... - builds nodes/exercised_node.c with the sources or objects of an exercise.
exercised() {
    _output=$1 _linker=$2
    shift 2
    _flags="-fPIC -g -w -D_GNU_SOURCE"
    # shellcheck disable=SC2086 # The compilers and the flags are words.
    {
        [ -e exercised_node.o ] || ${CC:-cc} $_flags -I"$root/include" -I"$root/sdk/c/include" -c "$nodes/exercised_node.c"
        $_linker -shared $_flags -I"$root/include" exercised_node.o "$@" -o "$_output"
    } || { fail "$_output does not build"; exit 1; }
}

# passes_deterministically NODE SEEDS - the node completes its exercise, passes, and repeats each run. Sets $digest.
passes_deterministically() {
    expect 0 "the exercise is done" run --node "$1" --seed 1 --steps 200 --trace
    expect_json 0 "summary.runs == $2" run --node "$1" --seeds "1..$2" --steps 500 --check-determinism -j 2
    digest=$(query summary.digest)
}

# has_same_digest NODE SEEDS - another process, with one worker, has the digest of passes_deterministically.
has_same_digest() { expect_json 0 "summary.digest == \"$digest\"" run --node "$1" --seeds "1..$2" --steps 500 -j 1; }
