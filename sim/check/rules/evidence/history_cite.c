/* history_cite.c - puts the events of a node's history into words. */
#include "history_cite.h"

#include "base/common/text.h"
#include "check/describe/describe.h"
#include "check/rules/hosted/unseen.h"
#include "check/rules/leaders.h"
#include "check/rules/shadow_members.h"

/* ---- lookups ---- */

/* Events are numbered from 0 within a run. The ring holds those from first() up to end(). */
static uint64_t end(const struct checks *k, node_id id) {
    return k->has_history ? k->nodes[id].history.event_count : 0;
}

static uint64_t first(const struct checks *k, node_id id) {
    return end(k, id) > HISTORY_EVENTS_MAX ? end(k, id) - HISTORY_EVENTS_MAX : 0;
}

static const struct history_event *event_at(const struct checks *k, node_id id, uint64_t number) {
    return &k->nodes[id].history.events[number % HISTORY_EVENTS_MAX];
}

static uint64_t number_in_run(const struct checks *k, node_id id, const struct history_event *e) {
    uint64_t number = first(k, id);
    while (event_at(k, id, number) != e) number++;
    return number;
}

const struct history_event *history_vote(const struct checks *k, node_id voter, uint64_t term,
                                         node_id candidate) {
    for (uint64_t i = first(k, voter); i < end(k, voter); i++) {
        const struct history_event *e = event_at(k, voter, i);
        bool is_vote = e->has_cast_vote || e->type == HISTORY_VOTE_SENT;
        if (is_vote && e->term == term && e->vote == candidate) return e;
    }
    return nullptr;
}

const struct history_event *history_last_vote(const struct checks *k, node_id voter,
                                              node_id candidate, uint64_t term) {
    for (uint64_t i = end(k, voter); i > first(k, voter); i--) {
        const struct history_event *e = event_at(k, voter, i - 1);
        if (e->has_cast_vote && e->term <= term && e->vote == candidate) return e;
    }
    return nullptr;
}

const struct history_event *history_role(const struct checks *k, node_id id, uint64_t term,
                                         enum node_role role) {
    for (uint64_t i = first(k, id); i < end(k, id); i++) {
        const struct history_event *e = event_at(k, id, i);
        bool is_new = e->is_new_term || e->is_new_role || e->type == HISTORY_START;
        if (is_new && e->term == term && e->role == role) return e;
    }
    return nullptr;
}

const struct history_event *history_term(const struct checks *k, node_id id, uint64_t term) {
    for (uint64_t i = first(k, id); i < end(k, id); i++) {
        const struct history_event *e = event_at(k, id, i);
        if ((e->is_new_term || e->type == HISTORY_START) && e->term == term) return e;
    }
    return nullptr;
}

const struct history_event *history_crash_after(const struct checks *k, node_id id,
                                                const struct history_event *event) {
    if (event == nullptr) return nullptr;
    for (uint64_t i = number_in_run(k, id, event) + 1; i < end(k, id); i++)
        if (event_at(k, id, i)->type == HISTORY_CRASH) return event_at(k, id, i);
    return nullptr;
}

const struct history_event *history_crash_since(const struct checks *k, node_id id, uint64_t step) {
    for (uint64_t i = first(k, id); i < end(k, id); i++) {
        const struct history_event *e = event_at(k, id, i);
        if (e->type == HISTORY_CRASH && e->step >= step) return e;
    }
    return nullptr;
}

static bool may_have_stood(const struct checks *k, node_id id, uint64_t term) {
    const struct node_view *v = cluster_view(k->cluster, id);
    if (first(k, id) > 0 || k->nodes[id].unseen.interrupted_term >= term) return true;
    if (!unseen_has_view(k, id) || (v->term > term && history_term(k, id, term) == nullptr))
        return true;
    return history_vote(k, id, term, id) != nullptr ||
           history_role(k, id, term, NODE_CANDIDATE) != nullptr ||
           history_role(k, id, term, NODE_LEADER) != nullptr;
}

