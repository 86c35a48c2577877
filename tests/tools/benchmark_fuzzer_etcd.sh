#!/bin/sh
# benchmark_fuzzer_etcd.sh RAFTSIM - each sed script of fuzz/rare still changes etcd's raft, which builds with and without counters.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 go

set -- "$root/tools/benchmarks/benchmark_fuzzer.py" --raftsim "$raftsim"
command_exits 0 "$@" --trials 0 "$root"/fuzz/rare/*.sed
matches out ' 0 of 0 \|$'

printf '%s\n' '# file: raft.go' '# signature: panic/' '/no such line/d' >nothing.sed
command_exits 1 "$@" nothing.sed
prints 'does not change raft.go'
finish
