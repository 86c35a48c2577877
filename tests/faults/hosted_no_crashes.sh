#!/bin/sh
# hosted_no_crashes.sh RAFTSIM - a node that stores nothing passes if it rules out crashes, and its quorums are still checked.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
variant node
variant hasty 's/return 2 \* __builtin_popcountll/return 4 * __builtin_popcountll/'
set -- --seeds 1..60 --steps 600 --no-shrink

export VARIANT=forgets
expect 1 "violation" run --node ./node.so "$@"

VARIANT="forgets no_crashes"
for profile in mixed crashy; do exits 0 run --node ./node.so --profile $profile "$@"; done
cp node.so other.so
exits 0 run --node ./node.so --upgrade ./other.so "$@"
expect 1 "election-safety/too-few-votes" run --node ./hasty.so --nodes 5 --check election-safety "$@"
expect 1 "commit-quorum/too-few-copies" run --node ./hasty.so --nodes 5 --check commit-quorum "$@"
printf 'cluster 3\ncrash n1\n' >crash.scn
"$raftsim" replay crash.scn --node ./node.so >out 2>err
prints "needs crashes"
finish
