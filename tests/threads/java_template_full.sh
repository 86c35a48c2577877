#!/bin/sh
# java_template_full.sh RAFTSIM - the Maven project of `new-node java --threads` passes its own test and a campaign, and an injected race
# is found and shrunk to a scenario that cites the line of the delay. A race on a concurrent map is found too.
# suite: full
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require mvn
use_java_threads
exits 0 new-node java --threads project
cd project || exit 1
export RAFTSIM="$raftsim" MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1"
check_pages "$threads_sdk/template/README.md"
command_exits 0 mvn --batch-mode --quiet compile
exits 0 run --node ./node.sh --seeds 1..40 --check-determinism
passes_cookbook ./node.sh
exits 0 check-node ./node.sh -v
matches out '^ok +votes for one candidate'
matches out '^ok +remembers its vote'

apply_patch java_racing_proposals
command_exits 0 mvn --batch-mode --quiet compile
exits 1 run --node ./node.sh --seeds 1..500 --out found --check "$(all_checks)"
matches found/*.scn 'delays a task in Raft\.propose \(Raft\.java:[0-9]+\)'
still_fails --node ./node.sh found/*.scn

cp "$threads_sdk/template/src/main/java/sample/Raft.java" src/main/java/sample
apply_patch java_map_race
command_exits 0 mvn --batch-mode --quiet compile
expect 1 'NullPointerException in Adapter.receive' run --node ./node.sh --seeds 1..1000 --no-shrink
finish
