/* saved_run.c - writes and reads saved runs. The reader validates every field, because the file
 * may be truncated, corrupt or edited. */
#include "saved_run.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include "base/common/migration/name_migration.h"
#include "base/common/setting.h"
#include "base/common/store.h"
#include "base/common/text.h"
#include "run/seed/migration/saved_run_migration.h"

static const char magic_run[] = "raftsim-run ";
static const char magic_bytes[] = "raftsim-bytes ";

/* ---- writing ---- */

static void write_checks(gzFile file, check_set enabled) {
    for (int i = 0; i < CHECK_COUNT; i++)
        if (enabled >> i & 1) gzprintf(file, "check %s\n", check_table[i].name);
}

static void write_block(gzFile file, const char *key, const char *text) {
    if (text == nullptr) return;
    gzprintf(file, "%s %zu\n", key, strlen(text));
    gzputs(file, text);
}

static void write_all(gzFile file, const struct saved_run *a) {
    gzprintf(file, "%s%d\nbuild %s\nnode %s\n", magic_run, SAVED_RUN_VERSION, a->build, a->node);
    write_checks(file, a->enabled);
    gzprintf(file, "origin %s\n", a->origin);
    for (size_t i = 0; i < CONFIG_FIELD_COUNT; i++)
        gzprintf(file, "%s %u\n", config_fields[i].name, config_get(&a->config, &config_fields[i]));
    const struct option_values *options = &a->config.options;
    for (uint32_t i = 0; i < options->count; i++)
        gzprintf(file, "option %s %u\n", options->items[i].name, options->items[i].value);
    char ignored[IGNORED_MAX * (IGNORED_SIGNATURE_SIZE + sizeof "ignore ")];
    struct text lines = text_begin(ignored, sizeof ignored);
    ignored_print(&a->config.ignored, "ignore ", "\n", &lines);
    gzputs(file, ignored);
    gzprintf(file, "outcome %s\ntext %s\nat-step %" PRIu64 "\ndigest %016" PRIx64 "\n", a->outcome,
             a->text, a->at_step, a->digest);
    gzprintf(file, "choices %zu\n", a->choices.count);
    for (size_t i = 0; i < a->choices.count; i++) {
        const struct choice *c = &a->choices.items[i];
        gzprintf(file, "%s %u %u %u\n", choice_label_name((enum choice_label)c->label), c->subject,
                 c->bound, c->value);
    }
    write_block(file, "actions", a->actions);
    write_block(file, "inputs", a->inputs);
    gzputs(file, "end\n");
}

/* Writes all bytes to the file, which stays open. False: errno has the reason, or is 0. */
static bool write_packed(int fd, const struct saved_run *a) {
    errno = 0;
    int copy = dup(fd);
    gzFile file = copy >= 0 ? gzdopen(copy, "wb") : nullptr;
    if (file == nullptr) {
        if (copy >= 0) close(copy);
        return false;
    }
    write_all(file, a);
    int status = Z_OK;
    gzerror(file, &status);
    return gzclose(file) == Z_OK && status == Z_OK;
}

bool saved_run_save(const char *path, const struct saved_run *a, struct saved_run_error *error) {
    assert(!a->is_bytes);
    struct store s;
    struct store_error why;
    bool is_good = store_begin(&s, path, STORE_SAVED_RUN, &why);
    if (is_good && !write_packed(s.fd, a)) {
        store_abandon(&s, errno, &why);
        is_good = false;
    } else if (is_good) {
        is_good = store_commit(&s, &why);
    }
    if (!is_good) snprintf(error->text, sizeof error->text, "%s", why.text);
    return is_good;
}

