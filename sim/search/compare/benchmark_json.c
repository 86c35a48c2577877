/* benchmark_json.c - writes and reads the figures of both builds. */
#include "benchmark_json.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/json_reader.h"

static const char *const figure_names[] = {[FIGURE_TIME] = "time_us",
                                           [FIGURE_PACKETS] = "packets",
                                           [FIGURE_BYTES] = "bytes",
                                           [FIGURE_SYNCS] = "syncs",
                                           [FIGURE_DISK] = "disk_bytes",
                                           [FIGURE_DISK_MAX] = "disk_bytes_max",
                                           [FIGURE_ELECTIONS] = "elections_per_100_runs",
                                           [FIGURE_UNANSWERED] = "unanswered_per_100_runs"};

static void put_figures(struct json_writer *w, const char *name,
                        const struct benchmark_figures *f) {
    json_begin_object(w, name);
    json_put_uint(w, "runs", f->runs);
    json_put_uint(w, "unrecovered", f->unrecovered);
    for (int i = 0; i < FIGURE_COUNT; i++) json_put_uint(w, figure_names[i], f->means[i]);
    json_close(w);
}

void benchmark_pairs_put(struct json_writer *w,
                         const struct benchmark_pair pairs[BENCHMARK_COUNT]) {
    json_begin_object(w, "benchmarks");
    for (size_t i = 0; i < BENCHMARK_COUNT; i++) {
        const struct benchmark_pair *p = &pairs[i];
        if (benchmark_pair_is_empty(p)) continue;
        json_begin_object(w, benchmark_texts[i].name);
        put_figures(w, "node", &p->node);
        put_figures(w, "base", &p->base);
        json_put_string(w, "needs", p->needs);
        json_put_string(w, "crash", p->crash);
        json_put_string(w, "worse", p->is_worse ? figure_names[p->figure] : NULL);
        json_put_string(w, "again", p->again);
        json_close(w);
    }
    json_close(w);
}

/* ---- reading ---- */

static bool read_figures(struct json_object *object, struct benchmark_figures *out) {
    if (object == NULL) return false;
    for (int i = 0; i < FIGURE_COUNT; i++)
        if (!json_number(json_member(object, figure_names[i]), &out->means[i])) return false;
    return json_number(json_member(object, "runs"), &out->runs) &&
           json_number(json_member(object, "unrecovered"), &out->unrecovered);
}

static bool read_pair(struct json_object *object, struct benchmark_pair *out) {
    const char *worse = json_member_text(object, "worse");
    free(out->needs), free(out->crash), free(out->again);
    *out = (struct benchmark_pair){.needs = json_member_copy(object, "needs"),
                                   .crash = json_member_copy(object, "crash"),
                                   .is_worse = worse != NULL,
                                   .again = json_member_copy(object, "again")};
    while (worse != NULL && out->figure < FIGURE_COUNT &&
           strcmp(worse, figure_names[out->figure]) != 0)
        out->figure++;
    return out->figure < FIGURE_COUNT && read_figures(json_member(object, "node"), &out->node) &&
           read_figures(json_member(object, "base"), &out->base);
}

bool benchmark_pairs_add_json(struct benchmark_pair pairs[BENCHMARK_COUNT],
                              struct json_object *member) {
    for (size_t i = 0; i < BENCHMARK_COUNT && member != NULL; i++) {
        struct json_object *object = json_member(member, benchmark_texts[i].name);
        if (object != NULL && !read_pair(object, &pairs[i])) return false;
    }
    return true;
}
