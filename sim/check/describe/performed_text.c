/* performed_text.c - actions, and what they caused, in words. */
#include "performed_text.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "action_text.h"
#include "cluster/world/command.h"
#include "describe.h"
#include "node/catalog/node_pair.h"
#include "node/machine/request.h"
#include "node_text.h"

typedef unsigned long long ull; /* For printf. */

/* ---- the action ---- */

const char *const performed_role_names[] = {[NODE_FOLLOWER] = "follower",
                                            [NODE_PRECANDIDATE] = "pre-candidate",
                                            [NODE_CANDIDATE] = "candidate",
                                            [NODE_LEADER] = "leader"};

static void describe_packet(const struct cluster *c, const void *bytes, uint16_t size, char *text,
                            size_t text_size) {
    char words[ACTION_TEXT_MAX] = "";
    struct text t = text_begin(text, text_size);
    if (c->impl->describe != nullptr) c->impl->describe(bytes, size, words, sizeof words - 1);
    else snprintf(words, sizeof words, "packet of %u bytes", size);
    text_add_printable(&t, words);
}

void performed_text_packet(const struct cluster *c, const struct packet *packet, char *words,
                           size_t size) {
    describe_packet(c, packet->bytes, packet->size, words, size);
}

/* Without a node seed, only a machine that was asked for takes part in the run. */
static void add_machine_text(const struct cluster *c, const struct action *a, char *words,
                             size_t size) {
    bool is_request = a->type == ACTION_PROPOSE || a->type == ACTION_READ;
    if (!is_request || (c->config.node_seed == 0 && !node_has_machine(c->impl))) return;
    char text[REQUEST_NOTATION_SIZE];
    struct request request;
    struct request_random source =
        request_random(c->config.node_seed, a->u.request.command, a->type == ACTION_READ);
    request_draw(node_machine(c->impl), &source.random_source, a->type == ACTION_READ, &request);
    if (source.has_recalled) return; /* The text is not known until the request is executed. */
    request_print(&request, text);
    size_t length = strlen(words);
    struct text t = text_begin(words + length, size - length);
    text_add(&t, " \"");
    text_add_printable(&t, text);
    text_add(&t, "\"");
}

void performed_text_alone(const struct operation_names *names, const struct cluster *c,
                          const struct action *a, char *words, size_t size) {
    bool has_operation =
        a->type == ACTION_PROPOSE || a->type == ACTION_OPEN || a->type == ACTION_READ;
    const char *name = has_operation ? operation_name(names, a->u.request.command) : nullptr;
    action_text_named(a, name, words, size);
    if (name == nullptr) add_machine_text(c, a, words, size);
}

void performed_text_action(const struct operation_names *names, const struct cluster *c,
                           const struct performed *p, struct text *t) {
    char words[ACTION_TEXT_MAX];
    performed_text_alone(names, c, p->action, words, sizeof words);
    text_add(t, "%s", words);
    if (p->packet == nullptr) return;
    performed_text_packet(c, p->packet, words, sizeof words);
    text_add(t, " %s", words);
}

/* ---- what it caused ---- */

/* The words of a list, with the right separator. */
struct list {
    const struct operation_names *names;
    struct text *text;
    const char *separator;
};

static void add_item(struct list *l) {
    text_add(l->text, "%s", l->separator);
    l->separator = ", ";
}
#define ADD(list, ...) (add_item(list), text_add((list)->text, __VA_ARGS__))

static void add_role_change(struct list *l, const struct node_view *before,
                            const struct node_view *after) {
    bool is_new = before->role != after->role || before->term != after->term;
    if (is_new)
        ADD(l, "becomes %s of term %llu", performed_role_names[after->role], (ull)after->term);
    if (after->vote != before->vote && after->vote != 0) ADD(l, "votes for n%u", after->vote);
}

static void add_log_change(struct list *l, const struct cluster *c, node_id id,
                           const struct node_view *before) {
    const struct node_view *after = cluster_view(c, id);
    uint64_t from = c->effects.save_from;
    if (after->snapshot.index > before->snapshot.index)
        ADD(l, "compacts up to %llu", (ull)cluster_own_index(c, after->snapshot.index));
    if (from == 0 || c->processes[id].has_breached) return;
    if (from <= before->last) ADD(l, "truncates from %llu", (ull)cluster_own_index(c, from));
    if (from > after->last) return;
    ull first_term = c->impl->entry(cluster_node(c, id), from).term;
    ADD(l, "appends %llu/%llu", first_term, (ull)cluster_own_index(c, from));
    if (from < after->last)
        text_add(l->text, "..%llu/%llu", (ull)after->last_term,
                 (ull)cluster_own_index(c, after->last));
}

