#!/bin/sh
# known_replays.sh RAFTSIM - the scenarios of --known obey --check, --hang-after and the requirements of the node, like those of --recheck.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
build_node endless_compaction node.so

# A disabled check neither makes a new finding nor its own entry stale. Other entries can still be stale.
cp "$root/fuzz/mutants/scenarios/C01.scn" bug.scn
set -- run --node mutant:C01 --seeds 1..1 --steps 10 --profile calm --known known
echo 'vote-once/* | another bug | bug.scn' >known
expect 3 "new finding" "$@"
expect 0 "stale entry" "$@" --check vote-once
expect 3 "--expect pass --check all,-progress" "$@" --check all,-progress
echo 'commit-quorum/* | figure 8 | bug.scn' >known
exits 0 "$@" --check vote-once
is_empty err

# A scenario with a fault that the node rules out proves nothing.
printf '%s\n' 'mode manual' 'timeout n1' settle 'crash n1' 'restart n1' settle >crash.scn
set -- run --node ./node.so --seeds 1..1 --steps 10 --profile calm --known known
echo 'commit-quorum/* | another bug | crash.scn' >known
export VARIANT="forgets no_crashes"
expect 0 "crash.scn was skipped: it needs crashes" "$@"
exits 0 "$@" --format json && mv out shard.json
expect 0 "crash.scn was skipped" merge shard.json
export VARIANT=
expect 0 "stale entry" "$@"

# The default would wait for 30 seconds.
printf '%s\n' 'mode manual' 'snapshot n1' >hang.scn
echo 'commit-quorum/* | another bug | hang.scn' >known
command_exits 1 env HANGS=1 timeout 25 "$raftsim" "$@" --hang-after 1s --no-shrink
prints "hang.scn now fails with hung"
finish
