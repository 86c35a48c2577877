/* mermaid.c - arrows for messages, notes for all else. */
#include "mermaid.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/text.h"

void mermaid_begin(struct mermaid *m, FILE *out) { *m = (struct mermaid){.out = out}; }

/* Semicolons and hashes end a text in Mermaid, which takes tags and entities for HTML. */
static void add_escaped(struct text *t, const char *words) {
    for (; *words != 0; words++) {
        if (strchr("#;<&", *words) != nullptr) text_add(t, "#%d;", *words);
        else text_add(t, "%c", (unsigned char)*words < ' ' ? ' ' : *words);
    }
}

constexpr int NOTE_MAX = 8192;

/* A note that is built line by line. */
struct note {
    struct text text;
    char words[NOTE_MAX];
};

static void note_line(struct note *n, const char *words) {
    if (n->text.length > 0) text_add(&n->text, "<br/>");
    add_escaped(&n->text, words);
}

static void note_logs(struct note *n, const struct performed *p) {
    char lines[NOTE_MAX / 2];
    struct text text = text_begin(lines, sizeof lines);
    performed_text_logs(p, &text);
    for (char *at = lines, *end; (end = strchr(at, '\n')) != nullptr; at = end + 1) {
        *end = 0;
        note_line(n, at);
    }
}

static void write_note(struct mermaid *m, node_id first, node_id last, const char *words) {
    if (m->notes == MERMAID_NOTES_MAX) m->is_too_long = true;
    if (m->is_too_long) return;
    m->notes++;
    if (first == last) fprintf(m->out, "    Note over n%u: %s\n", first, words);
    else fprintf(m->out, "    Note over n%u,n%u: %s\n", first, last, words);
}

static void write_message(struct mermaid *m, const struct report_event *e) {
    struct note words;
    words.text = text_begin(words.words, sizeof words.words);
    if (m->messages == MERMAID_MESSAGES_MAX) m->is_too_long = true;
    if (m->is_too_long) return;
    m->messages++;
    add_escaped(&words.text, e->words);
    fprintf(m->out, "    n%u%s%sn%u: %s\n", e->peer, e->is_copy ? "-" : "",
            e->kind == REPORT_LOSE ? "-x" : "->>", e->node, words.words);
}

/* The participants, and the state of nodes that do not begin empty. */
static void write_head(struct mermaid *m, const struct cluster *c, const struct report_event *e) {
    m->has_begun = true;
    fprintf(m->out, "sequenceDiagram\n");
    for (node_id id = 1; id <= cluster_count(c); id++) {
        fprintf(m->out, "    participant n%u\n", id);
        m->states[id] = event_node_before(c, e, id);
    }
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct node_state *s = &m->states[id];
        char words[96];
        struct text t = text_begin(words, sizeof words);
        text_add(&t, "%s of term %" PRIu64, s->role, s->term);
        if (cluster_reported_level(c) >= LEVEL_LOG) text_add(&t, ", log up to %" PRIu64, s->last);
        if (s->term > 0) write_note(m, id, id, words);
    }
}

/* Heartbeats and disks only lead to messages, which are shown; a request that is refused leads to
 * nothing. */
static bool is_shown(const struct cluster *c, const struct report_event *e) {
    if (e->kind != REPORT_ACTION) return false;
    switch (e->performed->action->type) {
    case ACTION_HEARTBEAT:
    case ACTION_SYNC: return false;
    case ACTION_CONTINUE: return !node_facts(c->impl)->has_long_events;
    case ACTION_TIMER: return !node_facts(c->impl)->has_own_timers || c->driver->sent(c) > 0;
    case ACTION_PROPOSE:
    case ACTION_OPEN: return !c->effects.refused;
    default: return true;
    }
}

/* The changes of a node, and the action that it was asked for. */
static void write_node(struct mermaid *m, const struct cluster *c, const struct report_event *e,
                       node_id id) {
    struct node_state was = m->states[id], is = event_node_state(c, id);
    char words[96];
    struct note note;
    note.text = text_begin(note.words, sizeof note.words);
    if (is_shown(c, e) && event_host(e) == id) note_line(&note, e->words);
    m->states[id] = is;
    if (strcmp(was.role, is.role) != 0 || was.term != is.term) {
        snprintf(words, sizeof words, "%s of term %" PRIu64, is.role, is.term);
        note_line(&note, cluster_reported_level(c) >= LEVEL_ROLE ? words : is.role);
    }
    if (is.commit > was.commit) {
        snprintf(words, sizeof words, "commits up to %" PRIu64, is.commit);
        note_line(&note, words);
    }
    if (event_host(e) == id && event_is_step(e)) note_logs(&note, e->performed);
    if (note.text.length > 0) write_note(m, id, id, note.words);
}

void mermaid_write_event(void *context, const struct cluster *c, const struct report_event *e) {
    struct mermaid *m = context;
    if (m->is_too_long) return;
    if (!m->has_begun) write_head(m, c, e);
    if (e->kind == REPORT_RECEIVE || e->kind == REPORT_LOSE) write_message(m, e);
    if (is_shown(c, e) && event_host(e) == 0) {
        struct note note;
        note.text = text_begin(note.words, sizeof note.words);
        note_line(&note, e->words);
        write_note(m, 1, (node_id)cluster_count(c), note.words);
    }
    for (node_id id = 1; id <= cluster_count(c); id++) write_node(m, c, e, id);
    fflush(m->out); /* The node may end the process at any time. */
}

bool mermaid_end(struct mermaid *m, const char *verdict) {
    if (!m->has_begun) fprintf(m->out, "sequenceDiagram\n    participant n1\n");
    node_id last = 1;
    while (last < NODE_MAX && m->states[last + 1].role != nullptr) last++;
    struct note note;
    note.text = text_begin(note.words, sizeof note.words);
    if (verdict != nullptr) note_line(&note, verdict);
    if (verdict != nullptr) write_note(m, 1, last, note.words);
    return !m->is_too_long;
}
