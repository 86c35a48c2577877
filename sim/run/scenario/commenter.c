/* commenter.c - notes the turning points of each statement while it plays, and afterwards the steps that
 * the violation cites. */
#include "commenter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/stall_place.h"
#include "check/describe/action_text.h"
#include "check/describe/performed_text.h"
#include "node/catalog/node_hosted.h"

typedef unsigned long long ull; /* For printf. */

constexpr int COMMENT_SIZE = 2048;

/* Adds the words to what the comment of the statement already says. */
static void extend_comment(struct commenter *n, size_t position, const char *words) {
    struct statement *s = &n->scenario->statements[position];
    char comment[COMMENT_SIZE];
    struct text t = text_begin(comment, sizeof comment);
    if (words[0] == 0) return;
    if (s->has_comment) text_add(&t, "%s; ", scenario_text(n->scenario, s->comment));
    text_add(&t, "%s", words);
    s->comment = scenario_add_text(n->scenario, comment, t.length);
    s->has_comment = true;
}

/* ---- the notes of one statement ---- */

constexpr int NOTES_BEFORE_GAP = COMMENTER_NOTES_MAX / 2;

static void remove_note(struct commenter *n, uint32_t position) {
    n->note_count--;
    memmove(&n->notes[position], &n->notes[position + 1],
            (n->note_count - position) * sizeof n->notes[0]);
}

/* Of too many notes, the first and the last ones are kept. */
static struct note *add_note(struct commenter *n) {
    if (n->note_count == COMMENTER_NOTES_MAX) {
        remove_note(n, NOTES_BEFORE_GAP);
        n->has_gap = true;
    }
    return &n->notes[n->note_count++];
}

__attribute__((format(printf, 2, 3))) static void note_text(struct commenter *n, const char *format,
                                                            ...) {
    struct note *note = add_note(n);
    struct text t = text_begin(note->text, sizeof note->text);
    va_list args;
    va_start(args, format);
    note->kind = NOTE_TEXT;
    text_add_list(&t, format, args);
    va_end(args);
}

/* The note replaces the node's previous one, unless something other than progress lies between them. */
static void note_progress(struct commenter *n, enum note_kind kind, node_id id, uint64_t index) {
    uint32_t first = n->has_gap ? NOTES_BEFORE_GAP : 0;
    for (uint32_t i = n->note_count; i-- > first && n->notes[i].kind != NOTE_TEXT;)
        if (n->notes[i].node == id) remove_note(n, i);
    *add_note(n) = (struct note){.kind = kind, .node = id, .index = index};
}

/* Successive notes of nodes that have applied up to one index become one. Returns the next note. */
static uint32_t add_applies(const struct commenter *n, uint32_t first, uint32_t end,
                            struct text *out) {
    uint64_t index = n->notes[first].index;
    uint32_t next = first;
    node_set nodes = 0;
    while (next < end && n->notes[next].kind == NOTE_APPLY && n->notes[next].index == index)
        nodes |= node_bit(n->notes[next++].node);
    action_text_nodes(nodes, out);
    text_add(out, " %s up to %llu", next - first > 1 ? "apply" : "applies", (ull)index);
    return next;
}

static void add_notes(const struct commenter *n, uint32_t first, uint32_t end, struct text *out) {
    for (uint32_t i = first; i < end;) {
        const struct note *note = &n->notes[i];
        if (out->length > 0) text_add(out, ", ");
        if (note->kind == NOTE_TEXT) text_add(out, "%s", note->text);
        if (note->kind == NOTE_COMMIT)
            text_add(out, "n%u commits up to %llu", note->node, (ull)note->index);
        i = note->kind == NOTE_APPLY ? add_applies(n, i, end, out) : i + 1;
    }
}