/* The file holds a run of the same command, even if another build gave another end to it. */
static bool is_same_run(const char *path, const struct saved_run *a) {
    struct saved_run other;
    struct saved_run_error error;
    if (!saved_run_load(path, &other, &error)) return false;
    bool is_same = !other.is_bytes && strcmp(other.node, a->node) == 0 &&
                   strcmp(other.origin, a->origin) == 0 && other.enabled == a->enabled &&
                   memcmp(&other.config, &a->config, sizeof a->config) == 0;
    saved_run_free(&other);
    return is_same;
}

bool saved_run_path(const char *directory, const char *stem, const struct saved_run *a, char *path,
                    size_t size, struct saved_run_error *error) {
    constexpr int TRIES_MAX = 1000;
    static const struct store_name names[] = {
        {".run", STORE_SAVED_RUN}, {".scn", STORE_SCENARIO}, {".html", STORE_REPORT}, {0}};
    for (int i = 1; i <= TRIES_MAX; i++) {
        struct text t = text_begin(path, size);
        text_add(&t, "%s/%s", directory, stem);
        if (i > 1) text_add(&t, "-%d", i);
        if (!store_are_free(path, names)) continue;
        text_add(&t, ".run");
        struct stat status;
        if (t.is_cut) break;
        if (lstat(path, &status) != 0 || is_same_run(path, a)) return true;
    }
    snprintf(error->text, sizeof error->text, "%.200s: no unused file name for '%.80s'", directory,
             stem);
    return false;
}

/* ---- reading ---- */

struct reader {
    const char *path;
    char *text; /* All of it, followed by a 0. */
    size_t size, position;
    unsigned line;
    char *start, *word; /* The beginning of the current line, and its next word. */
    struct saved_run_error *error;
};

__attribute__((format(printf, 2, 3))) static bool fail(struct reader *r, const char *format, ...) {
    char what[200];
    va_list args;
    va_start(args, format);
    vsnprintf(what, sizeof what, format, args);
    va_end(args);
    unsigned column = r->word != nullptr ? (unsigned)(r->word - r->start) + 1 : 1;
    snprintf(r->error->text, sizeof r->error->text, "%s:%u:%u: %s", r->path, r->line, column, what);
    return false;
}

/* The whole file, unpacked. The limit is far above what a run can need. */
static bool slurp(struct reader *r) {
    const size_t limit = (size_t)1 << 31;
    errno = 0;
    gzFile file = gzopen(r->path, "rb");
    if (file == nullptr) {
        snprintf(r->error->text, sizeof r->error->text, "%s: %s", r->path, strerror(errno));
        return false;
    }
    size_t capacity = 1 << 16;
    r->text = malloc(capacity);
    int count = 0, status = Z_OK;
    while (r->text != nullptr && r->size < limit) {
        count = gzread(file, r->text + r->size, (unsigned)(capacity - r->size - 1));
        gzerror(file, &status); /* In zlib 1.3.2, the next read forgets a truncation. */
        if (count <= 0 || status != Z_OK) break;
        r->size += (size_t)count;
        if (capacity - r->size > 1) continue;
        char *bigger = realloc(r->text, capacity *= 2);
        if (bigger == nullptr) free(r->text);
        r->text = bigger;
    }
    bool is_whole = gzclose(file) == Z_OK && count == 0 && status == Z_OK && r->text != nullptr;
    if (is_whole) {
        r->text[r->size] = 0;
        return true;
    }
    snprintf(r->error->text, sizeof r->error->text, "cannot read %s: %s", r->path,
             r->text == nullptr || r->size >= limit ? "it is too large"
             : errno == EISDIR                      ? "it is a directory"
                                                    : "corrupt or truncated");
    free(r->text);
    return false;
}

static bool next_line(struct reader *r) {
    if (r->position >= r->size) {
        r->line++;
        r->word = nullptr;
        return fail(r, "the file is truncated; expected more lines up to 'end'");
    }
    r->start = r->word = r->text + r->position;
    r->line++;
    char *end = memchr(r->start, '\n', r->size - r->position);
    if (end == nullptr) return fail(r, "the file is truncated; expected the end of the line");
    *end = 0;
    r->position = (size_t)(end - r->text) + 1;
    if (strlen(r->start) == (size_t)(end - r->start)) return true;
    return fail(r, "the line has a zero byte; expected text");
}