/* The type of a packet: the first word of its description. */
static void packet_type(const struct cluster *c, const struct node_packet *p, char *word,
                        size_t size) {
    char text[ACTION_TEXT_MAX];
    describe_packet(c, p->bytes, p->size, text, sizeof text);
    snprintf(word, size, "%.*s", (int)strcspn(text, " "), text);
}

/* Packets of one type in a row are one item. A packet that waits for a write is shown as held, and
 * a packet that leaves on a cut link with "(cut)". */
static void add_sent(struct list *l, const struct cluster *c) {
    const struct node_effects *e = &c->effects;
    char type[64], last_type[64] = "";
    uint64_t last_after = 0;
    for (uint32_t i = 0; i < c->driver->sent(c); i++) {
        const struct node_packet *p = &e->packets[i];
        uint64_t after = p->after > c->processes[c->record.node].durable ? p->after : 0;
        packet_type(c, p, type, sizeof type);
        if (strcmp(type, last_type) != 0 || after != last_after) {
            if (after != 0) ADD(l, "holds %s for write %llu to", type, (ull)after);
            else ADD(l, "sends %s to", type);
        }
        bool is_lost = after == 0 && network_is_cut(&c->network, c->record.node, p->target);
        text_add(l->text, " n%u%s", p->target, is_lost ? " (cut)" : "");
        memcpy(last_type, type, sizeof type);
        last_after = after;
    }
}

static void add_step(struct list *l, const struct cluster *c, node_id id) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, id);
    const struct node_effects *e = &c->effects;
    const struct sent_role *shown = &c->processes[id].sent_role;
    add_role_change(l, before, after);
    if (shown->step == c->record.number)
        ADD(l, "acts as %s of term %llu", performed_role_names[shown->role], (ull)shown->term);
    add_log_change(l, c, id, before);
    if (e->save_chunk)
        ADD(l, "stores bytes %llu..%llu", (ull)e->chunk.offset,
            (ull)(e->chunk.offset + e->chunk.length));
    if (after->commit > before->commit)
        ADD(l, "commits %llu", (ull)cluster_own_index(c, after->commit));
    if (after->transfer != before->transfer && after->transfer != 0)
        ADD(l, "transfers leadership to n%u", after->transfer);
    add_sent(l, c);
}

/* A request for a vote. */
struct candidacy {
    bool is_prevote;
    uint64_t term, last_term, last;
};

/* Packets are opaque, but their words have the last entry as term/index, and the term. False: the
 * packet is no such request, or has other words. */
static bool read_candidacy(const char *words, struct candidacy *out) {
    out->is_prevote = strncmp(words, "pre-vote ", 9) == 0;
    const char *entry = strchr(words, '/'), *term = strstr(words, " term ");
    if (!out->is_prevote && strncmp(words, "vote ", 5) != 0) return false;
    if (entry == nullptr || term == nullptr) return false;
    out->last = strtoull(entry + 1, nullptr, 10);
    while (entry > words && isdigit((unsigned char)entry[-1])) entry--;
    out->last_term = strtoull(entry, nullptr, 10);
    out->term = strtoull(term + 6, nullptr, 10);
    return true;
}

/* Says why the node gives no vote to the sender of a request. The reasons are those of its state
 * before the step; a node that does not even answer obeys a live leader (D 4.2.3). */
static void add_refusal(struct list *l, const struct cluster *c, const struct packet *request) {
    const struct node_view *v = c->record.before;
    node_id source = request->source;
    struct candidacy wants;
    struct promise promise;
    char words[ACTION_TEXT_MAX];
    bool is_answered = false;
    performed_text_packet(c, request, words, sizeof words);
    if (!read_candidacy(words, &wants)) return;
    for (uint32_t i = 0; i < c->driver->sent(c); i++) {
        const struct node_packet *p = &c->effects.packets[i];
        if (p->target != source) continue;
        if (c->impl->promise(p->bytes, p->size, &promise)) return; /* The node votes for it. */
        is_answered = true;
    }
    bool is_older =
        wants.last_term != v->last_term ? wants.last_term < v->last_term : wants.last < v->last;
    bool has_voted =
        !wants.is_prevote && wants.term == v->term && v->vote != 0 && v->vote != source;
    bool has_leader = v->leader != 0 && v->leader != source;
    if (wants.term < v->term) ADD(l, "no vote for n%u: term %llu is over", source, (ull)wants.term);
    else if (has_leader && !(is_answered && (has_voted || is_older)))
        ADD(l, "no vote for n%u: n%u leads", source, v->leader);
    else if (has_voted)
        ADD(l, "no vote for n%u: n%u has it in term %llu", source, v->vote, (ull)v->term);
    else if (is_older)
        ADD(l, "no vote for n%u: its last entry %llu/%llu is older than %llu/%llu", source,
            (ull)wants.last_term, (ull)cluster_own_index(c, wants.last), (ull)v->last_term,
            (ull)cluster_own_index(c, v->last));
}

