#!/bin/sh
# benchmark_fuzzer.sh RAFTSIM - every patch of fuzz/rare still compiles, and the benchmark counts findings and misses.
# With --earlier, it lists the bugs that have become rarer.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 patch

# This compiler does not optimise. It skips the build with counters, because this fuzzer runs a campaign of the correct core.
# shellcheck disable=SC2016 # The scripts expand their own arguments.
printf '%s\n' '#!/bin/sh' 'case $* in *-fsanitize-coverage=*) exit ;; esac' "exec ${CC:-cc}"' "$@" -O0 ${FLAGS:-}' >compiler
printf '%s\n' '#!/bin/sh' "exec '$raftsim' run --seeds 1..100000000 -j 1" >fuzzer
chmod +x compiler fuzzer
set -- "$root/tools/benchmarks/benchmark_fuzzer.py" --raftsim "$raftsim" --fuzzer ./fuzzer --compiler "$work/compiler"

command_exits 0 env FLAGS=-fsyntax-only "$@" --trials 0 "$root"/fuzz/rare/*.patch
equal "$(grep -c ' 0 of 0 |$' out)" "$(find "$root/fuzz/rare" -name '*.patch' | wc -l)" "the bugs that build"

{ echo 'signature: leader-completeness/' && cat "$root/tests/tools/nodes/votes_for_stale_log.patch"; } >stale-vote.patch
command_exits 0 "$@" --trials 1 --seconds 2 stale-vote.patch
matches out '^\| stale-vote \| [0-9.]+ s, 1 of 1 \| over [0-9]+ s, 0 of 1 \|$'

# The earlier commit is this one. The program `blind` has lost all checks but one.
mkdir -p earlier/build
ln -s "$raftsim" earlier/build/raftsim
ln -s "$root/raft" "$root/sdk" "$root/include" earlier
printf '%s\n' '#!/bin/sh' '[ "$*" != "list checks" ] || exec echo client-order' "exec '$raftsim'"' "$@"' >blind
chmod +x blind
command_exits 3 "$@" --earlier earlier --trials 1 --seconds 2 --raftsim ./blind hosted:P01
matches out '^rarer: hosted:P01, from [0-9.]+ \([0-9]+\) to 0.0 \(0\)$'
# Two equal programs could differ on a busy machine, so now the earlier one is blind.
ln -sf "$work/blind" earlier/build/raftsim
command_exits 0 "$@" --earlier earlier --trials 1 --seconds 1 stale-vote.patch hosted:raft
prints "too few findings to judge: hosted:raft" "0 rarer"
command_exits 1 "$@" --earlier earlier hosted:unknown
prints "hosted:unknown was not compared"

sed -i 1d stale-vote.patch
command_exits 1 "$@" stale-vote.patch
prints "has no line 'signature:'"
finish
