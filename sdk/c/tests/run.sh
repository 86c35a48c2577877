#!/bin/sh
# run.sh RAFTSIM - tests the C SDK and its template. tests/nodes/hosted_core covers the rest of host.h in C.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require make
node=./libnode.so source=node.c build=make runner='make test'

link_with_fake_host "${CC:-cc}" test_sdk -I"$sdk/include" "$sdk/tests/test_sdk.c"
succeeds ./test_sdk

# The headers are part of other people's code, which may be older.
# shellcheck disable=SC2086 # CC may have several words.
succeeds ${CC:-cc} -std=c11 -pedantic-errors -fsyntax-only -I"$root/include" -I"$sdk/include" "$sdk/template/node.c"

accept_template
keeps_finding commit

succeeds make -C "$sdk" install PREFIX="$work/installed prefix"
apply_patch panic --output=panic.c
# shellcheck disable=SC2086
succeeds ${CC:-cc} -shared -fPIC -I"$work/installed prefix/include" panic.c -o panic.so
command_exits 1 "$work/installed prefix/bin/raftsim-test" ./panic.so --no-shrink
prints "commit is 7"
exits 1 replay --trace raftsim-out/panic.so-*.run
prints 'commit is 7' 'panic.so(+0x'
finish
