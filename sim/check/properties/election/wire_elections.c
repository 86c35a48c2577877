/* wire_elections.c - follows the term and the vote of each node, and the leader of each term. */
#include "wire_elections.h"

#include <assert.h>

#include "base/common/clue.h"
#include "check/describe/node_text.h"

/* ---- terms ---- */

void wire_require_term(struct wire_checker *w, wire_id id, uint64_t term, wire_id earlier) {
    const node_id node = wire_at(w->log, id)->source;
    if (earlier == 0) return;
    const uint64_t promised = wire_at(w->log, earlier)->term;
    if (term < promised || terms_below(&w->terms, promised) > 0)
        findings_count(w->found, CASE_WIRE_LATER_PROMISE);
    if (term >= promised) return;
    check_fail(w->found, MESSAGE_WIRE_OLD_TERM, .node = node, .term = term, .previous = promised);
    check_variant(w->found, earlier <= w->nodes[node].before_crash ? VARIANT_BACK_RESTART
                                                                   : VARIANT_BACK_OTHER);
    wire_cite(w, earlier);
    wire_cite_crash(w, node, earlier);
    wire_cite(w, id);
}

void wire_promise_term(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct wire_node *n = &w->nodes[m->source];
    wire_require_term(w, id, m->term, n->at_crash.term_promise);
    if (n->term_promise == 0 || m->term > wire_at(w->log, n->term_promise)->term)
        n->term_promise = id;
}

/* ---- candidates ---- */

/* A request promises nothing, because a candidate may ask while its own vote is still being written. The sender
 * of a pre-vote may since have followed a leader of its present term, so only earlier terms bound its log. */
void wire_judge_request(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    const struct wire_node *n = &w->nodes[m->source];
    terms_note_entry(&w->terms, wire_key(m));
    struct held_entry held = n->at_crash.held;
    if (m->kind == WIRE_VOTE) {
        wire_require_term(w, id, m->term, n->at_crash.term_promise);
        const struct term_record *t = terms_find(&w->terms, m->term);
        struct ballot *b = wire_ballot(w, m->source, m->term);
        if (b->request == 0 && t != nullptr && t->leader != 0 && t->leader != m->source)
            findings_count(w->found, CASE_WIRE_RIVAL);
        if (b->request == 0 || is_below(wire_key(wire_at(w->log, b->request)), wire_key(m)))
            b->request = id;
        held = wire_promised(w, m->source, m->term);
    }
    const struct log_key entry = wire_still_held(w, m->source, held);
    if (entry.index > 0) findings_count(w->found, CASE_WIRE_HELD_ENTRY);
    if (!is_below(wire_key(m), entry)) return;
    check_fail(w->found, MESSAGE_WIRE_SHORTER_LOG, .node = m->source, .last = m->index,
               .last_term = m->index_term, .index = entry.index, .entry_term = entry.term);
    wire_cite(w, held.shown.message);
    wire_cite_crash(w, m->source, held.shown.message);
    wire_cite(w, id);
}

/* ---- voters ---- */

static void require_up_to_date(struct wire_checker *w, wire_id id, const struct arrival *request,
                               struct held_entry held) {
    const struct wire_message *m = wire_at(w->log, id);
    const struct log_key log = wire_key(wire_at(w->log, request->best));
    const struct log_key own = wire_still_held(w, m->source, held);
    if (!is_below(log, own)) return;
    check_fail(w->found,
               m->kind == WIRE_VOTE_REPLY ? MESSAGE_WIRE_STALE_VOTE : MESSAGE_WIRE_STALE_PRE_VOTE,
               .node = m->source, .candidate = m->target, .term = m->term, .last = log.index,
               .last_term = log.term, .index = own.index, .entry_term = own.term);
    check_clue(w->found, CLUE_NO_RESTART, held.shown.message > w->nodes[m->source].before_crash);
    wire_cite(w, held.shown.message);
    wire_cite_crash(w, m->source, held.shown.message);
    wire_cite(w, request->best);
    wire_cite(w, id);
}

/* Implementations differ in the term of such a reply, so one without a matching request is not judged. */
void wire_judge_pre_vote(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    const struct arrival request =
        *wire_arrival(w, (struct arrival_name){m->source, ARRIVED_PRE_VOTE, m->term, m->target});
    if (request.message == 0) return;
    if (request.held.shown.message != 0) findings_count(w->found, CASE_WIRE_PREVOTE);
    require_up_to_date(w, id, &request, request.held);
}