static void write_notes(struct commenter *n) {
    char words[COMMENT_SIZE];
    struct text t = text_begin(words, sizeof words);
    uint32_t gap = n->has_gap ? NOTES_BEFORE_GAP : n->note_count;
    add_notes(n, 0, gap, &t);
    if (n->has_gap) text_add(&t, ", ...");
    add_notes(n, gap, n->note_count, &t);
    extend_comment(n, n->statement, words);
    n->note_count = 0;
    n->has_gap = false;
}

/* ---- what is worth a note ---- */

/* A command of at most this size is one of the usual ones (payload.c). */
constexpr int SMALL_COMMAND_MAX = 64;

/* No statement shows the size of a command, unless the scenario sets that of all. */
static void note_size(struct commenter *n, const struct cluster *c, const struct action *a) {
    if (a->type != ACTION_PROPOSE || c->config.command_size != 0) return;
    size_t size = node_hosted_command_size(c->impl, &c->config, a->u.request.command);
    if (size > SMALL_COMMAND_MAX) note_text(n, "a command of %zu bytes", size);
}

static bool has_restore(const struct performed *p) {
    for (uint32_t i = 0; i < p->fact_count; i++)
        if (p->facts[i].type == FACT_RESTORE) return true;
    return false;
}

static void note_log(struct commenter *n, const struct cluster *c, const struct performed *p,
                     node_id id) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, id);
    uint64_t from = c->effects.save_from;
    if (from != 0 && from <= before->last)
        note_text(n, "n%u %s its log from %llu on", id,
                  from <= after->last ? "overwrites" : "truncates",
                  (ull)cluster_own_index(c, from));
    /* Only entries that were in the log are compacted; a start shows the snapshot of the disk. */
    uint64_t base = after->snapshot.index;
    if (base > before->snapshot.index && base <= before->last && !has_restore(p))
        note_text(n, "n%u compacts up to %llu", id, (ull)cluster_own_index(c, base));
}

/* A leader that steps down within its term has committed first, as one does that removes itself. */
static void note_step(struct commenter *n, const struct cluster *c, const struct performed *p,
                      node_id id) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, id);
    bool has_led = before->role == NODE_LEADER, leads = after->role == NODE_LEADER;
    bool has_led_term = has_led && before->term == after->term;
    if (c->is_manual && cluster_has_fired_overdue(c, id))
        note_text(n, "overdue timers of n%u fire", id);
    if (leads && !has_led_term) note_text(n, "n%u leads term %llu", id, (ull)after->term);
    if ((leads || has_led_term) && after->commit != before->commit && c->level >= LEVEL_LOG)
        note_progress(n, NOTE_COMMIT, id, cluster_own_index(c, after->commit));
    if (has_led && !leads) note_text(n, "n%u steps down", id);
    note_log(n, c, p, id);
}

static void note_fact(struct commenter *n, const struct cluster *c, const struct performed *p,
                      const struct fact *fact) {
    char words[COMMENTER_NOTE_SIZE];
    struct text loss = text_begin(words, sizeof words);
    if (fact->type == FACT_STEP) note_step(n, c, p, fact->node);
    if (fact->type == FACT_RESTORE)
        note_text(n, "n%u restores the snapshot at %llu", fact->node,
                  (ull)cluster_own_index(c, fact->u.restore.snapshot.index));
    /* Below level 2, an apply is the only sign of a commit. */
    if (fact->type == FACT_APPLY && c->level < LEVEL_LOG)
        note_progress(n, NOTE_APPLY, fact->node, cluster_own_index(c, fact->u.applied.index));
    /* A whole server has many unsynced files, of which the finding names those that matter. */
    if (c->is_manual && performed_text_loss(c, fact, &loss)) note_text(n, "%s", words);
}

/* Several stalls with places may wait at once. Returns 1 + the position of the statement; 0: there is none. */
static size_t find_stall(const struct commenter *n, const struct fact *f) {
    const char *reached = stall_place_in(f->u.text);
    for (size_t i = n->statement + 1; reached != nullptr && i > 0; i--) {
        const struct statement *s = &n->scenario->statements[i - 1];
        if (s->form != FORM_STALL || s->node != f->node || s->name == 0) continue;
        const char *place = scenario_text(n->scenario, s->name);
        if (strncmp(place, reached, strcspn(reached, " ")) == 0) return i;
    }
    return n->stalls[f->node];
}

