/* world_fixture.c - the events, the choices and the helpers that tests of the world share. */
#include "world_fixture.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- the nodes ---- */

constexpr int HEARD_MAX = 8192;

struct cluster *world;
struct heard heard[HEARD_MAX];
uint32_t heard_count;

static uint64_t event_value(const struct node_event *event) {
    uint64_t word = 0;
    switch (event->type) {
    case NODE_RECEIVE:
        cr_assert(event->u.packet.size == sizeof word);
        memcpy(&word, event->u.packet.bytes, sizeof word);
        return word;
    case NODE_PROPOSE: return event->u.propose.command;
    case NODE_READ: return event->u.read;
    case NODE_CHANGE: return event->u.change.voters;
    case NODE_TRANSFER: return event->u.target;
    case NODE_SAVED: return event->u.saved;
    case NODE_COMPACT: return event->u.compact.index;
    case NODE_TIMEOUT:
    case NODE_FAILED: return event->u.failed;
    case NODE_CONTINUE: return 0;
    }
    cr_assert(false);
    return 0;
}

/* Completes the script so that the step keeps to node.h: the log reaches to the last applied entry,
 * terms between the old and the new one count as passed, each change of the disk is a write, and a
 * timer that has fired is set again. */
static void complete(struct script *s, const struct node_event *event) {
    struct node_view *v = &s->view;
    struct node_effects *e = &s->effects;
    node_id id = s->config.self;
    uint64_t to = e->apply_to;
    bool is_saving = e->save_vote || e->save_snapshot || e->save_from != 0;
    if (is_saving && e->write == 0)
        e->write = world->processes[id].durable + world->disks[id].pending + 1;
    if (v->commit < to) v->commit = to;
    if (v->last < to) v->last = to;
    if (v->last < v->snapshot.index) v->last = v->snapshot.index;
    if (world->term_max < v->term) world->term_max = v->term;
    if (event->type == NODE_TIMEOUT && e->timer == NODE_TIMER_KEEP) e->timer = NODE_TIMER_ELECTION;
}

static void before_step(struct script *s) {
    cr_assert(heard_count < HEARD_MAX);
    heard[heard_count++] =
        (struct heard){s->event.type, s->config.self, event_value(&s->event), world->clock_us};
    if (!s->is_forged) complete(s, &s->event);
}

/* ---- the choices: the answer for each label is the one that the test sets, or the highest
 * possible one ---- */

struct choices forced_choices;
uint32_t forced[CHOICE_LABEL_COUNT], asked[CHOICE_LABEL_COUNT], bound_asked[CHOICE_LABEL_COUNT];
node_set outside;

static uint32_t next_forced(struct choices *c, enum choice_label label, uint16_t subject,
                            uint32_t bound) {
    (void)c;
    asked[label]++;
    bound_asked[label] = bound;
    if (label == CHOICE_LIVE_QUORUM) return outside >> subject & 1;
    return forced[label] < bound ? forced[label] : bound - 1;
}

/* ---- the run ---- */

struct cluster_config quiet(uint32_t nodes) {
    return (struct cluster_config){
        .nodes = nodes,
        .batch_max = 8,
        .compact_after = 512,
        .latency_us_min = LATENCY_US,
        .latency_us_max = 2 * LATENCY_US,
        .delay_us_max = 5000,
        .sync_us_min = SYNC_US,
        .sync_us_max = 2 * SYNC_US,
        .election_us_min = QUIET_US,
        .election_us_max = 2 * QUIET_US,
        .heartbeat_us = HEARTBEAT_US,
        .client_us = 6 * QUIET_US,
        .fault_us = 6 * QUIET_US,
        .down_us_max = 10000,
        .pause_us_max = 10000,
        .hang_us_max = 10000,
        .window = 8,
        .chunk = 10,
        .snapshot = 30,
        .retry_us = RETRY_US,
    };
}

void begin_run(struct cluster_config config) {
    memset(forced, 0, sizeof forced);
    memset(asked, 0, sizeof asked);
    outside = 0;
    heard_count = 0;
    forced_choices = (struct choices){.next = next_forced};
    choice_ask_all(&forced_choices);
    cluster_reset(world, &config, &forced_choices);
}

static void open_world(void) {
    static struct node_impl impl;
    impl = scripted_impl;
    impl.supports = NODE_HAS_ALL;
    for (uint32_t id = 1; id <= NODE_MAX; id++)
        scripts[id] = (struct script){.forgets = true, .before_step = before_step};
    world = cluster_new(&impl);
    cr_assert(world != nullptr);
}

static void close_world(void) {
    cluster_free(world);
    assert_nodes_stopped();
}

TestSuite(cluster, .init = open_world, .fini = close_world);

uint64_t pending(enum event_type type, uint32_t id) {
    uint64_t due_us = 0;
    for (uint32_t i = 0; i < world->queue.count; i++) {
        struct event event = queue_at(&world->queue, i);
        if (event.key != event_key(type, (node_id)id)) continue;
        cr_assert(due_us == 0, "event %u of n%u is pending twice", type, id);
        due_us = event.due_us;
    }
    return due_us;
}

const struct step_record *happen_now(enum event_type type, node_id id) {
    cr_assert(queue_reset(&world->queue, (struct event){.key = event_key(type, id)}));
    uint64_t clock_us = world->clock_us;
    const struct step_record *record = cluster_step(world);
    cr_assert(world->clock_us == clock_us, "the clock shows when it happened");
    return record;
}

const struct step_record *poke(node_id id) {
    const struct step_record *record = happen_now(EVENT_TIMER, id);
    cr_assert(record->node == id && record->fact_count > 0, "n%u took no step", id);
    return record;
}

const struct step_record *fault_now(void) { return happen_now(EVENT_FAULT, 0); }

