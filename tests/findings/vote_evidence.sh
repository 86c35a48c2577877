#!/bin/sh
# vote_evidence.sh RAFTSIM - findings about elections, reads and probes name their cause, and each step that they cite is
# that event in the trace.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# finds NODE [OPTION]... - a campaign has a finding, whose record is left in `out`.
finds() { exits 1 run --seeds 1..500 -j 1 --no-shrink --format json --node "$@"; }

# ---- the node at fault ----

# Its voters sync before they reply, so one that is still syncing is innocent.
template half 's/return 2 \* __builtin_popcountll(set & voters) >/&=/'
finds ./half.so --nodes 4 --check promise-durable
holds 'finding | (.text | test("without a quorum: only the votes of n. and n. can")) and (.fields | has("voter") | not)'
holds 'finding.variant == "votes-missing"'

# The candidate counts a reply of its previous term, while the voter is still writing its vote for the new one.
template stale 's/^    if (m.term > n->term) {/    if (m.type == VOTE_REPLY \&\& m.term < n->term) m.term = n->term;\n&/'
printf 'cluster 3\nmode manual\nset disk manual\ntimeout n1\ntimeout n1\nsettle\n' >stale.scn
expect_json 1 'records("scenario")[0] | (.text | contains("without a quorum: only the votes of n1 can")) and (.fields | has("voter") | not)' \
    replay stale.scn --node ./stale.so

# The vote is in the files, so the message must not say that it was never persisted.
template resets 's/^    recover(n);/& n->vote = 0;/'
finds ./resets.so --nodes 3
holds 'finding | .fields.voter != .fields.node and (.text | endswith("or does not restore it when it starts"))
    and any(.evidence[]; .text | endswith("with no vote, although it has synced all that it has written"))'

template spare 's/\.capabilities = /.change = change, &HOST_MEMBERSHIP | /' \
    's/^static void compact(/static void change(void *n, uint64_t r, const struct host_members *m, bool j) { (void)n, (void)r, (void)m, (void)j; }\n&/' \
    's/^    out->role = n->role;/& out->members.voters = n->sim.config.voters;/'
finds ./spare.so --nodes 3 --set spares=2 --check election-safety
holds 'finding | .signature == "election-safety/too-few-votes" and .fields.count == 0 and .fields.size == 0
    and (.text | contains("(config.voters) must wait until") and (contains("0 of 0") | not))'

# ---- probes ----

# A snapshot needs a second file, whose name is never synced. Without crashes, only a probe can notice that.
mark='s/^    raftsim_check(&n->sim, record_log_rewrite.*/& struct host *h = n->sim.host;\
    h->close(h, h->open(h, "new", HOST_CREATE)); h->rename(h, "new", "marker");/'
is_unmarked='n->base > 0 \&\& host->open(host, "marker", 0) < 0'
template panics "$mark" "s/^    recover(n);/& if ($is_unmarked) raftsim_panic(\&n->sim, \"snapshot %d has no marker\", (int)n->base);/"
template aborts "$mark" "s/^    recover(n);/& if ($is_unmarked) abort();/"
finds ./panics.so --nodes 3 --profile calm
holds 'finding | .signature == "panic/after-power-loss/snapshot--d-has-no-marker" and .fields.kind == "snapshot %d has no marker"
    and (.text | test("^n. would panic after a power loss: snapshot [0-9]+ has no marker$"))
    and any(.evidence[]; .text | contains("would lose the directory entry \"new\"; the directory entry \"marker\""))
    and any(.backtrace[]; contains("panics.so"))'
finds ./aborts.so --nodes 3 --profile calm
holds 'finding | .at_event == "start" and (.text | contains("of a probe after a power loss that would lose the directory entry \"new\""))'

# A node of node.h has no files, but is probed at a lower level too.
finds mutant:P01 --level 1
holds 'finding | any(.evidence[]; .text | test("would restart in term .* would lose [0-9]+ pending write"))'

# ---- cited steps ----

# Each kind of evidence, as a pattern and a condition on `at`, the actions with the cited step number. A kind that no
# finding has would be untested, so the last line counts them.
# shellcheck disable=SC2016
verdicts='records("action") as $trace | def at($step): $trace[] | select(.step == ($step | tonumber));
    def node($id): .nodes[$id - 1];
    def delivers($from; $to): .action | test("^deliver n\($from) -> n\($to)( |$)");
    def sends($step; $from; $to): any(at($step); (.action | test("n\($from)")) and (.caused // "" | test("(sends|holds) .*(n\($to)|to all)")));
    finding.evidence[] | select(.step != null) | . as {$step, $node, $packet} | .text
    | (capture("voted for n(?<vote>\\d+) in term (?<term>\\d+)") as $c
        | ["vote", any(at($step) | node($node); "\(.vote) \(.term)" == "\($c.vote) \($c.term)")]),
      (select(test("started an election")) | ["election", any(at($step); .caused // "" | test("becomes candidate"))]),
      (select(test("became leader")) | ["victory", any(at($step); (.caused // "" | test("becomes leader")) and node($node).role == "leader")]),
      (capture("packet that n(?<from>\\d+) had sent in step (?<sent>\\d+)") as $c
        | ["packet", any(at($step); delivers($c.from; $node)) and sends($c.sent; $c.from; $node)]),
      (capture("last reply from n(?<from>\\d+).*, to a packet of step (?<sent>\\d+)") as $c
        | ["reply", any(at($step); delivers($c.from; $node)) and sends($c.sent; $node; $c.from)]),
      (capture("(last|a) packet from (leader )?n(?<from>\\d+)[, ]") as $c | ["contact", any(at($step); delivers($c.from; $node))]),
      (select(test("had sent in step") and $packet != null) | ["label", any(at($step); .packet == $packet)]),
      (select(test("the read began at")) | ["read", any(at($step); .action | startswith("read n\($node)"))]),
      (select(test("crashed")) | ["crash", any(at($step); .action | startswith("crash n\($node)"))]),
      (select(test("asked to transfer")) | ["transfer", any(at($step); .action | startswith("transfer n\($node)"))])
    | "\(.[0]) \(.[1])"'
for mutant in hosted:E01 hosted:E02 hosted:E03 hosted:L01 hosted:L02 hosted:M01 hosted:PV1 hosted:RD05 hosted:RD08 hosted:RD10 \
    hosted:RD12 hosted:T02 mutant:E02 mutant:E08; do
    finds "$mutant"
    exits 1 run --node "$mutant" --seed "$(query finding.seed)" --no-shrink --trace --format json
    query "$verdicts" | sed "s/\$/ $mutant/" >>judged
done
equal "$(grep false judged)" '' 'evidence that the trace contradicts'
equal "$(cut -d ' ' -f 1 judged | sort -u | tr '\n' ' ')" 'contact crash election label packet read reply transfer victory vote ' 'kinds of evidence'
finish
