/* explore_file.c - writes the tables of a search in sequence, and restores them. The format is
 * released. */
#include "explore_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/common/text.h"
#include "node/catalog/build_id.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_print.h"

static const char magic[16] = "raftsim search\n";

/* The progress of the search. */
struct progress {
    uint64_t about_size, depth, depth_end, next, transitions, performed;
    double seconds;
};

char *explore_describe(const struct explorer *x, const struct scenario *start) {
    const struct simulator *s = x->cache.codec.simulator;
    const uint8_t *most = x->cache.codec.bounds.most;
    char *text = nullptr;
    size_t size = 0;
    FILE *file = open_memstream(&text, &size);
    if (file == nullptr) return nullptr;
    fprintf(file, "build %s\nnode build %s\nlogs of %u entries\n", build_id,
            node_build_id(s->cluster->impl), s->cluster->impl->log_max);
    for (int i = 0; i < BOUND_COUNT; i++)
        fprintf(file, "%u %s\n", most[i],
                most[i] == 1 ? bound_names[i].one : bound_names[i].several);
    for (int i = 0; i < CHECK_COUNT; i++)
        fprintf(file, "%s %s\n", s->enabled >> i & 1 ? "check" : "no check", check_table[i].name);
    scenario_print(start, file);
    if (fclose(file) == 0) return text;
    free(text);
    return nullptr;
}

/* ---- writing ---- */

struct output {
    int fd, error; /* An errno. */
    XXH3_state_t hash;
};

static void put(struct output *o, const void *data, size_t size) {
    const char *at = data;
    XXH3_64bits_update(&o->hash, data, size);
    while (size > 0 && o->error == 0) {
        ssize_t written = write(o->fd, at, size);
        if (written < 0 && errno != EINTR) o->error = errno;
        if (written < 0) continue;
        at += written;
        size -= (size_t)written;
    }
}

static void put_table(struct output *o, const void *items, uint64_t count, size_t item_size) {
    put(o, &count, sizeof count);
    put(o, items, count * item_size);
}

static void put_strings(struct output *o, const struct intern_table *s) {
    put_table(o, s->offsets, s->count + 1u, sizeof s->offsets[0]);
    put_table(o, s->bytes, s->offsets[s->count], 1);
}

bool explore_save(const struct explorer *x, const char *about, const char *path,
                  struct store_error *error) {
    const struct state_codec *s = &x->cache.codec;
    const struct progress progress = {strlen(about) + 1, x->depth,     x->depth_end, x->next,
                                      x->transitions,    s->performed, x->seconds};
    struct store store;
    if (!store_begin(&store, path, STORE_UPDATE, error)) return false;
    struct output o = {.fd = store.fd};
    /* After an allocation failure, a part_info may be missing, or refer to a missing part or
     * projection. */
    if (s->parts.has_failed || s->projections.has_failed || s->part_infos.has_failed)
        o.error = ENOMEM;
    XXH3_64bits_reset(&o.hash);
    put(&o, magic, sizeof magic);
    put(&o, &progress, sizeof progress);
    put(&o, about, progress.about_size);
    put_strings(&o, &s->parts);
    put_strings(&o, &s->packets);
    put_strings(&o, &s->projections);
    put_strings(&o, &s->inboxes.lists);
    put_table(&o, s->part_infos.items, s->part_infos.count, sizeof s->part_infos.items[0]);
    put(&o, &x->states.layout, sizeof x->states.layout);
    put_table(&o, x->states.rows, x->states.count, x->states.layout.size);
    uint64_t hash = XXH3_64bits_digest(&o.hash);
    put(&o, &hash, sizeof hash);
    if (o.error == 0) return store_commit(&store, error);
    store_abandon(&store, o.error, error);
    return false;
}

/* ---- reading ---- */

static const void *get(const char **at, size_t size) {
    const char *data = *at;
    *at += size;
    return data;
}

static const void *get_table(const char **at, uint64_t *count, size_t item_size) {
    memcpy(count, get(at, sizeof *count), sizeof *count);
    return get(at, *count * item_size);
}

/* Interning the strings in their order restores their numbers. */
static void get_strings(const char **at, struct intern_table *out) {
    uint64_t count, size, ends[2];
    const char *offsets = get_table(at, &count, sizeof ends[0]);
    const char *bytes = get_table(at, &size, 1);
    for (uint64_t i = 0; i + 1 < count; i++) {
        memcpy(ends, offsets + i * sizeof ends[0], sizeof ends);
        intern_add(out, bytes + ends[0], ends[1] - ends[0]);
    }
}

