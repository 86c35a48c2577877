#!/bin/sh
# unbuilt_libraries.sh RAFTSIM - a program in the build directory of ./dev has a missing mutant built once. No other program runs ./dev.
# shellcheck source=tests/lib.sh disable=SC2016
. "$(dirname "$0")/../lib.sh"

mkdir -p build/fuzz/mutants
cp "$raftsim" build/raftsim
printf '#!/bin/sh\necho "$*" >>"%s/calls"\ncp "%s/fuzz/$2" "%s/build/fuzz/$2"\n' "$work" "${raftsim%/*}" "$work" >dev
chmod +x dev
raftsim=$work/build/raftsim scenario=$root/fuzz/mutants/scenarios/C01.scn

expect 2 'build or install raftsim again' replay "$scenario"
[ ! -e calls ] || fail "a program outside a build has run ./dev"

: >build/build.ninja
for _ in 1 2; do expect 0 'reproduced the expected violation' replay "$scenario"; done
equal "$(cat calls)" "library mutants/C01.so" "the calls of ./dev"

# This build fails, because the directory of its result is missing.
expect 2 'build or install raftsim again' run --node hosted:raft+relays --seed 1
finish
