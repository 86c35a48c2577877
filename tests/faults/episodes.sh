#!/bin/sh
# episodes.sh RAFTSIM - a short campaign finds the bugs that need a leader which has lost its uncommitted tail and leads again, or
# one that hears only from learners. short_windows.sh and wipes.sh test other episodes.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# finds NAME SIGNATURE OPTION... - the first finding in NAME.so has a signature that starts so. About one seed in 40 has the bug's episode.
finds() {
    name=$1 signature=$2
    shift 2
    expect_json 1 "finding.signature | startswith(\"$signature\")" run --node "./$name.so" --seeds 1..400 --no-shrink "$@"
}

# A snapshot replaces a longer log, but the node keeps its end until it writes the next entry. A new leader appends after that end.
template long_tail 's/^struct node {/&\n    uint64_t written;/' \
    's/^            restore(n, m->index, m->index_term, rest, size);/            n->written = last(n);\n&/' \
    's/^            persist(n, index);/&\n            n->written = 0;/' \
    's/^    n->role = HOST_LEADER;/&\n    if (n->written > last(n) + 4) abort();/'
finds long_tail aborted/

# A leader counts a reply from its earlier term, which acknowledges entries that have since been replaced.
template late_reply 's/if (m.term == n->term && n->role == HOST_LEADER) on_append/if (m.index <= last(n) \&\& n->role == HOST_LEADER) on_append/'
finds late_reply commit-quorum/too-few-copies --nodes 5

# Check-quorum counts the learners that have replied as if they were voters.
mkdir core && cd core || exit 1
cp "$root"/raft/*.c . && rm example.c storage.c
edit "$root/raft/leader.c" leader.c 's/^    bool is_alone = /    int count = __builtin_popcountll(heard \& (r->members.voters | r->members.learners));\
&(r->members.outgoing != 0 || 2 * count <= __builtin_popcountll(r->members.voters)) \&\& /'
library "$root/raft/host/core.c" learners.so -Og -I"$root/raft" -I"$root/sdk/c/include" ./*.c
finds learners check-quorum/ --nodes 3 --set check-quorum=on
finish
