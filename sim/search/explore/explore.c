/* explore.c - breadth-first search as a pipeline of three batches of states.
 *
 *     expanding    writes the successors whose transitions are cached      all threads
 *     performing   runs the other transitions on the real nodes            the caller
 *     inserting    adds the new successors to the state set, in order      up to 8 threads
 *
 * An expanding thread may or may not see an outcome that the caller is just adding to the cache.
 * This does not affect the result, because missing outcomes are computed in the order of the
 * states. The search is therefore the same with any number of threads.
 *
 * Caching a list of transitions for each node and inbox would be slower and need more memory, because
 * sleep sets prune most events of a state. Larger sleep sets, a node count that is fixed at compile time,
 * a sparser state table, other batch sizes and more prefetching save little or no time. */
#include "explore.h"

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "search/campaign/campaign.h"
#include "search/campaign/crash_trap.h"

/* ---- successors ---- */

static uint32_t slices_of(const struct explore_batch *b) {
    return (b->count + SLICE_STATES - 1) / SLICE_STATES;
}

/* Adds the missing successors of the slice, as far as they are cached. */
static void look_up_slice(const struct explorer *x, struct explore_batch *b, uint32_t number) {
    uint32_t first = number * SLICE_STATES, left = b->count - first;
    successors_look_up(&x->cache, &x->states, b->first + first,
                       left < SLICE_STATES ? left : SLICE_STATES, &b->slices[number].successors,
                       &b->lists[first]);
}

static void expand_slice(struct explorer *x, uint32_t number) {
    struct explore_batch *b = x->expanding;
    b->slices[number].successors.count = 0;
    for (uint32_t i = 0; i < SLICE_STATES; i++)
        b->lists[number * SLICE_STATES + i] = (struct successor_list){SUCCESSORS_UNKNOWN, 0};
    look_up_slice(x, b, number);
}

/* No batch starts after a failure, because the simulator holds its cause and must not change. */
static void take_batch(struct explorer *x) {
    struct explore_batch *b = x->expanding;
    uint32_t left = x->depth_end - x->batched;
    b->first = x->batched;
    b->count = left < BATCH_STATES ? left : BATCH_STATES;
    b->has_failed = false;
    if (x->inserting->has_failed) b->count = 0;
    x->batched += b->count;
}

static bool is_out_of_time(const struct explorer *x) {
    return x->limits.seconds > 0 && clock_seconds() > x->until;
}

/* A call of a node takes microseconds. When the search must stop anyway, one second is therefore
 * enough to call it hung: waiting longer would miss the time limit, and stopping without a finding
 * would hide the bug. */
static bool is_hung(void *context) {
    struct explorer *x = context;
    uint64_t calls = x->cache.codec.node_calls;
    x->stuck_ticks = calls % 2 == 1 && calls == x->node_calls ? x->stuck_ticks + 1 : 0;
    x->node_calls = calls;
    uint64_t seconds = interrupt_signal || is_out_of_time(x) ? 1 : x->limits.hang_seconds;
    return x->stuck_ticks >= seconds * CRASH_TRAP_TICKS_PER_SECOND;
}

static void perform_batch(void *context) {
    struct explorer *x = context;
    struct explore_batch *b = x->performing;
    uint32_t count = b->count;
    b->has_failed = true;
    for (b->count = 0; b->count < count; b->count++) {
        uint32_t words[STATE_SIZE_MAX];
        if (b->lists[b->count].begin != SUCCESSORS_UNKNOWN) continue;
        /* With a slow node, a whole batch may take minutes. */
        x->is_stopped = interrupt_signal || is_out_of_time(x);
        if (x->is_stopped ||
            !successors_compute(&x->cache, state_get(&x->states, b->first + b->count, words)))
            return;
    }
    b->has_failed = false;
}

/* ---- new states ---- */

constexpr int POINTER_SIZE = sizeof(void *) / sizeof(uint32_t);

/* Lists the successors of the states from `first` on, as long as they are contiguous in memory.
 * Only states that missed the cache interrupt such a run. Returns the next state. */
static uint32_t gather_run(struct explore_batch *b, uint32_t first, size_t stride) {
    const struct u32_list *words = &b->slices[first / SLICE_STATES].successors;
    size_t begin = b->lists[first].begin, count = 0;
    uint32_t i = first;
    do count += b->lists[i++].count;
    while (i < b->count && i % SLICE_STATES != 0 && b->lists[i].begin == begin + count * stride);
    b->candidates.has_failed |= words->has_failed;
    if (count == 0) return i;
    void *room = u32_list_next(&b->candidates, count * POINTER_SIZE);
    const uint32_t **out = (const uint32_t **)room;
    for (size_t j = 0; j < count && out != nullptr; j++) out[j] = &words->items[begin + j * stride];
    return i;
}

