#!/bin/sh
# help.sh RAFTSIM - the help, the version and the lists of names.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

expect 0 "usage" --help
expect 0 "Examples:" run --help
expect 0 "Examples:" help replay
expect 0 "raftsim 0." --version
expect 0 "commit-quorum" list
expect 0 "leader-append-only" list checks
expect 0 "deliver NODE -> NODE [TYPE] [nth NTH]" list statements
exits 0 list settings
matches out '^election-timeout +150ms\.\.300ms'

# A new user's commands and options come first.
exits 0 --help
equal "$(sed -n 's/^  \([a-z][a-z-]*\)  .*/\1/p' out | head -n 3 | xargs)" "new-node check-node run" "the first commands"
prints "new-node LANGUAGE DIR" "new-node server DIR" "lab DIR" "Measure raftsim itself: bench, detect"
expect 0 "  raftsim run --node ./libnode.so " run --quiet -h
prints "run --help' for all options"
equal "$(grep -c '^  -' out)" 10 "the number of options of run -h"
equal "$(grep -m 1 '^  -' out | cut -d ' ' -f 3)" --node "the first option"
expect 0 "--no-fork" replay -h
expect 0 "--max-undecided" run -q --help

# Long lists have groups.
exits 0 run --help
prints "Execution:" "Cluster:" "Checks:" "Output:" "Debugging:"
# Coverage points have two names: `list sometimes` prints the keys of the JSON summary.
expect 0 "recovered from corruption" list coverage
points=$(wc -l <out)
expect 0 "recovered from damage" list sometimes
equal "$(wc -l <out)" "$points" "the number of coverage points"

for command in run merge detect explore fuzz replay shrink keep report bench check-node check-machine new-node lab adapters line-coverage fmt list completions; do
    expect 0 " $command" --help
    expect 0 "usage: raftsim $command" help $command
    ! grep -E '^.{101}' out || fail "the help of $command is wider than 100 columns"
done
finish
