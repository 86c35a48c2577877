/* commenter.c - notes the turning points of a run: leaders, commitments, entries and writes that are lost.
 */
#include "commenter.h"

#include "performed_text.h"

typedef unsigned long long ull; /* For printf. */

#define ADD_NOTE(n, ...)                                                                           \
    do {                                                                                           \
        if ((n)->words.length > 0) text_add(&(n)->words, ", ");                                    \
        text_add(&(n)->words, __VA_ARGS__);                                                        \
    } while (0)

/* If one statement commits several times, only the last commitment counts. */
static void note_commit(struct commenter *n) {
    if (n->committer != 0) ADD_NOTE(n, "n%u commits up to %llu", n->committer, (ull)n->commit);
    n->committer = 0;
}

static void write_comment(struct commenter *n) {
    note_commit(n);
    if (n->words.length == 0) return;
    text_id comment = scenario_add_text(n->scenario, n->text, n->words.length);
    n->scenario->statements[n->statement].has_comment = true;
    n->scenario->statements[n->statement].comment = comment;
    n->words = text_begin(n->text, sizeof n->text);
}

static void note_step(struct commenter *n, const struct cluster *c, const struct fact *fact) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, fact->node);
    bool has_led = before->role == NODE_LEADER, leads = after->role == NODE_LEADER;
    uint64_t from = c->effects.save_from;
    if (has_led && !leads) ADD_NOTE(n, "n%u steps down", fact->node);
    if (leads && !has_led) ADD_NOTE(n, "n%u leads term %llu", fact->node, (ull)after->term);
    if (from != 0 && from <= before->last)
        ADD_NOTE(n, "n%u overwrites its log from %llu on", fact->node, (ull)from);
    if (!leads || after->commit == before->commit) return;
    if (n->committer != fact->node) note_commit(n);
    n->committer = fact->node;
    n->commit = after->commit;
}

static void note_crash(struct commenter *n, const struct cluster *c, const struct fact *fact) {
    char words[sizeof n->text];
    struct text t = text_begin(words, sizeof words);
    if (performed_text_crash(c, fact, &t)) ADD_NOTE(n, "%s", words);
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct commenter *n = (struct commenter *)self;
    if (n->player->result->statement != n->statement) write_comment(n);
    n->statement = n->player->result->statement;
    if (c->is_liveness_phase) return; /* The statement `liveness` says it all. */
    const char *lost = performed_text_start_loss(c, p->action);
    if (lost[0] != '\0') ADD_NOTE(n, "n%u loses %s", p->action->node, lost);
    for (const struct fact *fact = p->facts; fact < p->facts + p->fact_count; fact++) {
        if (fact->type == FACT_STEP) note_step(n, c, fact);
        if (fact->type == FACT_CRASH) note_crash(n, c, fact);
    }
}

void commenter_begin(struct commenter *n, struct scenario *scenario, const struct player *player) {
    *n = (struct commenter){.observer.observe = observe, .scenario = scenario, .player = player};
    n->words = text_begin(n->text, sizeof n->text);
}

void commenter_end(struct commenter *n) { write_comment(n); }