static bool next_word(struct reader *r, const char *what, char **out) {
    char *at = r->word;
    size_t length = strcspn(at, " ");
    *out = at;
    if (length == 0) return fail(r, "nothing here; expected %s", what);
    r->word = at + length;
    if (*r->word == ' ') *r->word++ = 0;
    return true;
}

static bool next_number(struct reader *r, const char *what, uint64_t max, int base, uint64_t *out) {
    char *word = nullptr, *end;
    if (!next_word(r, what, &word)) return false;
    errno = 0;
    unsigned long long value = strtoull(word, &end, base);
    if (isxdigit((unsigned char)*word) && *end == 0 && errno == 0 && value <= max) {
        *out = value;
        return true;
    }
    r->word = word;
    return fail(r, "'%.40s' is not %s; expected a number up to %" PRIu64, word, what, max);
}

static bool expect_word(struct reader *r, const char *expected) {
    char *word = nullptr;
    if (!next_word(r, expected, &word)) return false;
    if (strcmp(word, expected) == 0) return true;
    r->word = word;
    return fail(r, "'%.40s' is out of place; expected '%s'", word, expected);
}

static bool end_of_line(struct reader *r) {
    return *r->word == 0 || fail(r, "'%.40s' is unexpected; expected the end of the line", r->word);
}

/* A line "KEY rest of the line". */
static bool read_text(struct reader *r, const char *key, char *out, size_t size) {
    if (!next_line(r) || !expect_word(r, key)) return false;
    if (strlen(r->word) >= size)
        return fail(r, "the text is too long; expected less than %zu characters", size);
    memcpy(out, r->word, strlen(r->word) + 1);
    return true;
}

static bool read_number(struct reader *r, const char *key, uint64_t max, int base, uint64_t *out) {
    return next_line(r) && expect_word(r, key) && next_number(r, key, max, base, out) &&
           end_of_line(r);
}

static bool read_version(struct reader *r) {
    uint64_t version = 0;
    if (!next_line(r)) return false;
    r->word += strlen(magic_run);
    char *at = r->word;
    if (!next_number(r, "a version", UINT32_MAX, 10, &version) || !end_of_line(r)) return false;
    r->word = at;
    return version == SAVED_RUN_VERSION ||
           fail(r, "the saved run has version %" PRIu64 "; expected %d", version,
                SAVED_RUN_VERSION);
}

static bool next_is(const struct reader *r, const char *key) {
    return strncmp(r->text + r->position, key, strlen(key)) == 0;
}

/* Lines "check NAME", up to the line "origin ...". */
static bool read_checks(struct reader *r, struct saved_run *a) {
    a->enabled = 0;
    while (next_is(r, "check ")) {
        char *name = nullptr;
        if (!next_line(r) || !expect_word(r, "check") || !next_word(r, "a check", &name))
            return false;
        const check_set checks = saved_run_migrate_check(name);
        if (checks == 0)
            return fail(r, "no check '%.40s'; expected one of 'raftsim list checks'", name);
        a->enabled |= checks;
    }
    return true;
}

/* Lines "option NAME VALUE". */
static bool read_options(struct reader *r, struct option_values *options) {
    while (next_is(r, "option ")) {
        char *name = nullptr;
        if (!next_line(r) || !expect_word(r, "option") || !next_word(r, "an option", &name))
            return false;
        const char *problem = option_values_parse(options, name, r->word);
        if (problem != nullptr) return fail(r, "%s", problem);
    }
    return true;
}