/* A second vote needs a second candidate, and a decoder that can show votes. */
static void count_rivals(struct wire_checker *w, const struct ballot *b) {
    if (b->choice != 0 && (b->askers & ~node_bit(b->choice)) != 0 &&
        w->log->totals[WIRE_VOTE_REPLY] > 0)
        findings_count(w->found, CASE_WIRE_CONTESTED_VOTE);
}

void wire_note_asker(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct ballot *b = wire_ballot(w, m->target, m->term);
    if (node_set_has(b->askers, m->source)) return;
    b->askers |= node_bit(m->source);
    count_rivals(w, b);
}

/* "Each server will vote for at most one candidate in a given term" (5.2). Returns true for its first vote. */
static bool cast_vote(struct wire_checker *w, wire_id id, node_id choice) {
    const struct wire_message *m = wire_at(w->log, id);
    struct ballot *b = wire_ballot(w, m->source, m->term);
    if (b->choice == 0) {
        b->choice = w->nodes[m->source].last_choice = choice;
        b->vote = id;
        count_rivals(w, b);
        return true;
    }
    if (b->choice == choice) return false;
    findings_count(w->found, CASE_WIRE_CONTESTED_VOTE);
    check_fail(w->found, MESSAGE_WIRE_TWO_VOTES, .node = m->source, .term = m->term, .vote = choice,
               .previous_vote = b->choice);
    check_variant(w->found, b->vote <= w->nodes[m->source].before_crash ? VARIANT_REVOTE_RESTART
                                                                        : VARIANT_REVOTE_OTHER);
    wire_cite(w, b->vote);
    wire_cite_crash(w, m->source, b->vote);
    wire_cite(w, id);
    return false;
}

static void report_unrequested(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    check_fail(w->found, MESSAGE_WIRE_UNREQUESTED_VOTE, .node = m->source, .candidate = m->target,
               .term = m->term);
    wire_id request = id;
    for (; request > 0; request--) {
        const struct wire_message *r = wire_at(w->log, request);
        if (r->kind == WIRE_VOTE && r->source == m->target && r->target == m->source &&
            r->term != m->term)
            break;
    }
    check_clue(w->found, CLUE_ASKED, request != 0);
    wire_cite(w, request);
    wire_cite(w, id);
    wire_cite_absence(w, WIRE_VOTE, "request for a vote");
}

/* A node that had met the term before its last crash may have recovered with that vote. So may one that crashed as it
 * began the next term itself, after writing that term but before replacing its last vote. */
static bool may_have_recovered_vote(const struct wire_checker *w, const struct wire_message *m) {
    const uint64_t term_seen = w->nodes[m->source].at_crash.term_seen;
    return m->term <= term_seen ||
           (m->term == term_seen + 1 && m->target == w->nodes[m->source].at_crash.last_choice);
}

/* A vote for the node that already leads the term elects nobody. */
void wire_judge_vote(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    const struct arrival request =
        *wire_arrival(w, (struct arrival_name){m->source, ARRIVED_VOTE, m->term, m->target});
    const struct term_record *t = terms_find(&w->terms, m->term);
    if (t != nullptr && t->leader == m->target) return;
    findings_count(w->found, CASE_WIRE_VOTE);
    if (request.message == 0) {
        report_unrequested(w, id);
        return;
    }
    wire_require_term(w, id, m->term, request.term_promise);
    wire_promise_term(w, id);
    if (!cast_vote(w, id, m->target)) return;
    require_up_to_date(w, id, &request, wire_promised(w, m->source, m->term));
    if (!w->judges_syncs || may_have_recovered_vote(w, m)) return;
    if (wire_judge_sync(w, m->source, &request, CASE_WIRE_SYNCED_VOTE)) return;
    check_fail(w->found, MESSAGE_WIRE_UNSYNCED_VOTE, .node = m->source, .candidate = m->target,
               .term = m->term);
    wire_cite_arrival(w, &request);
    wire_cite(w, id);
}

/* ---- leaders ---- */

/* The candidate has begun its election after it had answered the appends of an earlier term. */
static bool has_synced_own_vote(const struct wire_checker *w, const struct wire_message *m) {
    const struct wire_node *n = &w->nodes[m->source];
    const uint64_t syncs_before = n->answered.term < m->term ? n->answered.syncs_begun : 0;
    return !w->judges_syncs || n->last_synced > syncs_before;
}