/* A stall takes effect in the node's next event, and so in a later statement. The duration in its line
 * may be scaled, so only the place is quoted if there is one. */
static void note_stall(struct commenter *n, const struct performed *p) {
    if (p->action->type == ACTION_STALL) n->stalls[p->action->node] = n->statement + 1;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        const size_t stall = f->type == FACT_LOG ? find_stall(n, f) : 0;
        if (stall == 0) continue;
        const char *place = performed_text_delay(f->u.text);
        if (place == nullptr) continue;
        char words[2 * COMMENTER_NOTE_SIZE];
        struct text t = text_begin(words, sizeof words);
        if (place != f->u.text) text_add(&t, "delays a task");
        text_add_printable(&t, place);
        extend_comment(n, stall - 1, words);
        n->stalls[f->node] = 0;
        n->delayed |= node_bit(f->node);
    }
}

/* `timeout` fires whichever timers are next, and those need not include that of an election. */
static void comment_timer(struct commenter *n, const struct cluster *c, const struct performed *p,
                          node_set was_delayed) {
    const node_id id = p->action->node;
    const enum action_type type = p->action->type;
    if (id == 0 || p->fact_count == 0) return;
    const bool is_alive = c->processes[id].is_alive;
    if (is_alive && cluster_may_have_delayed_task(c, id)) return;
    n->delayed &= ~node_bit(id);
    const bool is_timer =
        type == ACTION_TIMEOUT || type == ACTION_HEARTBEAT || type == ACTION_TIMER;
    if (is_timer && is_alive && node_set_has(was_delayed, id))
        note_text(n, "the delayed task of n%u continues", id);
    else if (type == ACTION_TIMEOUT && is_alive && c->level >= LEVEL_ROLE &&
             !c->processes[id].is_behind && cluster_view(c, id)->role == NODE_FOLLOWER &&
             c->record.before->role == NODE_FOLLOWER)
        note_text(n, "n%u stays a follower", id);
}

static void extend_span(struct commenter *n, const struct cluster *c, const struct performed *p) {
    struct step_span *span = &n->spans[n->statement];
    span->last = c->steps;
    if (p->fact_count > 0 && c->record.effects != nullptr) span->last_node = c->record.node;
    for (const struct fact *fact = p->facts; fact < p->facts + p->fact_count; fact++)
        if (c->steps == span->before && (fact->type == FACT_CRASH || fact->type == FACT_START))
            span->interrupted |= node_bit(fact->node);
}

/* What happens while a statement waits for its time follows from the one before it. */
static size_t commented_statement(const struct commenter *n, const struct cluster *c) {
    const size_t position = n->player->result->statement;
    const struct statement *s = &n->scenario->statements[position];
    const bool waits = s->clause == CLAUSE_AT && c->clock_us < player_us(n->player, s->clause_us);
    return waits && n->has_action ? n->statement : position;
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct commenter *n = (struct commenter *)self;
    if (!n->has_action || commented_statement(n, c) != n->statement) {
        write_notes(n);
        n->statement = commented_statement(n, c);
        if (n->spans != nullptr) n->spans[n->statement].before = n->steps;
    }
    n->has_action = true;
    n->steps = c->steps;
    if (n->spans != nullptr) extend_span(n, c, p);
    const node_set was_delayed = n->delayed;
    note_stall(n, p);
    if (c->is_liveness_phase) return; /* The statement `liveness` says it all. */
    comment_timer(n, c, p, was_delayed);
    note_size(n, c, p->action);
    const char *lost = performed_text_start_loss(c, p->action);
    if (lost[0] != '\0') note_text(n, "n%u loses %s", p->action->node, lost);
    for (uint32_t i = 0; i < p->fact_count; i++) note_fact(n, c, p, &p->facts[i]);
}

