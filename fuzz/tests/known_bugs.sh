#!/bin/sh
# known_bugs.sh RAFTSIM - each scenario in scenarios/bugs reproduces its bug in the mutant that has it, also through host.h,
# and in no correct node.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"

# reproduces NODE - the scenario $name finds its bug in the node. If its rule is an early warning, that bug is only suspected.
reproduces() {
    "$raftsim" check-node --known-bugs "$1" --format json >out 2>err
    equal $? "$(query 'if any(.outcome == "violation" or .outcome == "aborted") then 1 else 3 end')" "the status of $1"
    holds "map(select(.scenario | endswith(\"/$name\")) | .answer ==
        (if .outcome == \"suspect\" or .warnings != [] then \"suspected\" else \"HERE\" end)) == [true]"
}

# Through host.h, a scenario is inconclusive only if it needs a capability that the core does not declare there.
expect_json 0 'all(.answer == "not here" or (.reason | test("^needs [^:]*$")))' check-node --known-bugs hosted:raft
query 'map(select(.answer == "not here") | .scenario)[]' >conclusive
exits 0 list nodes
mv out nodes

# A scenario's name starts with the id of its mutant.
count=0 hosted_count=0
for scenario in "$root"/scenarios/bugs/*.scn; do
    name=${scenario##*/}
    id=${name%%-*}
    count=$((count + 1))
    matches "$scenario" '^found "[^"]*" 20[0-9][0-9] "https://'
    if ! grep -q "^hosted:$id " nodes || ! grep -qF "/$name" conclusive; then
        reproduces "mutant:$id"
        continue
    fi
    hosted_count=$((hosted_count + 1))
    # check-node replays all scenarios, so most of them are only replayed alone.
    if ! is_full && [ $((hosted_count % 5)) -ne 0 ]; then
        "$raftsim" replay "$scenario" --node "hosted:$id" >out 2>&1
        matches out '^FAIL '
        continue
    fi
    reproduces "hosted:$id"
    if is_full; then reproduces "mutant:$id"; fi
    # A lower level may be too low for the scenario, but must not hide the bug.
    for level in 0 1 2; do
        "$raftsim" replay "$scenario" --node "hosted:$id" --level $level >out 2>&1
        matches out '^(FAIL|skip) '
    done
done
[ "$hosted_count" -ge 51 ] || fail "only $hosted_count bugs are reproduced through host.h"
[ "$count" -ge 40 ] || fail "only $count bugs"

library "$root/examples/minimal/minimal.c" minimal.so
library "$root/tests/nodes/blocking_adapter/callbacks.c" callbacks.so
for node in naive ./minimal.so ./callbacks.so; do
    expect_json 0 "length == $count and (map(select(.answer == \"not here\")) | length) >= 20" check-node --known-bugs $node
done
expect_json 0 "length == $count and all(.answer == \"not here\")" check-node --known-bugs raft

# A failure before the decisive action is another bug, which fails the command.
expect_json 3 'map(select(.scenario | contains("/P03-")))[0] | .answer == "cannot be told" and (.reason | contains("promise-durable"))' \
    check-node --known-bugs mutant:P01

# So is a violation of another rule after it. The scenario of S02 enables the check of D05's bug.
expect_json 1 'map(select(.scenario | contains("/S02-")))[0] | .answer == "cannot be told" and (.reason | startswith("another failure"))' \
    check-node --known-bugs mutant:D05

# A panic is not hidden by the lines `check`.
build_node panics
expect_json 1 'all(.answer != "HERE") and any(.signature // "" | startswith("panic/"))' check-node --known-bugs ./panics.so

# A crash fails the command, but reproduces no known bug.
build_node dying
expect_json 1 'all(.answer != "HERE")' check-node --known-bugs ./dying.so
exits 1 check-node --known-bugs ./dying.so
matches out '/E01-.* --node ./dying.so --trace$'
finish