/* Adds the range of several facts of one type. */
static void add_range(struct list *l, const char *word, uint64_t first, uint64_t last) {
    if (first == 0) return;
    if (first == last) ADD(l, "%s %llu", word, (ull)first);
    else ADD(l, "%s %llu..%llu", word, (ull)first, (ull)last);
}

static void add_performed_command(struct list *l, const char *word, uint64_t command) {
    const char *name = operation_name(l->names, command);
    ADD(l, "%s %s", word, name != nullptr ? name : unnamed_text(command).text);
}

/* False: the crash has left the disk as the node saw it, and durable. */
static bool add_crash_fact(const struct cluster *c, const struct fact *crash, struct text *out) {
    const struct files *files = c->disk_driver->files(c, crash->node);
    const char *lost = files != nullptr ? files_lost(files) : "";
    uint32_t unsynced = files != nullptr ? files_unsynced(files, UINT64_MAX) : 0;
    ull count = crash->u.write;
    text_add(out, "n%u loses %llu write%s", crash->node, count, count == 1 ? "" : "s");
    if (lost[0] != '\0')
        text_add(out, node_facts(c->impl)->has_own_files ? " (%s)" : " (in its files: %s)", lost);
    if (unsynced > 0) text_add(out, " (%u still unsynced)", unsynced);
    return count > 0 || lost[0] != '\0' || unsynced > 0;
}

bool performed_text_loss(const struct cluster *c, const struct fact *f, struct text *out) {
    if (f->type == FACT_CRASH) return add_crash_fact(c, f, out);
    if (f->type == FACT_GONE)
        text_add(out, "reported as durable, but lost: write %llu", (ull)f->u.write);
    else if (f->type != FACT_CORRUPTION) return false;
    else if (f->u.corrupted == 0)
        text_add(out, "n%u has lost its term and vote permanently", f->node);
    else
        text_add(out, "n%u has lost its entries from %llu on", f->node,
                 (ull)cluster_own_index(c, f->u.corrupted));
    return true;
}

const char *performed_text_start_loss(const struct cluster *c, const struct action *a) {
    bool is_start = a->type == ACTION_INTERRUPT && !c->processes[a->node].is_alive;
    return is_start ? files_lost(c->disk_driver->files(c, a->node)) : "";
}

static void add_fact(struct list *l, const struct cluster *c, const struct fact *f) {
    switch (f->type) {
    case FACT_START: {
        const struct node_view *v = cluster_view(c, f->node);
        enum level level =
            c->processes[f->node].is_behind ? LEVEL_CALLS : cluster_reported_level(c);
        ADD(l, "n%u starts%s", f->node, c->processes[f->node].changed & 1 ? " upgraded" : "");
        if (level >= LEVEL_ROLE) text_add(l->text, " in term %llu", (ull)v->term);
        if (level >= LEVEL_LOG)
            text_add(l->text, " with last %llu/%llu", (ull)v->last_term,
                     (ull)cluster_own_index(c, v->last));
        return;
    }
    case FACT_STEP: add_step(l, c, f->node); return;
    case FACT_RESTORE:
        ADD(l, "installs the snapshot at %llu",
            (ull)cluster_own_index(c, f->u.restore.snapshot.index));
        return;
    case FACT_ANSWER: add_performed_command(l, "answers", f->u.applied.entry.command); return;
    case FACT_SERVE: add_performed_command(l, "serves the read", f->u.read.handle); return;
    case FACT_CRASH:
    case FACT_CORRUPTION:
    case FACT_GONE:
        add_item(l);
        performed_text_loss(c, f, l->text);
        return;
    case FACT_CONTRACT:
        if (f->u.breach.is_full && node_facts(c->impl)->has_unbounded_log)
            ADD(l, "outgrows the simulator: %s", f->u.breach.field);
        else ADD(l, "breaks the contract: %s", f->u.breach.field);
        return;
    case FACT_REFUSE:
        if (f->u.refusal.is_late)
            add_performed_command(l, f->u.refusal.is_definite ? "refuses" : "gives up on",
                                  f->u.refusal.operation);
        return;
    case FACT_KV:
        add_item(l);
        kv_add_operation(l->text, kv_at(&c->kv_history, f->u.operation));
        return;
    case FACT_UNUSABLE: ADD(l, "n%u cannot use its files", f->node); return;
    case FACT_PANIC: ADD(l, "panics"); return;
    case FACT_WRITE:
        if (node_facts(c->impl)->has_own_files) ADD(l, "begins sync %llu", (ull)f->u.write);
        return;
    case FACT_LOG:
    case FACT_SENT:
    case FACT_ARRIVED:
    case FACT_DURABLE:
    case FACT_LEAVE:
    case FACT_PREVOTE:
    case FACT_APPLY:
    case FACT_READ:
    case FACT_FILL:
    case FACT_WIPE: return;
    }
    assert(false);
}