/* Writes the successors of the states that missed the cache, and lists all successors. */
static void gather_batch(struct explorer *x) {
    struct explore_batch *b = x->performing;
    for (uint32_t i = 0; i < slices_of(b); i++) look_up_slice(x, b, i);
    b->candidates.count = 0;
    for (uint32_t i = 0; i < b->count;) i = gather_run(b, i, 1 + x->states.state_size);
}

static struct candidates candidates_of(const struct explore_batch *b) {
    void *items = b->candidates.items;
    return (struct candidates){(const uint32_t **)items, b->candidates.count / POINTER_SIZE};
}

/* The last thread to finish its deduplication numbers the new states. */
static void insert_share(struct explorer *x, uint32_t shard_group) {
    state_set_deduplicate(&x->states, candidates_of(x->inserting), shard_group, x->shard_groups);
    if (__atomic_add_fetch(&x->shard_groups_done, 1, __ATOMIC_ACQ_REL) == x->shard_groups)
        state_set_commit(&x->states, candidates_of(x->inserting), x->shard_groups);
}

/* ---- memory ---- */

bool explore_begin(struct explorer *x, struct simulator *simulator, const struct bounds *bounds,
                   bool is_symmetric) {
    uint32_t words[1 + STATE_SIZE_MAX];
    const uint32_t *candidate = words;
    memset(x, 0, sizeof *x);
    if (!transition_cache_begin(&x->cache, simulator, bounds, is_symmetric,
                                candidate_state(words)) ||
        !state_set_begin(&x->states, x->cache.codec.nodes))
        return false;
    candidate_hash(&x->states, words);
    explore_reserve(&x->cache.codec, &x->states, 1);
    state_set_add(&x->states, (struct candidates){&candidate, 1});
    x->batched = x->next = STATE_FIRST;
    x->depth_end = STATE_FIRST + 1;
    x->inserting = &x->batches[0];
    x->performing = &x->batches[1];
    x->expanding = &x->batches[2];
    return !x->states.has_failed;
}

void explore_free(struct explorer *x) {
    transition_cache_free(&x->cache);
    state_set_free(&x->states);
    for (int i = 0; i < 3; i++) u32_list_free(&x->batches[i].candidates);
    for (int i = 0; i < 3 * BATCH_SLICES; i++)
        u32_list_free(&x->batches[i % 3].slices[i / 3].successors);
}

void explore_reserve(const struct state_codec *s, struct state_set *set, size_t states) {
    uint32_t words[STATE_SIZE_MAX] = {0};
    struct state *most = (void *)words;
    for (int i = 0; i < BOUND_COUNT; i++) most->used += s->bounds.most[i] * bound_units[i];
    most->touched = NODE_MAX;
    most->world = s->parts.count & WORLD_MAX;
    for (uint32_t i = 0; i < s->nodes; i++)
        most->nodes[i] = (struct state_node){s->parts.count, s->inboxes.lists.count};
    state_set_reserve(set, states, most);
}

size_t explore_memory(const struct explorer *x) {
    return transition_cache_memory(&x->cache) + state_set_memory(&x->states);
}

uint32_t explore_count_without_packets(const struct explorer *x) {
    const struct state_codec *s = &x->cache.codec;
    struct state_set distinct;
    (void)state_set_begin(&distinct, s->nodes);
    for (uint32_t i = 0; i < x->states.count && !distinct.has_failed;) {
        uint32_t words[SLICE_STATES][1 + STATE_SIZE_MAX], count = 0;
        const uint32_t *items[SLICE_STATES];
        for (; count < SLICE_STATES && i < x->states.count; count++, i++) {
            state_get(&x->states, STATE_FIRST + i, &words[count][1]);
            for (uint32_t n = 0; n < s->nodes; n++)
                candidate_state(words[count])->nodes[n].inbox = 0;
            candidate_hash(&distinct, words[count]);
            items[count] = words[count];
        }
        explore_reserve(s, &distinct, count);
        state_set_add(&distinct, (struct candidates){items, count});
    }
    uint32_t count = distinct.has_failed ? 0 : (uint32_t)distinct.count;
    state_set_free(&distinct);
    return count;
}

