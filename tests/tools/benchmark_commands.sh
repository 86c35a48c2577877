#!/bin/sh
# benchmark_commands.sh RAFTSIM - the benchmark of commands runs its rows, and compares two builds.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 make patch
benchmark=$root/tools/benchmarks/benchmark_commands.py

command_exits 0 "$benchmark" "$raftsim" --templates c --trials 1 --work projects \
    --rows run-1 run run-63 replay-1 replay check-node find shrink keep report merge-1 merge
matches out '^c +run +[0-9.]+ s +[0-9]+ MB +[0-9.]+ .*/step$'
matches out '^c +merge +[0-9.]+ s +[0-9]+ MB$'
command_exits 0 "$benchmark" "$raftsim" "$raftsim" --templates c --rows keep --work projects
matches out '^c +keep .* \| .* [0-9.]+x$'

# A command that fails has no time.
command_exits 1 "$benchmark" /bin/false --templates c --rows run-1
prints 'exit status 1'
finish
