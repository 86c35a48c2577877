/* scripted_node.c - implements node.h by a script. The memory of a node holds only its id. */
#include "scripted_node.h"

#include <criterion/criterion.h>
#include <string.h>

#include "raftsim/disk.h"

struct script scripts[NODE_MAX + 1];
uint32_t start_count;
static bool is_running[NODE_MAX + 1];

/* ---- the script ---- */

struct node_entry default_entry(uint64_t index) {
    if (index % 5 == 0) return (struct node_entry){.term = 7, .type = NODE_NOOP};
    return (struct node_entry){.term = 7, .type = NODE_COMMAND, .command = 100 + index};
}

struct node_entry script_entry(const struct script *s, uint64_t index) {
    uint64_t slot = index % NODE_LOG_MAX;
    return s->indexes[slot] == index ? s->log[slot] : default_entry(index);
}

void script_set_entry(struct script *s, uint64_t index, struct node_entry entry) {
    for (uint32_t slot = 0; slot < NODE_LOG_MAX; slot++)
        if (s->indexes[slot] > index) s->indexes[slot] = 0;
    s->log[index % NODE_LOG_MAX] = entry;
    s->indexes[index % NODE_LOG_MAX] = index;
    s->view.last = index;
}

/* The loop is over slots, because a forged log may have any length. */
struct node_members script_members(const struct script *s, uint64_t index) {
    uint64_t newest = s->view.snapshot.index;
    struct node_members members = s->image.members;
    for (uint32_t slot = 0; slot < NODE_LOG_MAX; slot++) {
        if (s->indexes[slot] <= newest || s->indexes[slot] > index) continue;
        if (s->log[slot].type != NODE_MEMBERS) continue;
        newest = s->indexes[slot];
        members = s->log[slot].members;
    }
    return members;
}

void script_set_verdicts(struct script *s, enum node_verdict verdict) {
    memset(s->verdicts, (int)verdict, sizeof s->verdicts);
}

uint64_t script_write(struct script *s) {
    if (s->effects.write == 0) s->effects.write = ++s->written;
    return s->effects.write;
}

void script_send(struct script *s, node_id target, const void *bytes, size_t size, uint64_t after) {
    uint32_t i = s->effects.packet_count++;
    cr_assert(i < NODE_MAX && size <= sizeof s->packets[i]);
    memcpy(&s->packets[i], bytes, size);
    s->effects.packets[i] = (struct node_packet){
        .bytes = &s->packets[i], .size = size, .target = target, .after = after};
}

void assert_nodes_stopped(void) {
    for (uint32_t id = 1; id <= NODE_MAX; id++) cr_assert(!is_running[id], "n%u", id);
}

/* ---- the functions of node.h ---- */

static struct script *script_of(const void *node) { return &scripts[*(const node_id *)node]; }

static void take_effects(struct script *s, struct node_effects *out) {
    memcpy(out, &s->effects, offsetof(struct node_effects, scratch));
    memset(&s->effects, 0, offsetof(struct node_effects, scratch));
    s->effects.timer = s->default_timer;
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    cr_assert(!is_running[config->self], "its last incarnation was not stopped");
    is_running[config->self] = true;
    start_count++;
    *(node_id *)node = config->self;
    struct script *s = script_of(node);
    memset(s, 0, offsetof(struct script, default_timer));
    s->config = *config;
    s->image = disk->image;
    s->view = (struct node_view){
        .term = s->start_term != 0 ? s->start_term : disk->term,
        .vote = disk->vote,
        .commit = s->start_commit != 0 ? s->start_commit : disk->snapshot.index,
        .last = disk->snapshot.index,
        .snapshot = disk->snapshot,
        .is_recovering = disk->is_recovering && !s->forgets,
    };
    for (uint32_t i = 0; i < disk->entry_count; i++)
        script_set_entry(s, s->view.last + 1, disk->entries[i]);
    s->effects.timer = NODE_TIMER_ELECTION;
    take_effects(s, out);
    if (s->at_start != nullptr) s->at_start(s, out);
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    struct script *s = script_of(node);
    s->event = *event;
    if (s->before_step != nullptr) s->before_step(s);
    take_effects(s, out);
}

static void stop(void *node) {
    node_id id = *(const node_id *)node;
    cr_assert(is_running[id]);
    is_running[id] = false;
}

static void view(const void *node, struct node_view *out) {
    const struct script *s = script_of(node);
    *out = s->view;
    if (!s->derives_last_term) return;
    out->last_term =
        out->last > out->snapshot.index ? script_entry(s, out->last).term : out->snapshot.term;
}

static struct node_entry entry(const void *node, uint64_t index) {
    return script_entry(script_of(node), index);
}

static enum node_verdict verdict(const void *node, uint64_t index) {
    return (enum node_verdict)script_of(node)->verdicts[index % NODE_LOG_MAX];
}

static void members(const void *node, struct node_members *out) {
    const struct script *s = script_of(node);
    *out = s->has_forged_members ? s->forged_members : script_members(s, s->view.last);
}

static void image(const void *node, struct node_image *out) { *out = script_of(node)->image; }

static struct node_progress progress(const void *node, node_id peer) {
    return script_of(node)->peers[peer];
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    if (size == sizeof *out) {
        memcpy(out, bytes, size);
        return true;
    }
    cr_assert(size == sizeof out->term);
    *out = (struct promise){.type = PROMISE_VOTE, .candidate = 1};
    memcpy(&out->term, bytes, size);
    return out->term != 0;
}

const struct node_impl scripted_impl = {
    .name = "scripted",
    .size = sizeof(node_id),
    .log_max = NODE_LOG_MAX,
    .supports = NODE_HAS_NEXT | NODE_HAS_PRE_VOTE | NODE_IS_PROMPT | NODE_HAS_RECOVERY,
    .start = start,
    .step = step,
    .stop = stop,
    .view = view,
    .entry = entry,
    .verdict = verdict,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = promise,
};