void commenter_begin(struct commenter *n, struct scenario *scenario, const struct player *player) {
    *n = (struct commenter){.observer.observe = observe,
                            .scenario = scenario,
                            .player = player,
                            .spans = calloc(scenario->statement_count + 1, sizeof n->spans[0])};
}

/* ---- the steps that the violation cites ---- */

/* A crash or a start is no step. Traces and evidence give it the number of the step before it. */
static bool is_interruption(const struct step_span *span, const struct evidence *e) {
    return e->step == span->before && node_set_has(span->interrupted, (node_id)e->node);
}

/* True if the evidence has the number of the statement's last step, but is about a later crash or start
 * of another node than the one that takes that step. */
static bool is_of_later_statement(const struct commenter *n, size_t position,
                                  const struct evidence *e) {
    const struct step_span *span = &n->spans[position];
    if (e->step != span->last || e->step == span->before || e->node == span->last_node)
        return false;
    for (size_t i = position + 1; i <= n->statement; i++)
        if (is_interruption(&n->spans[i], e)) return true;
    return false;
}

static size_t find_step(const struct commenter *n, uint64_t step) {
    for (size_t i = 0; n->spans != nullptr && i < n->statement; i++)
        if (step <= n->spans[i].last) return i;
    return n->statement;
}

/* The failure and the warnings have words of their own. */
static bool is_marked(const struct commenter *n, size_t position, const struct violation *v,
                      const struct passed_warnings *warnings, uint64_t step) {
    for (uint32_t i = 0; i < warnings->count; i++)
        if (warnings->items[i].step == step) return position == find_step(n, step);
    return position == n->statement && step == v->step;
}

static void add_cited_steps(const struct commenter *n, size_t position, const struct violation *v,
                            const struct passed_warnings *warnings, struct text *out) {
    const struct step_span *span = &n->spans[position];
    uint64_t steps[EVIDENCE_MAX];
    uint32_t count = 0;
    bool follows_step = false;
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        if (e->is_aside && !is_interruption(span, e)) continue; /* Its statement is evident. */
        if (e->step == 0 || is_marked(n, position, v, warnings, e->step) ||
            is_of_later_statement(n, position, e))
            continue;
        follows_step = follows_step || is_interruption(span, e);
        bool is_repeated = count > 0 && steps[count - 1] == e->step;
        if (e->step > span->before && e->step <= span->last && !is_repeated)
            steps[count++] = e->step;
    }
    if (follows_step) text_add(out, "after step %llu%s", (ull)span->before, count > 0 ? "; " : "");
    if (count > 0) text_add(out, "includes step%s", count > 1 ? "s" : "");
    for (uint32_t i = 0; i < count; i++) text_add(out, "%s %llu", i > 0 ? "," : "", (ull)steps[i]);
}

void commenter_cite(struct commenter *n, const struct violation *v,
                    const struct cited_warnings *warnings) {
    char words[COMMENT_SIZE];
    const struct passed_warnings *list = &warnings->list;
    if (!n->has_action) return;
    write_notes(n);
    struct violation cited = *v;
    if (list->count > 0) {
        const struct violation first = cited_warning(warnings, 0);
        violation_join_evidence(&cited, &first);
    }
    for (size_t i = 0; n->spans != nullptr && i <= n->statement; i++) {
        struct text t = text_begin(words, sizeof words);
        add_cited_steps(n, i, &cited, list, &t);
        extend_comment(n, i, words);
    }
    for (const struct passed_warning *w = list->items; w < list->items + list->count; w++) {
        snprintf(words, sizeof words, "warning at step %llu", (ull)w->step);
        extend_comment(n, find_step(n, w->step), words);
    }
    snprintf(words, sizeof words, "fails at step %llu", (ull)v->step);
    if (v->is_found) extend_comment(n, n->statement, words);
}

void commenter_end(struct commenter *n) {
    write_notes(n);
    free(n->spans);
}
