/* near_search.c - keeps the starts, gives them similar shares of the steps, and draws edits. */
#include "near_search.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"
#include "node/catalog/node_name.h"

/* ---- starts ---- */

static void forget_last(struct near_search *s) {
    struct near_origin *o = &s->origins[--s->count];
    near_start_close(&o->start);
    free(o->text);
    free(o->points);
}

struct near_origin *near_search_open(struct near_search *s, const char *input, size_t size,
                                     struct near_edits *edits) {
    struct near_start start;
    size = near_input_split(input, size, edits);
    for (struct near_origin *o = s->origins; o < s->origins + s->count; o++)
        if (o->size == size && memcmp(o->text, input, size) == 0) return o;
    if (size == 0 || !near_start_open(&start, input, size, s->campaign, s->is_named))
        return nullptr;
    /* libFuzzer invents an input if its corpus is empty. */
    if (start.missing != nullptr || (s->is_named && start.path == 0)) {
        near_start_close(&start);
        return nullptr;
    }
    if (s->count == NEAR_ORIGINS_MAX) forget_last(s);
    s->origins[s->count] = (struct near_origin){
        .text = memcpy(exit_if_null(malloc(size)), input, size),
        .size = size,
        .start = start,
        .points = exit_if_null(calloc(start.body_count + 1, sizeof(uint32_t)))};
    return &s->origins[s->count++];
}

/* No bundled scenario may have the size of --nodes, and OSS-Fuzz has none at all. */
static void add_plain_start(struct near_search *s, uint64_t *random) {
    const struct profile_request *request = &s->campaign->request;
    const uint32_t smallest = profile_usual_nodes(request);
    const uint32_t nodes = smallest + random_below(random, request->nodes_max - smallest + 1);
    char input[NODE_NAME_SIZE + 256];
    struct text t = text_begin(input, sizeof input);
    text_add(&t, "cluster %u\nnode %s\nmode manual\n", nodes, s->campaign->impl->name);
    if (random_below(random, 2) == 0) text_add(&t, "set pre-vote on\nset check-quorum on\n");
    text_add(&t, "elect n1\npropose n1 \"x=1\"\nsettle\n");
    text_add(&t, "elect n%u\npropose n%u \"x=2\"\nsettle\n", nodes, nodes);
    near_search_open(s, input, t.length, &(struct near_edits){0});
}

static const struct near_origin *draw_origin(const struct near_search *s, uint64_t *random) {
    const struct near_origin *cheapest = &s->origins[random_below(random, s->count)];
    for (int i = 0; i < 3; i++) {
        const struct near_origin *other = &s->origins[random_below(random, s->count)];
        if (other->cost < cheapest->cost) cheapest = other;
    }
    return cheapest;
}

/* ---- edits ---- */

static enum near_kind draw_kind(uint64_t *random) {
#define KIND_WEIGHT(kind, name, weight) weight,
    static const uint32_t weights[] = {NEAR_KINDS(KIND_WEIGHT)};
    enum near_kind drawn = 0;
    for (uint32_t kind = 0, sum = 0; kind < NEAR_KIND_COUNT; kind++) {
        sum += weights[kind];
        if (random_below(random, sum) < weights[kind]) drawn = kind;
    }
    return drawn;
}

/* A scenario builds its interesting state towards its end, and edits that interact are often close. */
static struct near_edit draw_edit(const struct near_origin *o, const struct near_edits *others,
                                  uint64_t *random) {
    constexpr int NEARBY_POINTS = 12;
    const uint32_t end = o->start.body_count, way = random_below(random, 10);
    struct near_edit e = {.statement = end, .kind = draw_kind(random)};
    e.random = (uint32_t)random_next(random);
    if (way < 2) {
        e.point = random_below(random, 4 * (uint64_t)NEARBY_POINTS);
    } else if (way < 4 && others->count > 0) {
        const struct near_edit *other = &others->items[random_below(random, others->count)];
        e.statement = other->statement;
        e.point = other->point + random_below(random, NEARBY_POINTS);
    } else {
        const uint32_t first = random_below(random, end), second = random_below(random, end);
        const bool is_longer = o->points[second] > o->points[first];
        e.statement = (way % 2 == 0 ? is_longer : second > first) ? second : first;
        e.point = random_below(random, o->points[e.statement]);
    }
    return e;
}

/* The more edits there are, the more likely one of them is replaced. */
static void change_edits(const struct near_origin *o, struct near_edits *edits, uint64_t *random) {
    const uint32_t index = random_below(random, NEAR_EDITS_MAX);
    struct near_edit edit = draw_edit(o, edits, random);
    if (index < edits->count) {
        const struct near_edit old = edits->items[index];
        near_edits_remove(edits, index);
        switch (random_below(random, 4)) {
        case 0: return;
        case 1: edit = (struct near_edit){old.statement, old.point, old.kind, edit.random}; break;
        case 2: edit = (struct near_edit){edit.statement, edit.point, old.kind, old.random}; break;
        default: break;
        }
    }
    near_edits_add(edits, edit);
}

size_t near_search_mutate(struct near_search *s, char *input, size_t size, size_t size_max,
                          uint64_t random) {
    constexpr int PLAIN_ONE_IN = 256;
    constexpr int FRESH_EDITS_MAX = 4;
    constexpr int SHARE_FACTOR = 2;
    struct near_edits edits;
    if (!s->is_named && (s->count == 0 || random_below(&random, PLAIN_ONE_IN) == 0))
        add_plain_start(s, &random);
    const struct near_origin *origin = near_search_open(s, input, size, &edits);
    if (s->count == 0) return size;
    const struct near_origin *other = draw_origin(s, &random);
    if (origin != nullptr && origin->cost <= SHARE_FACTOR * other->cost &&
        random_below(&random, 2) == 0) {
        change_edits(origin, &edits, &random);
    } else {
        origin = other;
        edits.count = 0;
        for (uint32_t left = 1 + random_below(&random, FRESH_EDITS_MAX); left > 0; left--)
            near_edits_add(&edits, draw_edit(origin, &edits, &random));
    }
    if (origin->size + NEAR_EDITS_SIZE > size_max) return size;
    struct text t = text_begin(mempcpy(input, origin->text, origin->size), NEAR_EDITS_SIZE);
    near_edits_print(&edits, &t);
    return origin->size + t.length;
}
