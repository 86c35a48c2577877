/* narrator.c - picks the turns of a story: leaders, commitments, entries and writes that are lost.
 */
#include "narrator.h"

#include "performed_text.h"

typedef unsigned long long ull; /* For printf. */

#define TELL(n, ...)                                                                               \
    do {                                                                                           \
        if ((n)->words.length > 0) text_add(&(n)->words, ", ");                                    \
        text_add(&(n)->words, __VA_ARGS__);                                                        \
    } while (0)

/* If one statement commits several times, only the last commitment counts. */
static void tell_commit(struct narrator *n) {
    if (n->committer != 0) TELL(n, "n%u commits up to %llu", n->committer, (ull)n->commit);
    n->committer = 0;
}

static void write_comment(struct narrator *n) {
    tell_commit(n);
    if (n->words.length == 0) return;
    text_id comment = scenario_add_text(n->scenario, n->text, n->words.length);
    n->scenario->statements[n->statement].has_comment = true;
    n->scenario->statements[n->statement].comment = comment;
    n->words = text_begin(n->text, sizeof n->text);
}

static void tell_step(struct narrator *n, const struct cluster *c, const struct fact *fact) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, fact->node);
    bool has_led = before->role == NODE_LEADER, leads = after->role == NODE_LEADER;
    uint64_t from = c->effects.save_from;
    if (has_led && !leads) TELL(n, "n%u steps down", fact->node);
    if (leads && !has_led) TELL(n, "n%u leads term %llu", fact->node, (ull)after->term);
    if (from != 0 && from <= before->last)
        TELL(n, "n%u overwrites its log from %llu on", fact->node, (ull)from);
    if (!leads || after->commit == before->commit) return;
    if (n->committer != fact->node) tell_commit(n);
    n->committer = fact->node;
    n->commit = after->commit;
}

static void tell_crash(struct narrator *n, const struct cluster *c, const struct fact *fact) {
    char words[sizeof n->text];
    struct text t = text_begin(words, sizeof words);
    if (performed_text_crash(c, fact, &t)) TELL(n, "%s", words);
}

static void narrate(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct narrator *n = (struct narrator *)self;
    if (n->player->result->statement != n->statement) write_comment(n);
    n->statement = n->player->result->statement;
    if (c->is_liveness_phase) return; /* The statement `liveness` says it all. */
    const char *lost = performed_text_start_loss(c, p->action);
    if (lost[0] != '\0') TELL(n, "n%u loses %s", p->action->node, lost);
    for (const struct fact *fact = p->facts; fact < p->facts + p->fact_count; fact++) {
        if (fact->type == FACT_STEP) tell_step(n, c, fact);
        if (fact->type == FACT_CRASH) tell_crash(n, c, fact);
    }
}

void narrator_begin(struct narrator *n, struct scenario *scenario, const struct player *player) {
    *n = (struct narrator){.observer.observe = narrate, .scenario = scenario, .player = player};
    n->words = text_begin(n->text, sizeof n->text);
}

void narrator_end(struct narrator *n) { write_comment(n); }