/* Lines "ignore SIGNATURE". */
static bool read_ignored(struct reader *r, struct ignored *ignored) {
    while (next_is(r, "ignore ")) {
        char *signature = nullptr;
        if (!next_line(r) || !expect_word(r, "ignore") || !next_word(r, "a signature", &signature))
            return false;
        const char *problem = ignored_parse(ignored, signature);
        if (problem != nullptr) return fail(r, "%s", problem);
    }
    return true;
}

/* Lines "FIELD VALUE", up to any of those or the line "outcome ...". */
static bool read_config(struct reader *r, struct cluster_config *config) {
    struct settings read = {0};
    saved_run_migrate_config(&read.config);
    while (!next_is(r, "option ") && !next_is(r, "ignore ") && !next_is(r, "outcome ")) {
        char *name = nullptr, invalid[200];
        if (!next_line(r) || !next_word(r, "a setting", &name)) return false;
        const struct config_field *field = config_find(name_migrate_setting(name));
        if (field == nullptr) {
            r->word = name;
            return fail(r, "'%.40s' is out of place; expected one of 'raftsim list config'", name);
        }
        struct text t = text_begin(invalid, sizeof invalid);
        if (!setting_apply(field, 0, r->word, &read, &t)) return fail(r, "%s", invalid);
    }
    *config = read.config;
    const char *problem = config_problem(config);
    return problem == nullptr || fail(r, "%s", problem);
}

static bool read_choice(struct reader *r, struct choice *out) {
    char *name = nullptr;
    uint64_t subject = 0, bound = 0, value = 0;
    if (!next_line(r) || !next_word(r, "the label of a choice", &name)) return false;
    out->label = (uint16_t)choice_label_find(name_migrate_choice(name));
    if (out->label == CHOICE_LABEL_COUNT) {
        r->word = name;
        return fail(r, "no choice '%.40s'; expected a label", name);
    }
    if (!next_number(r, "a subject", UINT16_MAX, 10, &subject)) return false;
    if (!next_number(r, "a bound", UINT32_MAX, 10, &bound)) return false;
    if (bound < 2) return fail(r, "the bound is below 2; expected a choice");
    if (!next_number(r, "a value below its bound", bound - 1, 10, &value)) return false;
    out->subject = (uint16_t)subject;
    out->bound = (uint32_t)bound;
    out->value = (uint32_t)value;
    return end_of_line(r);
}

static bool read_choices(struct reader *r, struct saved_run *a) {
    uint64_t count = 0;
    if (!read_number(r, "choices", r->size, 10, &count)) return false;
    a->choices.items = malloc((count + 1) * sizeof a->choices.items[0]);
    if (a->choices.items == nullptr)
        return fail(r, "cannot read %" PRIu64 " choices: out of memory", count);
    a->choices.count = a->choices.capacity = (size_t)count;
    for (size_t i = 0; i < count; i++)
        if (!read_choice(r, &a->choices.items[i])) return false;
    return true;
}

/* An optional line "KEY SIZE", and so many bytes of text. */
static bool read_block(struct reader *r, const char *key, char **out) {
    uint64_t size = 0;
    if (!next_is(r, key)) return true;
    if (!read_number(r, key, UINT64_MAX, 10, &size)) return false;
    if (size > r->size - r->position)
        return fail(r, "the file is truncated; expected more %s", key);
    *out = strndup(r->text + r->position, (size_t)size);
    if (*out == nullptr) return fail(r, "cannot read the %s: out of memory", key);
    r->position += (size_t)size;
    for (const char *c = *out; *c != 0; c++) r->line += *c == '\n';
    return true;
}

static bool read_end(struct reader *r) {
    return next_line(r) && expect_word(r, "end") && end_of_line(r) &&
           (r->position == r->size || fail(r, "unexpected text; expected the end of the file"));
}

