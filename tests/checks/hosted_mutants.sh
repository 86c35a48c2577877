#!/bin/sh
# hosted_mutants.sh RAFTSIM - mutants of the core cause findings through host.h, each of a check that its bug breaks.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# detects MUTANT LEVEL CHECK [EXIT_CODE]
detects() {
    expect_json "${4:-1}" "finding.check == \"$3\"" run --node "hosted:$1" --level "$2" --check "$3" --seeds 1..5000 --no-shrink
}

detects E08 0 state-machine-safety
detects CS01 0 exactly-once
detects RD01 0 linearizable-reads
detects L03 0 progress 3
detects E02 1 election-safety
detects E03 1 vote-once
detects C01 2 commit-quorum
detects E01 2 leader-completeness
detects R20 2 log-matching
detects M06 2 configuration
detects R08 3 match-truth
detects PV1 3 pre-vote
detects T02 3 transfer
# Only a probe of the durable files shows these.
detects P01 1 promise-durable
detects C15 2 commit-quorum
detects P03 3 promise-durable

# edited FILE SCRIPT - builds the core with an edit of raft/FILE and without assertions, as edited.so.
edited() {
    rm -rf "$work/edited" && mkdir "$work/edited" && cd "$work/edited" || exit 1
    cp "$root"/raft/*.c . && rm example.c storage.c
    edit "$root/raft/$1" "$1" "$2"
    library "$root/raft/host/core.c" edited.so -O1 -DNDEBUG -I"$root/raft" -I"$root/sdk/c/include" ./*.c
}

edited log.c '/if (commit > snapshot->index) raft_log_commit/d'
expect 1 monotonic/commit-decreased run --node ./edited.so --seeds 1..3000 --no-shrink
expect 1 state-machine-safety/snapshot-rollback run --node ./edited.so --level 0 --seeds 1..3000 --no-shrink
edited change.c 's/if (r->members.outgoing == 0 || !raft_log_is_ready(r))/if (!raft_log_is_ready(r))/'
expect 3 progress/endless-entries run --node ./edited.so --seeds 1..3000 --no-shrink
finish
