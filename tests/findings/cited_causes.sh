#!/bin/sh
# cited_causes.sh RAFTSIM - a finding cites the step that has caused it, even if a later step breaks the rule.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# sample NAME SCRIPT... - builds NAME.so from the edited C template.
sample() {
    _name=$1
    shift
    edit "$root/sdk/c/template/node.c" "$_name.c" "$@"
    library "$_name.c" "$_name.so" -O0 -I"$root/sdk/c/include"
}

# fails NODE LINE... - the scenario with these lines has a violation.
fails() {
    _node=$1
    shift
    printf '%s\n' 'mode manual' "$@" >test.scn
    exits 1 replay test.scn --node "$_node"
}

# ---- votes ----

# A vote of an earlier term is added to the tally, but only a current one completes it.
sample stale 's/^        if (m.term == n->term && n->role == HOST_CANDIDATE/        if (m.term < n->term \&\& m.accepted) n->votes |= bit(from);\n&/'
fails ./stale.so 'cluster 5' 'timeout n1' 'deliver n1 -> n2 vote' 'timeout n1' 'deliver n2 -> n1 vote-reply' \
    'timeout n2' 'deliver n2 -> n1 vote' 'deliver n1 -> n3 vote nth 2' 'deliver n3 -> n1 vote-reply'
grep -A 1 'n1 received a vote reply from n2; it answers a request from before this election' out >cited
matches cited 'packet from n2, sent in step [0-9]+: vote-reply term 1 '

fails hosted:E02 'cluster 5' 'timeout n1' 'deliver n1 -> n2 vote' 'duplicate n2 -> n1 vote-reply' 'deliver n2 -> n1 vote-reply' \
    'deliver n2 -> n1 vote-reply'
prints 'n1 received a vote reply from n2' 'that node has already replied in this election'

# The votes of its first term let n1 win as soon as it starts an election. The unsynced disks of its voters are not to blame.
sample kept 's/^    n->votes = 0;//'
fails ./kept.so 'cluster 3' 'set disk manual' 'timeout n1' settle 'timeout n2' settle 'timeout n1' settle
prints 'without a quorum' 'usual cause: The candidate keeps the votes of an earlier election'
lacks out 'has written its vote'

# ---- restarts ----

sample eager 's/^    recover(n);/& commit_to(n, last(n));/'
fails ./eager.so 'timeout n1' settle 'propose n1 "x=1"' 'crash n1' 'restart n1' settle
prints commit-ahead-of-leader 'n1 crashed' 'n1 started in term 1'

# ---- files ----

# in_place NAME SCRIPT... - the node keeps its term and its vote in a file of their own, which it overwrites.
in_place() {
    _stem=$1
    shift
    sample "$_stem" 's/{.term = n->term, .vote = n->vote, .index = from}/{.index = from}/' 's/^static void persist(.*/&\
    struct host *h = n->sim.host;\
    const uint64_t state[] = {n->term, n->vote};\
    const int file = h->open(h, "state", HOST_CREATE | HOST_TRUNCATE);\
    h->pwrite(h, file, state, sizeof state, 0), h->sync(h, file), h->close(h, file);/' 's/^    recover(n);/&\
    uint64_t state[2] = {0};\
    const int file = host->open(host, "state", HOST_CREATE);\
    host->pread(host, file, state, sizeof state, 0), host->sync(host, file), host->close(host, file);\
    host->sync_directory(host, "."), n->term = state[0], n->vote = state[1];/' 's/ | HOST_GARBAGE |/ |/' 's/HOST_FILE_ERRORS | //' "$@"
}
set -- --nodes 3 --seeds 1..500 -j 1
in_place truncating
expect 1 '(but the truncation of state has survived)' run --node ./truncating.so "$@" --check monotonic
in_place nameless 's/host->sync_directory(host, "."), //'
expect 1 'would lose the directory entry "state"' run --node ./nameless.so "$@"
prints 'before its file and directory are synced'
finish
