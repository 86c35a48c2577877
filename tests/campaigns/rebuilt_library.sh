#!/bin/sh
# rebuilt_library.sh RAFTSIM - a campaign keeps the build that it has loaded, with its symbols and its own dependencies, while `cp`
# overwrites their files.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

echo 'int helper_starts = 1; __attribute__((destructor)) void help(void) { helper_starts++; }' >helper.c
library helper.c libhelper.so
# shellcheck disable=SC2016 # The dynamic linker expands it.
build_node rebuilt live.so -DFAULTY=in_old_build -Wl,--no-as-needed "-L$work" -lhelper '-Wl,-rpath,$ORIGIN'
build_node rebuilt new.so -DFAULTY=in_new_build -O0

start "$raftsim" run --node ./live.so --time 30s -j 2 --no-shrink
wait_for children "$pid" >/dev/null
cp new.so live.so
: >libhelper.so
: >crash-now
ends_with 1
prints ', in in_old_build'
lacks out in_new_build
finish