static void get_states(const char **at, struct explorer *x) {
    constexpr int LIST_STATES = 128;
    uint32_t words[LIST_STATES][1 + STATE_SIZE_MAX];
    const uint32_t *items[LIST_STATES];
    struct row_layout layout;
    uint64_t left;
    memcpy(&layout, get(at, sizeof layout), sizeof layout);
    const unsigned char *row = get_table(at, &left, layout.size);
    explore_reserve(&x->cache.codec, &x->states, left);
    while (left > 0 && !x->states.has_failed) {
        size_t count = 0;
        for (; count < LIST_STATES && left > 0; count++, left--, row += layout.size) {
            for (size_t i = 0; i < x->states.state_size; i++)
                words[count][1 + i] = row_word(&layout, row, i);
            candidate_hash(&x->states, words[count]);
            items[count] = words[count];
        }
        state_set_add(&x->states, (struct candidates){items, count});
    }
}

static void restore(struct explorer *x, const struct progress *progress, const char *at) {
    struct state_codec *s = &x->cache.codec;
    uint64_t count;
    get_strings(&at, &s->parts);
    get_strings(&at, &s->packets);
    get_strings(&at, &s->projections);
    get_strings(&at, &s->inboxes.lists);
    s->part_infos.count = 0;
    const void *part_infos = get_table(&at, &count, sizeof s->part_infos.items[0]);
    u32_list_add(&s->part_infos, part_infos, count);
    get_states(&at, x);
    s->performed = progress->performed;
    x->depth = (uint32_t)progress->depth;
    x->depth_end = (uint32_t)progress->depth_end;
    x->next = x->batched = (uint32_t)progress->next;
    x->transitions = progress->transitions;
    x->seconds = progress->seconds;
}

/* Names the first line that differs. */
static void compare_lines(const char *is, const char *should, struct text *out) {
    size_t same = 0, line = 0;
    for (; is[same] == should[same]; same++)
        if (is[same] == '\n') line = same + 1;
    text_add(out, "it was saved with \"%.*s\", and this search has \"%.*s\"",
             (int)strcspn(is + line, "\n"), is + line, (int)strcspn(should + line, "\n"),
             should + line);
}

/* Restores the search from the bytes of a file, or adds to `out` why it cannot. */
static void load(struct explorer *x, const char *about, const char *file, size_t size,
                 struct text *out) {
    struct progress progress;
    uint64_t hash;
    const char *at = file;
    if (size < sizeof magic + sizeof progress + sizeof hash ||
        memcmp(get(&at, sizeof magic), magic, sizeof magic) != 0) {
        text_add(out, "it is not a saved search");
        return;
    }
    memcpy(&hash, file + size - sizeof hash, sizeof hash);
    if (XXH3_64bits(file, size - sizeof hash) != hash) {
        text_add(out, "it is corrupt");
        return;
    }
    memcpy(&progress, get(&at, sizeof progress), sizeof progress);
    const char *saved = get(&at, progress.about_size);
    if (strcmp(saved, about) == 0) restore(x, &progress, at);
    else compare_lines(saved, about, out);
    if (x->states.has_failed || transition_cache_has_failed(&x->cache))
        text_add(out, "%s", strerror(ENOMEM));
}

bool explore_load(struct explorer *x, const char *about, const char *path,
                  struct store_error *error) {
    struct text out = text_begin(error->text, sizeof error->text);
    struct stat status;
    text_add(&out, "%s: ", path);
    size_t length = out.length;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &status) != 0) {
        text_add(&out, "%s", strerror(errno));
    } else {
        size_t size = (size_t)status.st_size;
        char *file = size == 0 ? MAP_FAILED : mmap(nullptr, size, PROT_READ, MAP_PRIVATE, fd, 0);
        if (file == MAP_FAILED && size > 0 && errno == ENOMEM)
            text_add(&out, "%s", strerror(errno));
        else load(x, about, file, file == MAP_FAILED ? 0 : size, &out);
        if (file != MAP_FAILED) munmap(file, size);
    }
    if (fd >= 0) close(fd);
    return out.length == length;
}
