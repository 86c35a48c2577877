#!/bin/sh
# stall_messages.sh RAFTSIM - a stall names the node that is stuck, the node that is ahead, and the packets that repeat between
# them, at every level. The node is the C template, with the bug that $BUG selects.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

template node \
    's/^static uint64_t min(/static bool has(const char *bug) { return strcmp(getenv("BUG"), bug) == 0; }\n&/' \
    's/^    if (m->index < n->base) {/    if (has("loop") \&\& n->sim.config.id == 3 \&\& m->type == APPEND) {\n        reply.accepted = false, reply.index = 0;\n    } else if (m->index < n->base) {/' \
    's/^    if (m->index < n->match\[from\]) return;/    if (has("loop") \&\& from == 3) n->match[3] = 0, n->next[3] = m->index + 1, replicate(n, 3);\n    if (has("loop") \&\& from == 3) return;\n&/' \
    's/if (n->role == HOST_LEADER && e->term == n->term)/if (!has("no-reply") \&\& n->role == HOST_LEADER \&\& e->term == n->term)/' \
    's/^    memcpy(&m, bytes, sizeof m);/&\n    if (has("deaf") \&\& n->sim.config.id == 3) { reset_timer(n); return; }/' \
    's/const bool grants = /&!has("no-vote") \&\& /' \
    's/^    (void)id;/    if (has("skeleton")) return;/' \
    's/ | HOST_PROMPT_REPLICATION//'

# stalls BUG SIGNATURE PATTERN OPTION... - one of the first seeds has that signature and variant, and a message that matches. It depends
# on the live quorum which stall a bug causes.
stalls() {
    export BUG="$1"
    signature=$2 pattern=$3
    shift 3
    for seed in 1 2 3 4 5 6 7 8; do
        "$raftsim" run --node ./node.so --nodes 3 --profile calm --steps 200 --no-shrink --seed $seed --format json "$@" >out 2>err
        query 'finding.text // ""' >text
        [ "$(query 'finding | [.signature, .variant // empty] | join("@")')" != "progress/$signature" ] || ! grep -qE "$pattern" text || return 0
    done
    fail "no seed of $BUG has $signature and matches $pattern"
}

# n3 refuses every append, and the leader retries at once: with a snapshot, once it has one. The evidence is one turn, in which each
# packet answers the one before it.
stalls loop message-storm/replication@missing-entries \
    'n3 has not advanced beyond log index [0-9]+ since step [0-9]+, while leader n[12] has entries up to [0-9]+; [0-9]+ packets since step [0-9]+ repeat: .*n[12] -> n3 snapshot' \
    --set compact-after=1
holds 'finding.evidence | length == 4 and (map(.node == 3) | . == [true, false, true, false] or . == [false, true, false, true])'
holds 'finding.evidence | any(.text | test("^n3 -> n[12] append-reply refused .*[(][0-9]{3,} more like it[)]$"))'

for case in 0: 1:@no-replies; do
    stalls deaf "not-applied/replication${case#*:}" \
        'n3 has not advanced beyond applied index 0 since step [0-9]+, while (leader )?n[12] has applied [1-9].* -> n3 .*, and nothing back from n3$' --level "${case%:*}"
done

stalls no-vote no-leader/election@split-votes 'n.,[n1-3,]+ have asked for votes; .* n.,[n1-3,]+ -> n.,[n1-3,]+ vote-reply'
holds 'finding.evidence | any(.text | test("vote-reply refused")) and any(.text | test("the term has risen from"))'
step=$(query 'finding.evidence[0].step') packet=$(query 'finding.evidence[0].text | sub(" [(].*"; "")')
exits 3 run --node ./node.so --nodes 3 --profile calm --steps 200 --no-shrink --seed "$(query finding.seed)" \
    --trace --until "$step" --last 1
prints "$packet"

stalls skeleton no-leader/election@no-candidate 'n.,[n1-3,]+ have not asked for votes; no node has sent a packet in the whole run$'
stalls skeleton not-applied/clients 'n.,[n1-3,]+ have refused [0-9]+ requests; no node has applied an index beyond 0; no node has sent a packet' --level 0

# Replication works if the leader only fails to reply. Patterns from before this signature existed still accept it.
stalls no-reply not-applied/replies '[0-9]+ commands of client 0 were applied, but none was acknowledged; n[123] has taken' --level 0
stalls no-reply not-converged/replies@requests-unanswered 'but none was acknowledged'
holds 'finding.waits_for | all(test("client 0"))'
seed=$(query finding.seed)
for case in replication:0 clients:0 election:3; do
    echo "progress/not-converged/${case%:*} | A test" >known.txt
    exits "${case#*:}" run --node ./node.so --nodes 3 --profile calm --steps 200 --no-shrink --seed "$seed" --known known.txt
done

finish