static bool read_run(struct reader *r, struct saved_run *a) {
    return read_version(r) && read_text(r, "build", a->build, sizeof a->build) &&
           read_text(r, "node", a->node, sizeof a->node) && read_checks(r, a) &&
           read_text(r, "origin", a->origin, sizeof a->origin) && read_config(r, &a->config) &&
           read_options(r, &a->config.options) && read_ignored(r, &a->config.ignored) &&
           read_text(r, "outcome", a->outcome, sizeof a->outcome) &&
           read_text(r, "text", a->text, sizeof a->text) &&
           read_number(r, "at-step", UINT64_MAX, 10, &a->at_step) &&
           read_number(r, "digest", UINT64_MAX, 16, &a->digest) && read_choices(r, a) &&
           read_block(r, "actions", &a->actions) && read_block(r, "inputs", &a->inputs) &&
           read_end(r);
}

static bool starts_with(const struct reader *r, const char *magic) {
    return r->size >= strlen(magic) && memcmp(r->text, magic, strlen(magic)) == 0;
}

static bool read_bytes(struct reader *r, struct saved_run *a) {
    size_t head = saved_run_bytes_head((uint8_t *)r->text, r->size, a);
    r->line = 1;
    if (head == 0)
        return fail(r, "not the header of a fuzz input; expected 'raftsim-bytes 3 BUILD NODE'");
    a->is_bytes = true;
    a->enabled = CHECK_ALL;
    a->size = r->size - head;
    a->bytes = malloc(a->size + 1);
    if (a->bytes == nullptr) return fail(r, "cannot read the input: out of memory");
    memcpy(a->bytes, r->text + head, a->size);
    return true;
}

bool saved_run_load(const char *path, struct saved_run *a, struct saved_run_error *error) {
    struct reader r = {.path = path, .error = error};
    *a = (struct saved_run){0};
    if (!slurp(&r)) return false;
    bool is_good = false;
    if (starts_with(&r, magic_bytes)) is_good = read_bytes(&r, a);
    else if (starts_with(&r, magic_run)) is_good = read_run(&r, a);
    else
        snprintf(error->text, sizeof error->text,
                 "%s:1:1: not a saved run; expected '%s%d' or '%s%d BUILD NODE'", path, magic_run,
                 SAVED_RUN_VERSION, magic_bytes, SAVED_RUN_BYTES_VERSION);
    free(r.text);
    if (!is_good) saved_run_free(a);
    return is_good;
}

void saved_run_free(struct saved_run *a) {
    free(a->choices.items);
    free(a->actions);
    free(a->inputs);
    free(a->bytes);
    *a = (struct saved_run){0};
}

/* ---- inputs of the fuzzer ---- */

size_t saved_run_bytes_head(const uint8_t *bytes, size_t size, struct saved_run *a) {
    char line[sizeof a->build + sizeof a->node + 32];
    const size_t magic = strlen(magic_bytes), prefix = magic + strlen("2 ");
    const uint8_t *end = memchr(bytes, '\n', size < sizeof line ? size : sizeof line);
    size_t length = end == nullptr ? 0 : (size_t)(end - bytes);
    if (length <= prefix || memchr(bytes, 0, length) != nullptr) return 0;
    memcpy(line, bytes, length);
    line[length] = 0;
    uint32_t version = (uint32_t)(line[magic] - '0');
    if (memcmp(line, magic_bytes, magic) != 0 || line[magic + 1] != ' ') return 0;
    if (version < 1 || version > SAVED_RUN_BYTES_VERSION) return 0;
    const char *implied_build = saved_run_migrate_build(version);
    const bool has_build = implied_build == nullptr;
    size_t build = has_build ? strcspn(line + prefix, " ") : 0;
    const char *node = line + prefix + build + has_build;
    if (build >= sizeof a->build || node >= line + length) return 0;
    if (strlen(node) >= sizeof a->node) return 0;
    if (has_build) snprintf(a->build, sizeof a->build, "%.*s", (int)build, line + prefix);
    else snprintf(a->build, sizeof a->build, "%s", implied_build);
    a->bytes_version = version;
    memcpy(a->node, node, strlen(node) + 1);
    return length + 1;
}