static void require_majority(struct wire_checker *w, wire_id id, const struct ballot *b) {
    const struct wire_message *m = wire_at(w->log, id);
    const bool has_own_vote = has_synced_own_vote(w, m);
    const node_set votes = b->grants | (has_own_vote ? node_bit(m->source) : 0);
    if (w->voter_count <= 1 || m->term <= w->unjudged_term) return;
    findings_count(w->found, CASE_WIRE_VICTORY);
    if (node_set_count(votes) >= wire_majority(w)) return;
    check_fail(w->found, MESSAGE_WIRE_TOO_FEW_VOTES, .node = m->source, .term = m->term,
               .count = node_set_count(votes), .size = w->voter_count,
               .voters = nodes_text(votes).text);
    wire_cite(w, b->request);
    if (!has_own_vote)
        check_cite(w->found, 0, m->source,
                   "the vote of n%u for itself does not count, because it has completed no sync "
                   "since its election began",
                   m->source);
    wire_id reply = id;
    for (; reply > b->request; reply--) {
        const struct wire_message *r = wire_at(w->log, reply);
        if (r->kind == WIRE_VOTE_REPLY && r->target == m->source && !r->is_resent) break;
    }
    if (reply > b->request) wire_cite(w, reply);
    wire_cite(w, id);
    wire_cite_absence(w, WIRE_VOTE_REPLY, "reply to a request for a vote");
}

/* "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
 * higher-numbered terms" (figure 3). */
static void require_complete(struct wire_checker *w, wire_id id, wire_id request) {
    const struct wire_message *m = wire_at(w->log, id);
    bool is_counted = false;
    for (uint32_t position = terms_below(&w->terms, m->term); position-- > 0;) {
        const struct term_record *t = terms_at(&w->terms, position);
        if (t->committed.message == 0) continue;
        if (!is_counted) findings_count(w->found, CASE_WIRE_LEADER_AFTER_COMMIT);
        is_counted = true;
        if (!terms_lack(&w->terms, wire_key(wire_at(w->log, request)), t->committed.entry))
            continue;
        check_fail(w->found, MESSAGE_WIRE_INCOMPLETE_LEADER, .node = m->source, .term = m->term,
                   .index = t->committed.entry.index, .entry_term = t->committed.entry.term,
                   .commit_term = t->term);
        wire_cite(w, t->committed.message);
        wire_cite(w, request);
        wire_cite(w, id);
        return;
    }
}

static bool has_wire_rival(struct wire_checker *w, const struct wire_message *m) {
    FOR_EACH_NODE (id, w->asked & ~node_bit(m->source))
        if (wire_ballot(w, id, m->term)->request != 0) return true;
    return false;
}

/* A follower may pass on what its leader has sent. A rival with a majority of the votes may send the same by chance. */
static bool only_relays(struct wire_checker *w, const struct wire_message *m) {
    if (!m->is_relayed) return false;
    const node_set votes = wire_ballot(w, m->source, m->term)->grants | node_bit(m->source);
    return w->voter_count == 0 || 2 * node_set_count(votes) <= w->voter_count;
}

bool wire_judge_leadership(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    assert(wire_is_of_leader(m));
    if (only_relays(w, m)) return false;
    struct term_record *t = terms_add(&w->terms, m->term);
    wire_promise_term(w, id);
    if (t->leader == m->source) return true;
    const struct ballot b = *wire_ballot(w, m->source, m->term);
    if (t->leader != 0 || has_wire_rival(w, m)) findings_count(w->found, CASE_WIRE_RIVAL);
    w->has_leader = true;
    if (t->leader != 0) {
        check_fail(w->found, MESSAGE_WIRE_TWO_LEADERS, .node = m->source, .other = t->leader,
                   .term = m->term);
        wire_cite(w, t->first_message);
        wire_cite(w, id);
        return false;
    }
    t->leader = m->source;
    t->first_message = id;
    t->request = b.request;
    cast_vote(w, id, m->source);
    require_majority(w, id, &b);
    if (b.request == 0) return true;
    t->tip = (struct shown_entry){wire_key(wire_at(w->log, b.request)), b.request};
    require_complete(w, id, b.request);
    return true;
}