uint64_t history_carried_term(const struct checks *k, node_id id,
                              const struct history_event *event) {
    if (event == nullptr || !event->is_new_term || event->vote == 0 || event->vote > k->node_count)
        return 0;
    const uint64_t number = number_in_run(k, id, event);
    if (number == first(k, id) || may_have_stood(k, event->vote, event->term)) return 0;
    const struct history_event *previous = event_at(k, id, number - 1);
    return previous->vote == event->vote && previous->term < event->term ? previous->term : 0;
}

enum variant_id history_revote_variant(const struct checks *k, node_id voter, uint64_t term,
                                       node_id candidate) {
    const struct history_event *vote = history_vote(k, voter, term, candidate);
    if (vote == nullptr) vote = history_term(k, voter, term);
    return history_crash_after(k, voter, vote) != nullptr ? VARIANT_REVOTE_RESTART
                                                          : VARIANT_REVOTE_OTHER;
}

const struct history_event *history_last_crash(const struct checks *k, node_id id) {
    for (uint64_t i = end(k, id); i > first(k, id); i--)
        if (event_at(k, id, i - 1)->type == HISTORY_CRASH) return event_at(k, id, i - 1);
    return nullptr;
}

const struct history_packet *history_packet(const struct checks *k, node_id id, node_id peer) {
    const struct node_history *h = &k->nodes[id].history;
    return k->has_history && node_set_has(h->heard, peer) ? &h->packets[peer] : nullptr;
}

const struct cause *history_input(const struct checks *k, const struct observation *o) {
    static const struct cause none = {.event = NODE_CONTINUE};
    if (!k->has_history || o->step == nullptr || o->step->effects == nullptr) return &none;
    const struct cause *input = &k->nodes[o->node].history.input;
    return o->step->cause.event == NODE_SAVED && input->step != 0 ? input : &o->step->cause;
}

const char *history_missing_members(const struct checks *k, node_id id) {
    if (shadow_acting(k, id)->voters != 0) return nullptr;
    if (k->nodes[id].has_lost_first_members)
        return "a node that has lost its disk must wait until a leader sends it a configuration";
    return "a node outside the first configuration (config.voters) must wait until an entry of its "
           "log adds it";
}

/* ---- single events ---- */

static void cite_change(struct checks *k, node_id id, const struct history_event *e) {
    struct findings *f = &k->found;
    bool is_new = e->is_new_term || e->is_new_role;
    if (is_new && e->role == NODE_LEADER)
        check_cite(f, e->step, id, "n%u became leader in term %" PRIu64, id, e->term);
    else if (is_new && e->role == NODE_CANDIDATE)
        check_cite(f, e->step, id, "n%u started an election in term %" PRIu64, id, e->term);
    else if (history_carried_term(k, id, e) != 0)
        check_cite(f, e->step, id,
                   "n%u entered term %" PRIu64 ", and still had its vote for n%u of term %" PRIu64,
                   id, e->term, e->vote, history_carried_term(k, id, e));
    else if (e->has_cast_vote)
        check_cite(f, e->step, id, "n%u voted for n%u in term %" PRIu64, id, e->vote, e->term);
    else if (e->is_new_role)
        check_cite(f, e->step, id, "n%u became %s in term %" PRIu64 ", with %s", id,
                   role_text(e->role), e->term, vote_text(e->vote).text);
    else
        check_cite(f, e->step, id, "n%u %s term %" PRIu64 " with %s", id,
                   e->is_new_term ? "entered" : "continued in", e->term, vote_text(e->vote).text);
}

/* The files describe only their last crash, which the checks may have yet to observe in this step.
 * Only an observer learns which of them the node has missed. Without that or a probe, the names may be
 * those of any files of a server. */
static const char *lost_files(const struct checks *k, node_id id, const struct history_event *e) {
    const struct cluster *c = k->cluster;
    const struct files *files = c->disk_driver->files(c, id);
    bool is_last = c->processes[id].is_alive ? e == history_last_crash(k, id)
                                             : e == event_at(k, id, end(k, id) - 1);
    return files != nullptr && is_last && sees(k, SEES_ROLE) ? files_lost(files) : "";
}

static void cite_crash(struct checks *k, node_id id, const struct history_event *e) {
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    crash_add_text(&t, id, e->is_exit, e->lost_count, lost_files(k, id, e));
    history_mark_crash(check_cite(&k->found, e->step, id, "%s", line), false);
}

