#!/bin/sh
# capability_patches.sh RAFTSIM - the guide's patches for reads and membership changes apply together in either order, and that node passes.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require patch

# combine OUTPUT PATCH... - applies the patches to a copy of the sample.
combine() {
    output=$1
    shift
    cp "$root/sdk/c/template/node.c" "$output"
    for name; do
        patch --quiet --force --fuzz=0 "$output" "$root/examples/capabilities/$name.patch" || fail "$name.patch does not apply to $output"
    done
}

combine reads_first.c reads membership
combine membership_first.c membership reads
cmp reads_first.c membership_first.c || fail "the order of the patches matters"

library reads_first.c both.so -I"$root/sdk/c/include"
expect 0 '100 passed' run --node ./both.so --seeds 1..100 --warnings-as-errors
matches out '^achieved: .* [1-9][0-9]* reads'
lacks out 'never exercised'
finish
