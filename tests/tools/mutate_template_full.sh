#!/bin/sh
# mutate_template_full.sh RAFTSIM - the benchmark of mechanical mutants tells a finding, a survivor and a compiler error apart, and resumes.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 rustc
tool=$root/tools/benchmarks/mutate_template.py

"$tool" --list >candidates
# number PATTERN - prints the number of the first candidate that matches.
number() { grep -E -m 1 -e "$1" candidates | awk '{ print $1 }'; }
unsynced=$(number 'drop save_vote:.*sync')
equivalent=$(number 'flip on_vote:.*self.vote <= 0')
invalid=$(number 'drop on_append:.*take_while')

# benchmark CODE RAFTSIM
benchmark() { command_exits "$1" "$tool" --raftsim "$2" --cache cache --seeds 50 --only "$unsynced" "$equivalent" "$invalid"; }
benchmark 0 "$raftsim"
matches out "^ *$unsynced violation at seed "
matches out "^ *$equivalent survived: "
prints "2 mutants: 1 violation, 0 stall, 0 crash, 0 hang, 0 undecided, 1 survived" "1 candidates did not compile"

mv out first
touch before
benchmark 0 "$raftsim"
cmp -s first out || fail "the resumed benchmark has other results"
equal "$(find cache -newer before '(' -name '*.so' -o -name '*.json' ')')" "" "the files that were made again"

# Neither the results of another build nor a program that fails may count as survivors.
benchmark 1 /bin/false
prints "exited with 1 and no finding"
finish
