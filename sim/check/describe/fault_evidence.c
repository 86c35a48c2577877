/* fault_evidence.c - selects the faults of a history that a violation cites. */
#include "fault_history.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/clue.h"
#include "base/common/text.h"
#include "cluster/workload/client.h"
#include "key_value/clients/kv_stall.h"
#include "key_value/requests/kv_state.h"
#include "node/files/lost_files.h"
#include "node_text.h"

constexpr int SCENARIO_FAULTS_MAX = 10;
constexpr int RANDOM_FAULTS_MAX = 3;
constexpr int LOSSES_MAX = 5;

struct choice_of_faults {
    const struct cluster *c;
    struct violation *v;
    node_set involved;
    uint64_t first_step; /* The first one that the rule has cited. */
    uint32_t matched;    /* Bit i: item i of the evidence is a fault of the history. */
    uint32_t count, room;
    bool takes_unrelated, skips_brief, is_incomplete;
    struct chosen {
        const struct past_fault *fault;
        enum past_kind kind;
    } chosen[SCENARIO_FAULTS_MAX];
};

/* A node that is still down has read nothing, but a probe may have done so in its place. */
static void add_crash(struct text *t, const struct cluster *c, const struct past_fault *f) {
    const struct files *files = c->disk_driver->files(c, f->node);
    char missed[EVIDENCE_TEXT_SIZE];
    struct text m = text_begin(missed, sizeof missed);
    const bool has_own_files = node_facts(c->impl)->has_own_files;
    const bool is_probed = has_own_files && c->level >= LEVEL_ROLE &&
                           !c->processes[f->node].is_alive &&
                           f->crash == lost_files_last_crash(files);
    if (has_own_files && !is_probed) lost_files_add_missed(files, f->crash, &m);
    else text_add(&m, "%s", f->text);
    crash_add_text(t, f->node, f->is_exit, f->lost_count, missed);
}

/* Returns false if the rule has not cited the fault. */
static bool update_citation(struct choice_of_faults *s, const struct past_fault *f,
                            enum past_kind kind) {
    for (uint32_t i = s->v->evidence_count; i-- > 0;) {
        struct evidence *e = &s->v->evidence[i];
        if (kind == PAST_LATE_PACKET && e->packet.delivered_step == f->step) return true;
        if (e->step != f->step || e->node != f->node || (s->matched >> i & 1)) continue;
        if (kind == PAST_CRASH ? e->crash == CITES_NO_CRASH : strcmp(e->text, f->text) != 0)
            continue;
        s->matched |= 1u << i;
        if (e->crash != CITES_CRASH) return true;
        struct text t = text_begin(e->text, sizeof e->text);
        add_crash(&t, s->c, f);
        return true;
    }
    return false;
}

static bool is_recent_jump(const struct choice_of_faults *s, const struct past_fault *f) {
    const enum check_id check = s->v->check;
    return (check == CHECK_STABILITY || check == CHECK_CONTACT || check == CHECK_TRANSFER) &&
           f->action != ACTION_CLOCK && f->node == s->c->record.node &&
           s->c->clock_us - f->at_us <= s->c->config.election_us_min;
}

static bool is_related(const struct choice_of_faults *s, const struct past_fault *f,
                       enum past_kind kind) {
    if (kind == PAST_CLOCK) return is_recent_jump(s, f);
    return kind == PAST_CALL && node_set_has(s->involved, f->node) && f->step >= s->first_step;
}

/* The newest partition and leader are still in force, even if they precede the operations. */
static bool is_related_in_store(const struct choice_of_faults *s, const struct past_fault *f,
                                enum past_kind kind, bool is_newest) {
    if (node_takes_commands(s->c->impl) || kind == PAST_CLOCK || kind == PAST_LATE_PACKET ||
        kind == PAST_DELAYED_TASK)
        return false;
    if (s->v->check == CHECK_KEY_VALUE)
        return f->step >= s->first_step || (is_newest && kind >= PAST_NETWORK);
    if (s->v->check != CHECK_PROGRESS) return false;
    const node_id stuck = client_all_are_done(s->c) ? 0 : kv_stall_find(s->c).node;
    return f->node == 0 || stuck == 0 || f->node == stuck;
}

