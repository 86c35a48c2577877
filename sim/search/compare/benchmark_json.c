/* benchmark_json.c - writes and reads the figures of both builds. */
#include "benchmark_json.h"

#include <string.h>

#include "base/common/encoding/json_reader.h"

static const char *const figure_names[] = {[FIGURE_TIME] = "time_us",
                                           [FIGURE_PACKETS] = "packets",
                                           [FIGURE_BYTES] = "bytes",
                                           [FIGURE_SYNCS] = "syncs",
                                           [FIGURE_DISK] = "disk_bytes",
                                           [FIGURE_DISK_MAX] = "disk_bytes_max",
                                           [FIGURE_ELECTIONS] = "elections_per_100_runs",
                                           [FIGURE_UNANSWERED] = "unanswered_per_100_runs",
                                           [FIGURE_UNSERVED] = "unserved_per_100_runs"};

static void put_figures(struct json_writer *w, const char *name,
                        const struct benchmark_figures *f) {
    json_begin_object(w, name);
    json_put_uint(w, "runs", f->runs);
    json_put_uint(w, "unrecovered", f->unrecovered);
    for (int i = 0; i < FIGURE_COUNT; i++) json_put_uint(w, figure_names[i], f->means[i]);
    json_close(w);
}

void benchmark_pairs_put(struct json_writer *w, const struct benchmark_pairs *pairs) {
    json_begin_object(w, "benchmarks");
    for (size_t i = 0; i < pairs->count; i++) {
        const struct benchmark_pair *p = &pairs->items[i];
        json_begin_object(w, p->name.text);
        put_figures(w, "node", &p->node);
        put_figures(w, "base", &p->base);
        json_put_string(w, "needs", p->needs);
        json_put_string(w, "crash", p->crash);
        json_put_string(w, "worse", p->is_worse ? figure_names[p->figure] : nullptr);
        json_put_string(w, "again", p->again);
        json_close(w);
    }
    json_close(w);
}

/* ---- reading ---- */

static bool read_figures(struct json_object *object, struct benchmark_figures *out) {
    if (object == nullptr) return false;
    for (int i = 0; i < FIGURE_COUNT; i++)
        if (!json_number(json_member(object, figure_names[i]), &out->means[i])) return false;
    return json_number(json_member(object, "runs"), &out->runs) &&
           json_number(json_member(object, "unrecovered"), &out->unrecovered);
}

/* Tables print the name as it is. */
static bool read_name(const char *name, struct benchmark_name *out) {
    const size_t length = strspn(name, "abcdefghijklmnopqrstuvwxyz-");
    if (name[length] != 0 || length >= sizeof out->text) return false;
    memcpy(out->text, name, length + 1);
    return true;
}

static bool add_pair(struct benchmark_pairs *pairs, const char *name, struct json_object *object) {
    constexpr int PAIRS_MAX = 4096; /* Adding a pair takes linear time. */
    const char *worse = json_member_text(object, "worse");
    struct benchmark_pair pair = {.is_worse = worse != nullptr};
    while (worse != nullptr && pair.figure < FIGURE_COUNT &&
           strcmp(worse, figure_names[pair.figure]) != 0)
        pair.figure++;
    if (pairs->count == PAIRS_MAX || pair.figure == FIGURE_COUNT || !read_name(name, &pair.name) ||
        !read_figures(json_member(object, "node"), &pair.node) ||
        !read_figures(json_member(object, "base"), &pair.base))
        return false;
    pair.needs = json_member_copy(object, "needs");
    pair.crash = json_member_copy(object, "crash");
    pair.again = json_member_copy(object, "again");
    benchmark_pairs_add(pairs, &pair);
    return true;
}

bool benchmark_pairs_add_json(struct benchmark_pairs *pairs, struct json_object *member) {
    for (struct lh_entry *at = json_members(member); at != nullptr; at = at->next)
        if (!add_pair(pairs, lh_entry_k(at), lh_entry_v(at))) return false;
    return true;
}
