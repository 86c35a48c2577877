/* log_history.c - counts the lines of each node by their kinds, and selects a few for a finding. */
#include "log_history.h"

#include <ctype.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/common/text.h"
#include "performed_text.h"

typedef unsigned long long ull;

/* ---- recording ---- */

static uint64_t hash_without_values(const char *line) {
    uint64_t hash = 0;
    for (const unsigned char *at = (const unsigned char *)line; *at != 0;) {
        uint64_t word = 0;
        bool has_digit = false;
        do {
            has_digit |= isdigit(*at) != 0;
            word = word * 257 + *at++;
        } while (isalnum(at[-1]) && isalnum(*at));
        if (!has_digit) hash = hash_words(hash, &word, 1);
    }
    return hash;
}

/* A library often logs the message of its panic first. */
static bool is_repeated_by_panic(const struct performed *p, const char *line) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_PANIC &&
            memmem(line, strlen(line), f->u.panic.text, strcspn(f->u.panic.text, "\n")) != nullptr)
            return true;
    return false;
}

/* A new line replaces the one that has not occurred for the longest time. */
static struct past_line *find_line(struct log_history *h, node_id id, uint64_t hash) {
    struct past_line *lines = h->lines[id], *oldest = lines;
    for (struct past_line *line = lines; line < lines + LOG_HISTORY_LINES; line++) {
        if (line->last != 0 && line->hash == hash) return line;
        if (line->last < oldest->last) oldest = line;
    }
    *oldest = (struct past_line){.hash = hash, .first = h->line_count};
    return oldest;
}

static void add_line(struct log_history *h, node_id id, uint64_t step, const char *logged) {
    char text[LOG_HISTORY_TEXT_SIZE];
    struct text t = text_begin(text, sizeof text);
    text_add(&t, "%.*s", (int)strcspn(logged, "\n"), logged);
    text_mark_cut(&t, "...");
    if (t.length == 0) return;
    h->line_count++;
    struct past_line *line = find_line(h, id, hash_without_values(text));
    line->count++;
    line->last = h->line_count;
    line->step = step;
    memcpy(line->text, text, strlen(text) + 1);
}

/* The runtimes of raftsim log their faults, too. */
static bool is_of_raftsim(const char *line) {
    return performed_text_remark(line) != nullptr || performed_text_delay(line) != nullptr ||
           (strncmp(line, "thread ", strlen("thread ")) == 0 &&
            strstr(line, " wakes spuriously") != nullptr);
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_LOG && !is_of_raftsim(f->u.text) && !is_repeated_by_panic(p, f->u.text))
            add_line((struct log_history *)self, f->node, c->steps, f->u.text);
}

struct observer *log_history_begin(struct log_history *h, struct observer *next) {
    h->observer = (struct observer){observe, next};
    return &h->observer;
}

/* ---- selecting ---- */

constexpr int LAST_LINES = 3;
constexpr int NEW_LINES = 3;
constexpr int OTHER_LINES = 2;
enum order { BY_LAST_OCCURRENCE, BY_FIRST_OCCURRENCE };

struct selection {
    const struct log_history *history;
    const char *message, *backtrace; /* Those of a death, which may quote the last lines. */
    uint64_t last_step;              /* A scenario may continue after its violation. */
    uint32_t count;
    struct selected {
        node_id node;
        const struct past_line *line;
    } items[LAST_LINES + NEW_LINES + OTHER_LINES]; /* In the order of their last occurrences. */
};

static bool is_shown(const struct selection *s, const struct past_line *line) {
    constexpr int COMPARED_MAX = LOG_HISTORY_TEXT_SIZE / 2; /* Either text may be cut off. */
    const char *text = line->text + strspn(line->text, "\t");
    const size_t length = strnlen(text, COMPARED_MAX);
    if (s->message != nullptr &&
        (memmem(s->message, strlen(s->message), text, length) != nullptr ||
         memmem(s->backtrace, strlen(s->backtrace), text, length) != nullptr))
        return true;
    for (uint32_t i = 0; i < s->count; i++)
        if (s->items[i].line->hash == line->hash) return true;
    return false;
}

static void select_latest(struct selection *s, node_set nodes, enum order order) {
    struct selected best = {0};
    uint64_t latest = 0;
    FOR_EACH_NODE (id, nodes) {
        const struct past_line *lines = s->history->lines[id];
        for (const struct past_line *line = lines; line < lines + LOG_HISTORY_LINES; line++) {
            const uint64_t number = order == BY_LAST_OCCURRENCE ? line->last : line->first;
            if (number <= latest || line->step > s->last_step || is_shown(s, line)) continue;
            best = (struct selected){id, line};
            latest = number;
        }
    }
    if (best.line == nullptr) return;
    struct selected *at = &s->items[s->count++];
    for (; at > s->items && at[-1].line->last > best.line->last; at--) *at = at[-1];
    *at = best;
}

/* A node that has crashed may have overwritten the terminator. */
static void add_selected(struct text *out, struct selected item) {
    char words[LOG_HISTORY_TEXT_SIZE + 80];
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "step %llu, n%u: %.*s", (ull)item.line->step, item.node, LOG_HISTORY_TEXT_SIZE - 1,
             item.line->text);
    if (item.line->count > 1) text_add(&t, " (%llu more like it)", (ull)item.line->count - 1);
    describe_lines(words, out);
}

/* Periodic lines soon bury one that was logged only once, so the newest kinds are selected too. In a stall,
 * it may be a peer that says why the node is stuck. */
void log_history_describe(const struct log_history *h, const struct violation *v, node_id crashed,
                          struct description *out) {
    struct text t = text_begin(out->log_lines, sizeof out->log_lines);
    if (h->line_count == 0) return;
    const uint32_t id = v->is_found ? v->blamed : crashed;
    const node_set all = node_set_up_to(NODE_MAX);
    const node_set blamed = id != 0 && id <= NODE_MAX ? node_bit((node_id)id) : all;
    struct selection s = {
        .history = h, .last_step = v->is_found ? v->step : UINT64_MAX, .backtrace = out->backtrace};
    if (v->is_found && v->check == CHECK_PANIC) s.message = v->text;
    for (int i = 0; i < LAST_LINES; i++) select_latest(&s, blamed, BY_LAST_OCCURRENCE);
    for (int i = 0; i < NEW_LINES; i++) select_latest(&s, blamed, BY_FIRST_OCCURRENCE);
    for (int i = 0; i < OTHER_LINES && violation_waiting_for(v) != nullptr; i++)
        select_latest(&s, all & ~blamed, BY_LAST_OCCURRENCE);
    for (uint32_t i = 0; i < s.count; i++) add_selected(&t, s.items[i]);
}