static void add_clues(const struct fault_history *h, struct choice_of_faults *s,
                      const struct past_fault *f, enum past_kind kind) {
    /* A jump before the leader's message cannot shorten the timeout that begins with it. */
    if (kind == PAST_CLOCK && f->action == ACTION_WALL &&
        (s->v->message != MESSAGE_TIMER_NOT_RESET || f->step >= s->first_step))
        clue_add(s->v, CLUE_WALL_JUMP);
    if (s->v->variant == VARIANT_VICTORY_EARLY) return; /* No write bears on missing votes. */
    if (kind == PAST_CALL && strstr(f->text, "() fails for ") != nullptr &&
        strstr(f->text, "pread()") == nullptr && h->crashes[f->node].step < f->step)
        clue_add(s->v, CLUE_FAILED_WRITE);
}

static bool is_chosen(const struct choice_of_faults *s, const struct past_fault *f) {
    for (uint32_t i = 0; i < s->count; i++)
        if (s->chosen[i].fault->number == f->number) return true;
    return false;
}

static bool is_cited_crash(const struct violation *v, const struct past_fault *f) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->step == f->step && e->node == f->node && e->crash != CITES_NO_CRASH) return true;
    return false;
}

static uint64_t distance(const struct choice_of_faults *s, const struct past_fault *f) {
    return f->step > s->first_step ? f->step - s->first_step : s->first_step - f->step;
}

/* A torn record can hide what is written after it, so a crash before the first cited step counts like one after it. */
static void choose_losses(const struct past_faults *list, struct choice_of_faults *s) {
    while (s->count < LOSSES_MAX) {
        const struct past_fault *nearest = nullptr;
        for (const struct past_fault *f = list->ring; f < list->ring + PAST_FAULTS_MAX; f++)
            if (f->number != 0 && f->step <= s->v->step && !is_chosen(s, f) &&
                !is_cited_crash(s->v, f) &&
                (nearest == nullptr || distance(s, f) < distance(s, nearest)))
                nearest = f;
        if (nearest == nullptr) return;
        s->chosen[s->count++] = (struct chosen){nearest, PAST_CRASH};
    }
}

static bool may_follow_from_loss(const struct choice_of_faults *s) {
    return !node_takes_commands(s->c->impl) && s->v->message == MESSAGE_KV_NOT_LINEARIZABLE &&
           s->v->variant != VARIANT_ANOMALY_STALE;
}

static void choose(const struct fault_history *h, struct choice_of_faults *s) {
    if (may_follow_from_loss(s) || s->takes_unrelated) {
        choose_losses(&h->tears, s);
        choose_losses(&h->losses, s);
    }
    for (uint64_t age = 1; age <= PAST_FAULTS_MAX; age++) {
        for (enum past_kind kind = 0; kind < PAST_KIND_COUNT; kind++) {
            const struct past_faults *list = &h->kinds[kind];
            const struct past_fault *f = &list->ring[(list->count - age) % PAST_FAULTS_MAX];
            if (f->number == 0 || f->step > s->v->step || is_chosen(s, f)) continue;
            if (update_citation(s, f, kind) || (s->skips_brief && f->is_brief)) continue;
            if (is_related(s, f, kind)) add_clues(h, s, f, kind);
            else if (!s->takes_unrelated && !is_related_in_store(s, f, kind, age == 1)) continue;
            if (s->count < s->room) s->chosen[s->count++] = (struct chosen){f, kind};
            else s->is_incomplete = true;
        }
    }
}

static int compare_numbers(const void *a, const void *b) {
    const struct chosen *one = a, *other = b;
    return one->fault->number < other->fault->number ? -1 : 1;
}

/* A call and a delay precede the result of their step. The rule may also have cited a crash or a start that
 * has the same step, but follows the fault. */