static bool is_request_packet(enum action_type type) {
    return type == ACTION_PROPOSE || type == ACTION_OPEN || type == ACTION_RECONFIGURE ||
           type == ACTION_TRANSFER;
}

/* Durable writes come first and applied entries last, both as ranges. */
void performed_text_caused(const struct operation_names *names, const struct cluster *c,
                           const struct performed *p, const char *separator, struct text *out) {
    struct list list = {.names = names, .text = out, .separator = separator}, *l = &list;
    uint64_t durable_from = 0, durable_to = 0, applied_from = 0, applied_to = 0;
    bool has_step = false;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type == FACT_DURABLE && durable_from == 0) durable_from = f->u.write;
        if (f->type == FACT_DURABLE) durable_to = f->u.write;
        if (f->type == FACT_APPLY && applied_from == 0) applied_from = f->u.applied.index;
        if (f->type == FACT_APPLY) applied_to = f->u.applied.index;
        has_step = has_step || f->type == FACT_STEP;
    }
    if (p->action->type == ACTION_DELIVER && p->fact_count == 0)
        ADD(l, "is dropped: the target is down, or the link is cut");
    char durable[32];
    snprintf(durable, sizeof durable, "durable: %s", node_facts(c->impl)->write_noun);
    add_range(l, durable, durable_from, durable_to);
    bool is_sync = p->action->type == ACTION_SYNC || p->action->type == ACTION_FAIL;
    if (is_sync && p->facts[0].type != FACT_DURABLE && p->facts[0].type != FACT_GONE)
        ADD(l, "the write fails");
    const struct action *a = p->action;
    if (a->type == ACTION_CORRUPT && a->nth != 0 && c->disk_driver->files(c, a->node) != nullptr) {
        ADD(l, "hits ");
        files_describe(c->disk_driver->files(c, a->node),
                       c->disk_driver->sector(c, a->node, a->nth), out);
    }
    if (performed_text_start_loss(c, a)[0] != '\0')
        ADD(l, "n%u loses %s", a->node, performed_text_start_loss(c, a));
    if (has_step && is_request_packet(p->action->type) && c->effects.refused) ADD(l, "refuses");
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) add_fact(l, c, f);
    for (uint32_t i = 0; has_step && c->record.has_answers && i < c->effects.read_count; i++)
        if (!c->effects.reads[i].is_served)
            add_performed_command(l, "refuses the read", c->effects.reads[i].handle);
    if (has_step && p->action->type == ACTION_DELIVER && !node_facts(c->impl)->has_long_events)
        add_refusal(l, c, p->packet);
    if (applied_from != 0)
        add_range(l, "applies", cluster_own_index(c, applied_from),
                  cluster_own_index(c, applied_to));
}

/* ---- what the nodes printed ---- */

void performed_text_logs(const struct performed *p, struct text *out) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type == FACT_LOG) describe_lines(f->u.text, out);
        if (f->type == FACT_PANIC) describe_lines(f->u.panic.text, out);
    }
}

const char *performed_text_remark(const char *line) {
    static const char mark[] = "raftsim: ";
    return strncmp(line, mark, strlen(mark)) == 0 ? line + strlen(mark) : nullptr;
}

const char *performed_text_delay(const char *line) {
    const char *stall =
        strncmp(line, "stall of ", strlen("stall of ")) == 0 ? line : strstr(line, " stall of ");
    if (stall == nullptr) stall = strstr(line, " stalls for ");
    if (stall == nullptr) stall = strstr(line, " is stalled");
    if (stall == nullptr) return nullptr;
    return strstr(stall, " in ") != nullptr ? strstr(stall, " in ") : line;
}
