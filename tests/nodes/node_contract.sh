#!/bin/sh
# node_contract.sh RAFTSIM - a node that breaks a rule of node.h violates the check `contract`, which names the rule, in a campaign and
# in check-node. It never fails an assertion of raftsim.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# broken FIELD MESSAGE-ID SCRIPT... - the sed scripts make the naive node break the rule.
broken() {
    field=$1 rule=$2
    shift 2
    naive copy "$@"
    expect_json 1 "finding | .signature == \"contract/$rule\" and .fields.field == \"$field\"" \
        run --node ./copy.so --seeds 1..300 --nodes 3..5 --no-shrink
    if is_full || [ "$field" = timer ]; then expect 1 "returned $field = " check-node ./copy.so; fi
}

broken write write-out-of-sequence 's/= ++n->written/= (n->written += 2)/'
broken write write-missing 's/n->vote_write = open_write(n);/n->vote_write = n->written;/'
broken write effect-at-start 's/^    node_effects_begin(out);/    uint64_t old = out->write; & out->write = old;/'
broken write effect-at-start '/^static void start(/,/^}/s/^    out->timer = .*/&\n    out->write = 1;/'
broken save_from save-leaves-gap 's/n->out->save_from = index;/n->out->save_from = index + 1;/'
broken save_from write-too-long 's/n->out->save_from = index;/n->out->save_from = n->snapshot.index + 1;/'
broken save_from save-within-snapshot 's/n->out->save_from = snapshot.index + 1;/n->out->save_from = snapshot.index;/'
broken packet.target invalid-packet-target 's/id != n->config.self && //' 's/^    assert(n->sent_count < NODE_MAX .*//'
broken packet.target invalid-packet-target 's/(struct node_packet){bytes, (uint16_t)size, target, after}/(struct node_packet){bytes, (uint16_t)size, 0, after}/'
broken packet.size invalid-packet-size 's/(struct node_packet){bytes, (uint16_t)size/(struct node_packet){bytes, (uint16_t)(size - 4)/'
broken packet.after packet-after-unknown-write 's/? n->written : 0;/? n->written + 1 : 0;/'
broken packet_count too-many-packets '/^static void receive_timeout/,/^}/s/^    send_all(n);/&\n    n->out->packet_count = 161;/'
broken read_count too-many-reads 's/^    node_effects_begin(out);/&\n    out->read_count = n->term > 1 ? 33 : 0;/'
broken timer timer-not-restarted '/^static void receive_timeout/,/^}/s/n->out->timer = NODE_TIMER_HEARTBEAT;//'
broken timer timer-not-started '/^static void start(/,/^}/s/^    out->timer = .*//'
broken apply_to apply-beyond-commit 's/^    n->commit = index;/    n->commit = index - 1;/'
broken answer_from answer-not-applied 's/n->out->answer_from = from;/n->out->answer_from = index + 1;/'
broken view.term term-jump 's/become_follower(n, n->term + 1);/become_follower(n, n->term + 3);/'
broken view.vote invalid-vote 's/\.vote = n->vote,/.vote = n->vote ? 60 : 0,/'
broken view.last log-too-long 's/\.last = n->last,/.last = n->last + 1000,/'
broken entry.type invalid-entry-type 's/\.type = NODE_NOOP}/.type = 9}/'
broken promise.candidate invalid-promise-candidate 's/\.agreed = agreed, \.candidate = source/.agreed = agreed/'
finish