void crash_now(node_id id) {
    forced[CHOICE_CRASH] = id;
    fault_now();
    forced[CHOICE_CRASH] = 0;
    cr_assert(!world->processes[id].is_alive);
}

uint64_t next_due(void) { return queue_at(&world->queue, 0).due_us; }

void run_for(uint64_t us) {
    uint64_t limit = world->clock_us + us;
    while (next_due() <= limit) cluster_step(world);
    world->clock_us = limit;
}

const char *ask_client(node_id id) {
    heard_count = 0;
    happen_now(EVENT_CLIENT, 0);
    return heard_by(id);
}

const char *ask_as(uint32_t client) {
    struct queue *q = &world->queue;
    for (uint32_t position = q->count; position-- > 0;) {
        struct event event = queue_at(q, position);
        if (event_type(event) == EVENT_CLIENT && event.item == client) queue_take(q, position);
    }
    cr_assert(queue_push(q, (struct event){.key = event_key(EVENT_CLIENT, 0), .item = client}));
    heard_count = 0;
    cluster_step(world);
    static char line[200];
    line[0] = '\0';
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (heard_count > 0 && heard[0].node == id)
            snprintf(line, sizeof line, "%u %.150s", id, heard_by(id));
    cr_assert(heard_count <= 1);
    return line;
}

void order_write(node_id id, uint64_t sequence) {
    scripts[id].effects.write = sequence;
    scripts[id].effects.save_vote = true;
    scripts[id].view.term = sequence;
}

void order_packet(node_id id, node_id target, uint64_t word, uint64_t after) {
    script_send(&scripts[id], target, &word, sizeof word, after);
}

void order_change(node_id id, uint64_t index, struct node_members m) {
    uint64_t next = scripts[id].view.last + 1;
    script_set_entry(&scripts[id], index,
                     (struct node_entry){.term = 7, .type = NODE_MEMBERS, .members = m});
    scripts[id].effects.write = world->processes[id].durable + world->disks[id].pending + 1;
    scripts[id].effects.save_from = index < next ? index : next;
}

void order_apply(node_id id, uint64_t from, uint64_t to) {
    scripts[id].effects.apply_from = from;
    scripts[id].effects.apply_to = to;
}

/* ---- facts and events as text ---- */

void add_word(struct words *t, const char *word, uint64_t value) {
    char number[24] = "";
    if (value != 0) snprintf(number, sizeof number, ":%" PRIu64, value);
    int n = snprintf(t->line + t->length, sizeof t->line - t->length, "%s%s%s",
                     t->length == 0 ? "" : " ", word, number);
    t->length += (size_t)n;
    cr_assert(t->length < sizeof t->line);
}

static uint64_t fact_value(const struct fact *fact) {
    switch (fact->type) {
    case FACT_WRITE:
    case FACT_GONE:
    case FACT_DURABLE: return fact->u.write;
    case FACT_LEAVE:
    case FACT_PREVOTE: return fact->u.promise.term;
    case FACT_RESTORE: return fact->u.restore.snapshot.index;
    case FACT_APPLY:
    case FACT_ANSWER: return fact->u.applied.index;
    case FACT_READ: return fact->u.read.handle;
    case FACT_SERVE: return fact->u.read.index;
    case FACT_START:
    case FACT_STEP:
    case FACT_CRASH:
    case FACT_FILL:
    case FACT_WIPE:
    case FACT_REFUSE:
    case FACT_LOG:
    case FACT_KV:
    case FACT_SENT:
    case FACT_ARRIVED:
    case FACT_PANIC:
    case FACT_UNUSABLE:
    case FACT_CONTRACT: return 0;
    case FACT_CORRUPTION: return fact->u.corrupted;
    }
    cr_assert(false);
    return 0;
}

const char *facts(const struct step_record *record) {
    static const char *const names[] = {
        [FACT_START] = "start",      [FACT_STEP] = "step",        [FACT_WRITE] = "write",
        [FACT_DURABLE] = "durable",  [FACT_LEAVE] = "leave",      [FACT_RESTORE] = "restore",
        [FACT_APPLY] = "apply",      [FACT_ANSWER] = "answer",    [FACT_READ] = "read",
        [FACT_SERVE] = "serve",      [FACT_CRASH] = "crash",      [FACT_WIPE] = "wipe",
        [FACT_GONE] = "gone",        [FACT_FILL] = "fill",        [FACT_CONTRACT] = "contract",
        [FACT_PREVOTE] = "pre-vote", [FACT_CORRUPTION] = "damage"};
    static struct words t;
    t = (struct words){0};
    for (uint32_t i = 0; i < record->fact_count; i++)
        add_word(&t, names[record->facts[i].type], fact_value(&record->facts[i]));
    return t.line;
}

const char *heard_by(node_id id) {
    static const char *const names[] = {[NODE_RECEIVE] = "receive",   [NODE_TIMEOUT] = "timeout",
                                        [NODE_PROPOSE] = "propose",   [NODE_READ] = "read",
                                        [NODE_CHANGE] = "change",     [NODE_TRANSFER] = "transfer",
                                        [NODE_SAVED] = "saved",       [NODE_COMPACT] = "compact",
                                        [NODE_CONTINUE] = "continue", [NODE_FAILED] = "failed"};
    static struct words t;
    t = (struct words){0};
    for (uint32_t i = 0; i < heard_count; i++)
        if (heard[i].node == id) add_word(&t, names[heard[i].type], heard[i].value);
    return t.line;
}

uint32_t slots_in_use(const struct network *n) {
    uint32_t count = n->used;
    for (uint32_t slot = n->free_first; slot != 0; slot = n->packets[slot].next) count--;
    return count;
}