static bool precedes(const struct fault_history *h, struct chosen chosen,
                     const struct evidence *other) {
    const struct past_fault *f = chosen.fault;
    if (other->step != f->step) return false;
    if (other->is_fault && h->crashes[other->node].step == f->step)
        return h->crashes[other->node].number >= f->number;
    if (other->node != f->node) return false;
    return chosen.kind == PAST_CALL || chosen.kind == PAST_DELAYED_TASK ||
           chosen.kind == PAST_INTERRUPTED_TASK || (chosen.kind == PAST_CRASH && other->is_fault);
}

/* `previous` is the fault that was cited last. */
static const struct evidence *cite_fault(const struct fault_history *h, struct choice_of_faults *s,
                                         struct chosen chosen, const struct evidence *previous) {
    const struct past_fault *f = chosen.fault;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    if (f->step == 0) text_add(&t, "before step 1, ");
    if (chosen.kind == PAST_CRASH) add_crash(&t, s->c, f);
    else text_add(&t, "%s", f->text);
    if (f->repeats > 0) text_add(&t, " (%llu more like it)", (unsigned long long)f->repeats);
    struct evidence *e = violation_add_evidence(s->v, f->step, f->node, "%s", line);
    if (e == nullptr) return nullptr;
    struct evidence item = *e;
    item.is_fault = item.is_aside = true;
    for (; e > s->v->evidence && e - 1 != previous && precedes(h, chosen, e - 1); e--) *e = e[-1];
    *e = item;
    return e;
}

/* Items without a step stand last, but these faults have preceded all steps. */
static void move_earliest_to_front(struct violation *v) {
    struct evidence *front = v->evidence;
    for (struct evidence *e = front; e < v->evidence + v->evidence_count; e++) {
        if (e->step != 0 || !e->is_aside || !e->is_fault) continue;
        const struct evidence item = *e;
        memmove(front + 1, front, (size_t)(e - front) * sizeof item);
        *front++ = item;
    }
}

/* A replacement has lasting effects, so it is cited however long ago it was. */
static void cite_replacement(const struct cluster *c, struct violation *v) {
    static const char *const states[] = {
        [REPLACEMENT_LEAVING] = "was asked to leave the cluster, and may have done so",
        [REPLACEMENT_LEFT] = "has left the cluster",
        [REPLACEMENT_WIPED] =
            "has left the cluster and lost its disk, and may not have joined again",
        [REPLACEMENT_JOINED] = "has left the cluster, lost its disk, and joined again",
        [REPLACEMENT_SERVING] =
            "has left the cluster, lost its disk, joined again, and served a request"};
    const struct kv_replacement *r = &c->kv->replacement;
    if (r->step != REPLACEMENT_NONE)
        violation_add_evidence(v, 0, 0, "n%u %s", r->node, states[r->step]);
}

void fault_history_cite(const struct fault_history *h, const struct cluster *c,
                        struct violation *v) {
    const bool has_step = v->evidence_count > 0 && v->evidence[0].step != 0;
    const bool cites_all = c->is_scripted || !node_takes_commands(c->impl);
    struct choice_of_faults s = {.c = c,
                                 .v = v,
                                 .involved = violation_nodes(v),
                                 .first_step = has_step ? v->evidence[0].step : v->step,
                                 .takes_unrelated = c->is_scripted,
                                 .room = cites_all ? SCENARIO_FAULTS_MAX : RANDOM_FAULTS_MAX};
    choose(h, &s);
    if (s.is_incomplete &&
        v->check == CHECK_KEY_VALUE) { /* Delays must not displace the leaders. */
        s.takes_unrelated = false;
        s.skips_brief = true;
        s.matched = s.count = 0;
        choose(h, &s);
    }
    qsort(s.chosen, s.count, sizeof s.chosen[0], compare_numbers);
    const struct evidence *previous = nullptr;
    for (uint32_t i = 0; i < s.count; i++) previous = cite_fault(h, &s, s.chosen[i], previous);
    cite_replacement(c, v);
    if (s.is_incomplete && cites_all)
        violation_add_evidence(v, 0, 0, "the trace shows further, earlier faults");
    move_earliest_to_front(v);
}