void history_cite(struct checks *k, node_id id, const struct history_event *e) {
    if (e == nullptr) return;
    switch (e->type) {
    case HISTORY_CHANGE: cite_change(k, id, e); return;
    case HISTORY_VOTE_SENT:
        if (e->vote == id)
            check_cite(&k->found, e->step, id, "n%u asked for votes in term %" PRIu64, id, e->term);
        else
            check_cite(&k->found, e->step, id, "n%u sent its vote for n%u in term %" PRIu64, id,
                       e->vote, e->term);
        return;
    case HISTORY_CRASH: cite_crash(k, id, e); return;
    case HISTORY_WIPE:
        history_mark_fault(check_cite(&k->found, e->step, id, "n%u lost its whole disk", id));
        return;
    case HISTORY_START:
        history_mark_fault(check_cite(&k->found, e->step, id,
                                      "n%u started in term %" PRIu64 " with %s", id, e->term,
                                      vote_text(e->vote).text));
        return;
    }
    assert(false);
}

void history_cite_from(struct checks *k, node_id id, const struct history_event *event) {
    constexpr int KEPT_AT_EACH_END = 4;
    if (event == nullptr) return;
    uint64_t from = number_in_run(k, id, event);
    for (uint64_t i = from; i < end(k, id); i++)
        if (i < from + KEPT_AT_EACH_END || i + KEPT_AT_EACH_END >= end(k, id))
            history_cite(k, id, event_at(k, id, i));
}

void history_cite_crash(struct checks *k, node_id id, uint64_t since_step) {
    const struct history_event *crash = history_last_crash(k, id);
    if (crash != nullptr && crash->step >= since_step) history_cite(k, id, crash);
}

void history_cite_restart(struct checks *k, node_id id, uint64_t since_step) {
    const struct history_event *crash = history_last_crash(k, id);
    if (crash == nullptr || crash->step < since_step) return;
    history_cite(k, id, crash);
    for (uint64_t i = number_in_run(k, id, crash); i < end(k, id); i++)
        if (event_at(k, id, i)->type == HISTORY_START) history_cite(k, id, event_at(k, id, i));
}

/* ---- elections ---- */

void history_cite_candidacy(struct checks *k, node_id id, uint64_t term, struct log_key log) {
    const struct history_event *start = history_role(k, id, term, NODE_CANDIDATE);
    check_cite(&k->found, start != nullptr ? start->step : 0, id,
               "n%u started an election in term %" PRIu64 ", with last entry %" PRIu64
               " of term %" PRIu64,
               id, term, cluster_own_index(k->cluster, log.index), log.term);
}

/* The table of leaders reaches further back than a history, but has only the first leader of a term. */
void history_cite_victory(struct checks *k, node_id leader, uint64_t term) {
    if (k->has_history && leaders_has(k, term, leader))
        check_cite(&k->found, leader_of(k, term)->step, leader,
                   "n%u became leader in term %" PRIu64, leader, term);
    else history_cite(k, leader, history_role(k, leader, term, NODE_LEADER));
}

bool history_cite_reelection(struct checks *k, node_id leader, uint64_t term) {
    if (k->found.latest == nullptr || !k->has_history || !leaders_has(k, term, leader))
        return false;
    for (uint64_t age = 1; age < term && age < CHECK_TERMS_MAX; age++) {
        if (!leaders_has(k, term - age, leader)) continue;
        if (history_crash_since(k, leader, leader_of(k, term - age)->step) != nullptr) return false;
        check_cite(&k->found, leader_of(k, term)->step, leader,
                   "n%u became leader in term %" PRIu64 ", after it had already led term %" PRIu64,
                   leader, term, term - age);
        return true;
    }
    return false;
}

void history_cite_voters(struct checks *k, node_id leader, uint64_t term) {
    for (node_id id = 1; id <= k->node_count; id++)
        if (id != leader) history_cite(k, id, history_vote(k, id, term, leader));
}

/* ---- packets and requests ---- */

