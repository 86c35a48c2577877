#!/bin/sh
# levels.sh RAFTSIM - each level passes the correct core, finds a bug that needs it, and is named in every summary.
# also: tiny
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

for level in 0 1 2; do
    exits 0 run --level "$level" --seeds 1..60 --nodes 1..7 -v
    prints "level $level; checks that are off: " "(need level 3)"
    # These runs have snapshots that replace a state machine which is ahead of its commit index.
    exits 0 run --level "$level" --seeds 1..40 --profile load
done
exits 0 run --level 3 --seeds 1..5 -v
lacks out "checks that are off"
exits 2 run --level 4

# found LEVEL MUTANT SIGNATURE - the level finds the mutant, and the saved run and the shrunk scenario reproduce the finding.
# A higher level reports each of these earlier, by a rule that the summary calls off.
found() {
    rm -rf found
    exits 1 run --level "$1" --node "mutant:$2" --seeds 1..5000 --nodes 3 --check all,-contract --out found --format json
    has out "$3"
    # shellcheck disable=SC2016 # jq
    holds '(summary.checks_off + summary.signatures_off) as $off | finding.signature | IN($off[]) or (split("/")[0] | IN($off[])) | not'
    exits 1 replay found/*.run
    exits 0 replay found/*.scn
}
found 0 RD01 linearizable-reads/
found 1 P01 promise-durable/elected-by-volatile-votes
found 2 P03 commit-quorum/

exits 0 run --level 1 --seeds 1..4 --format json
has out '"level":1,"checks_off":["leader-append-only",'
mv out shard.json
exits 0 merge shard.json
has out "level 1; checks that are off: leader-append-only"
exits 0 merge shard.json --format json
same_rules="$(query 'summary | [.checks_off, .signatures_off]' shard.json)"
holds "(summary | [.checks_off, .signatures_off]) == $same_rules and (summary.signatures_off | any(. == \"monotonic/commit-decreased\"))"
finish
