#!/bin/sh
# known_bugs.sh RAFTSIM - each scenario in scenarios/bugs reproduces its bug in the mutant that has it, and in no correct node.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../../tests/e2e/lib.sh"

# A scenario's name starts with the id of its mutant.
count=0
for scenario in "$root"/scenarios/bugs/*.scn; do
    name=${scenario##*/}
    count=$((count + 1))
    expect_json 1 "map(select(.scenario | endswith(\"/$name\")) | .answer) == [\"HERE\"]" check-node --known-bugs "mutant:${name%%-*}"
    matches "$scenario" '^found "[^"]*" 20[0-9][0-9] "https://'
done
[ "$count" -ge 40 ] || fail "only $count bugs"

library "$root/examples/minimal/minimal.c" minimal.so
library "$root/tests/compat/released/f9b74b4/node/callbacks.c" callbacks.so
for node in naive ./minimal.so ./callbacks.so; do
    expect_json 0 "length == $count and (map(select(.answer == \"not here\")) | length) >= 20" check-node --known-bugs $node
done
expect_json 0 "length == $count and all(.answer == \"not here\")" check-node --known-bugs raft

# A violation before the decisive action is another bug.
expect_json 0 'map(select(.scenario | contains("/P03-")))[0] | .answer == "cannot be told" and (.reason | contains("promise-durable"))' \
    check-node --known-bugs mutant:P01

# A crash fails the command, but reproduces no known bug.
edit "$root/examples/minimal/minimal.c" dying.c 's/^static void commit_to(.*/&\n    if (index > 1) __builtin_trap();/'
library dying.c dying.so
expect_json 1 'all(.answer != "HERE")' check-node --known-bugs ./dying.so
exits 1 check-node --known-bugs ./dying.so
matches out '/E02-.* --node ./dying.so --trace$'
finish