static const char *event_text(enum node_event_type event) {
    if (event == HOSTED_DISCONNECTED) return "the reset of a connection";
    if (event == HOSTED_KV_REQUEST) return "a request of a client";
    if (event == HOSTED_SHUTDOWN) return "a request to shut down";
    switch (event) {
    case NODE_TIMEOUT: return "a timer";
    case NODE_PROPOSE: return "a proposal";
    case NODE_READ: return "a read";
    case NODE_CHANGE: return "a request for a membership change";
    case NODE_TRANSFER: return "a request for a leadership transfer";
    case NODE_SAVED: return "the end of a sync";
    case NODE_COMPACT: return "a request for a snapshot";
    case NODE_FAILED: return "a failed write";
    case NODE_RECEIVE:
    case NODE_CONTINUE: break;
    }
    return nullptr;
}

/* `what` is the input, as in "a timer". */
static void cite_input(struct checks *k, const struct observation *o, const char *what) {
    uint64_t step = history_input(k, o)->step, now = k->found.step;
    node_id id = o->node;
    if (step == now) check_cite(&k->found, step, id, "n%u was handling %s", id, what);
    else if (step == o->step->cause.step)
        check_cite(&k->found, step, id, "n%u received %s, and was handling it in step %" PRIu64, id,
                   what, now);
    else
        check_cite(&k->found, step, id, "n%u received %s, its last input before step %" PRIu64, id,
                   what, now);
}

void history_cite_packet(struct checks *k, const struct observation *o) {
    const struct cause *input = history_input(k, o);
    if (input->source == 0) return;
    char what[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(what, sizeof what);
    text_add(&t, "%sa packet that n%u had sent in step %" PRIu64,
             input->is_duplicate ? "a duplicate of " : "", input->source, input->sent_step);
    cite_input(k, o, what);
}

/* The timers of an executable are raftsim's: they start its programs, and end any sleep. */
void history_cite_cause(struct checks *k, const struct observation *o) {
    if (history_input(k, o)->event == NODE_TIMEOUT && node_facts(k->cluster->impl)->has_kernel)
        return;
    const char *what = event_text(history_input(k, o)->event);
    if (what != nullptr) cite_input(k, o, what);
    else history_cite_packet(k, o);
}

void history_cite_contact(struct checks *k, node_id id, node_id peer) {
    const struct history_packet *p = history_packet(k, id, peer);
    if (p != nullptr)
        check_cite(&k->found, p->step, id,
                   "n%u received its last packet from n%u, %s before the violation", id, peer,
                   seconds_text(k->cluster->clock_us - p->at_us).text);
    else if (k->has_history)
        check_cite(&k->found, 0, id, "n%u has received no packet from n%u", id, peer);
}

void history_cite_transfer(struct checks *k, node_id leader) {
    uint64_t step = k->nodes[leader].history.transfer_step;
    if (k->has_history && step != 0)
        check_cite(&k->found, step, leader, "n%u was asked to transfer its leadership", leader);
}

/* ---- the present ---- */

void history_cite_members(struct checks *k, node_id id) {
    const struct node_members *members = shadow_acting(k, id);
    if (same_members(members, &(struct node_members){.voters = cluster_voters(k->cluster)})) return;
    if (members->voters == 0) check_cite(&k->found, 0, id, "n%u has no configuration", id);
    else
        check_cite(&k->found, 0, id, "n%u has the configuration %s", id,
                   members_text(members).text);
}

void history_cite_state(struct checks *k, node_id id) {
    const struct node_view *v = cluster_view(k->cluster, id);
    const char *verb = unseen_is_behind(k, id) ? "was last seen as" : "is";
    bool is_learner =
        v->role == NODE_FOLLOWER && sees(k, SEES_LOG) && describe_is_learner(k->cluster, id);
    if (!k->cluster->processes[id].is_alive) check_cite(&k->found, 0, id, "n%u is down", id);
    else if (!sees(k, SEES_LOG))
        check_cite(&k->found, 0, id, "n%u %s %s in term %" PRIu64 ", with %s", id, verb,
                   role_text(v->role), v->term, vote_text(v->vote).text);
    else
        check_cite(&k->found, 0, id,
                   "n%u %s %s in term %" PRIu64 ", with %s and last entry %" PRIu64
                   " of term %" PRIu64,
                   id, verb, is_learner ? "learner" : role_text(v->role), v->term,
                   vote_text(v->vote).text, cluster_own_index(k->cluster, v->last), v->last_term);
}