/* The table of states may have to grow for the next batch. */
static bool has_no_memory(const struct explorer *x) {
    const struct state_set *s = &x->states;
    size_t needed = explore_memory(x) + state_set_growth(s, candidates_of(x->inserting).count);
    return s->has_failed || x->inserting->candidates.has_failed ||
           transition_cache_has_failed(&x->cache) ||
           (x->limits.memory > 0 && needed > x->limits.memory);
}

/* ---- the search ---- */

/* Expansion has stopped at the state after the last one of the batch. */
static enum explore_end end_of(struct explorer *x) {
    const struct checks *checks = x->cache.codec.simulator->checks;
    x->step = x->cache.step;
    if (x->signal != 0) {
        cluster_abandon(x->cache.codec.simulator->cluster);
        return EXPLORE_DIED;
    }
    if (x->is_stopped) return interrupt_signal ? EXPLORE_INTERRUPTED : EXPLORE_TIME;
    return checks_violation(checks) != nullptr ? EXPLORE_VIOLATED : EXPLORE_UNDECIDED;
}

/* Returns EXPLORE_COMPLETE if no limit is reached. */
static enum explore_end find_limit(const struct explorer *x) {
    if (has_no_memory(x)) return EXPLORE_MEMORY;
    if (interrupt_signal) return EXPLORE_INTERRUPTED;
    if (is_out_of_time(x)) return EXPLORE_TIME;
    return EXPLORE_COMPLETE;
}

/* The first work items insert one batch. Each further item expands a slice of another batch. */
static void work(void *context, uint32_t item) {
    struct explorer *x = context;
    if (item < x->shard_groups) insert_share(x, item);
    else expand_slice(x, item - x->shard_groups);
}

static void advance(struct explorer *x) {
    explore_reserve(&x->cache.codec, &x->states, candidates_of(x->inserting).count);
    x->shard_groups_done = 0;
    take_batch(x);
    thread_pool_start(&x->pool, work, x, x->shard_groups + slices_of(x->expanding));
    if (x->inserting->has_failed) x->performing->count = 0;
    if (x->performing->count > 0) x->signal = crash_trap_watch(perform_batch, is_hung, x);
    gather_batch(x);
    thread_pool_finish(&x->pool);
}

/* True if all states of the depth have been expanded. */
static bool has_ended(const struct explorer *x) {
    return x->inserting->count + x->performing->count == 0 && !x->inserting->has_failed &&
           x->batched == x->depth_end;
}

/* The first state that has not been expanded. */
static uint32_t find_next(const struct explorer *x) {
    if (x->inserting->count > 0 || x->inserting->has_failed) return x->inserting->first;
    return x->performing->count > 0 ? x->performing->first : x->batched;
}

static enum explore_end search(struct explorer *x) {
    for (;;) {
        if (has_ended(x)) {
            uint32_t end = STATE_FIRST + (uint32_t)x->states.count;
            if (x->depth_end == end) return EXPLORE_COMPLETE;
            x->depth_end = end;
            x->depth++;
        }
        if (x->limits.depth > 0 && x->depth >= x->limits.depth) return EXPLORE_DEPTH;
        advance(x);
        struct explore_batch *done = x->inserting;
        if (x->states.has_failed && !done->has_failed) return EXPLORE_MEMORY; /* `next` stays. */
        x->transitions += candidates_of(done).count;
        x->inserting = x->performing;
        x->performing = x->expanding;
        x->expanding = done;
        x->next = done->has_failed ? done->first + done->count : find_next(x);
        if (done->has_failed) return end_of(x);
        if (x->progress != nullptr) x->progress(x->context, x);
        enum explore_end end = find_limit(x);
        bool has_finding = x->inserting->has_failed && !transition_cache_has_failed(&x->cache);
        if (end != EXPLORE_COMPLETE && !has_finding) return end;
    }
}

enum explore_end explore_run(struct explorer *x, const struct explore_limits *limits) {
    x->limits = *limits;
    if (limits->hang_seconds == 0) x->limits.hang_seconds = CAMPAIGN_HANG_SECONDS;
    x->until = clock_seconds() + limits->seconds;
    x->is_stopped = false;
    thread_pool_begin(&x->pool, x->threads > 1 ? x->threads - 1 : 0);
    transition_cache_share(&x->cache, &x->pool);
    for (x->shard_groups = 1;
         x->shard_groups < SHARD_COUNT && 2 * x->shard_groups <= 1 + x->pool.count;)
        x->shard_groups *= 2;
    enum explore_end end = search(x);
    transition_cache_share(&x->cache, nullptr);
    thread_pool_end(&x->pool);
    return end;
}
