#!/bin/sh
# cited_causes.sh RAFTSIM - a finding cites the step that has caused it, even if a later step breaks the rule.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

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
    'deliver n1 -> n2 vote' 'deliver n1 -> n3 vote nth 2' 'deliver n3 -> n1 vote-reply'
grep -A 1 'n1 received a vote reply from n2; it answers a request from before this election' out >cited
matches cited 'packet from n2, sent in step [0-9]+: vote-reply term 1 '

fails hosted:E02 'cluster 5' 'timeout n1' 'deliver n1 -> n2 vote' 'duplicate n2 -> n1 vote-reply' 'deliver n2 -> n1 vote-reply' \
    'deliver n2 -> n1 vote-reply'
prints 'n1 received a vote reply from n2' 'that node has already replied in this election'

# ---- restarts ----

sample eager 's/^    recover(n);/& commit_to(n, last(n));/'
fails ./eager.so 'timeout n1' settle 'propose n1 "x=1"' 'crash n1' 'restart n1' settle
prints commit-ahead-of-leader 'n1 crashed' 'n1 started in term 1'
finish
