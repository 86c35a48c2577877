/* merge_read.c - finds the records in a shard's output, among what its nodes print. */
#include "merge_read.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/encoding/json_reader.h"
#include "base/common/encoding/text_file.h"
#include "base/common/hash.h"
#include "base/os/terminal/output.h"
#include "circumstances_json.h"
#include "known.h"
#include "search/campaign/migration/shard_migration.h"

/* Makes room for one more item. The capacity is a power of two. */
static void *grow(void *items, size_t count, size_t size) {
    bool is_full = (count & (count - 1)) == 0;
    return is_full ? exit_if_null(realloc(items, (count > 0 ? 2 * count : 1) * size)) : items;
}

/* ---- records ---- */

/* A shard's paths are relative to its working directory, which is unknown here. That directory
 * often holds the result file too, so the file is first looked for beside the result. */
static char *find_file(char *path, const char *result) {
    char beside[PATH_MAX];
    const char *slash = strrchr(result, '/');
    if (path == nullptr || path[0] == '/' || slash == nullptr) return path;
    struct text t = text_begin(beside, sizeof beside);
    text_add(&t, "%.*s/%s", (int)(slash - result), result, path);
    if (t.is_cut || access(beside, R_OK) != 0) return path;
    free(path);
    return strdup(beside);
}

static bool read_kind(struct json_object *record, struct outcome *out) {
    const char *kind = json_member_text(record, "kind"), *check = json_member_text(record, "check");
    bool is_known = false;
    for (int i = 0; i <= OUTCOME_HUNG && kind != nullptr && check != nullptr && !is_known; i++) {
        out->kind = (enum outcome_kind)i;
        is_known = strcmp(kind, outcome_kind_name(out->kind)) == 0;
    }
    struct violation *v = &out->result.violation;
    out->is_named = json_is_true(json_member(record, "named"));
    if (is_known) v->is_found = check_find(check, &v->check);
    is_known = is_known && strcmp(check, outcome_name(out)) == 0;
    return is_known && json_number(json_member(record, "seed"), &out->seed);
}

static size_t count_lines(const char *text) {
    size_t lines = 0;
    if (text == nullptr) return SIZE_MAX;
    for (; *text != 0; text++) lines += *text == '\n';
    return lines;
}

static void append_variant(struct listed_finding *f, const char *variant) {
    char *base = f->signature;
    if (variant == nullptr) return;
    if (asprintf(&f->signature, "%s" VARIANT_SEPARATOR "%s", base, variant) < 0)
        exit_if_null(nullptr);
    free(base);
}

/* A signature is not safe in a file name, so the stem has its hash. */
static void read_signature(struct listed_finding *f, struct json_object *record, const char *name) {
    struct text stem = text_begin(f->stem, sizeof f->stem);
    f->signature = exit_if_null(json_member_copy(record, "signature"));
    append_variant(f, json_member_text(record, "variant"));
    text_add(&stem, "%s", name);
    if (strcmp(f->signature, name) != 0)
        text_add(&stem, "-%016" PRIx64, (uint64_t)XXH3_64bits(f->signature, strlen(f->signature)));
}

char *listed_finding_line(const struct listed_finding *p) {
    const struct record_place *place = &p->place;
    if (p->copy != nullptr) return exit_if_null(strdup(p->copy));
    char *line = exit_if_null(calloc(place->size + 1, 1));
    const int file = open(place->file, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    const bool is_read = file >= 0 && pread(file, line, place->size, place->offset) >= 0;
    if (!is_read || XXH3_64bits(line, place->size) != p->hash) {
        output_remark("%s: cannot read a finding again: %s", place->file,
                      is_read ? "the file has changed during the merge" : strerror(errno));
        exit(EXIT_USAGE);
    }
    close(file);
    return line;
}

static bool read_finding(struct listed_finding *out, struct json_object *record, const char *text,
                         struct record_place place) {
    struct outcome outcome = {0};
    const struct violation *v = &outcome.result.violation;
    if (!read_kind(record, &outcome)) return false;
    while (isspace((unsigned char)text[place.size - 1])) place.size--;
    *out = (struct listed_finding){
        .seed = outcome.seed,
        .build = json_member_copy(record, "build"),
        .profile = json_member_copy(record, "profile"),
        .scenario_lines = count_lines(json_member_text(record, "scenario_text")),
        .kind = outcome.kind,
        .code = exit_code_of(&outcome),
        .check = v->is_found ? v->check : CHECK_COUNT,
        .place = place,
        .copy = place.offset < 0 ? exit_if_null(strndup(text, place.size)) : nullptr,
        .hash = XXH3_64bits(text, place.size)};
    read_signature(out, record, outcome_name(&outcome));
    known_migration_read(record, out->signature);
    return true;
}

void listed_finding_free(struct listed_finding *p) {
    free(p->found_after), free(p->signature), free(p->build), free(p->profile), free(p->copy);
}

static char *read_warnings(struct json_object *warnings) {
    char lines[PASSED_WARNINGS_MAX * 2 * VIOLATION_TEXT_SIZE];
    struct text t = text_begin(lines, sizeof lines);
    for (size_t i = 0; i < json_length(warnings); i++) {
        struct json_object *w = json_element(warnings, i);
        const char *signature = json_member_text(w, "signature"),
                   *text = json_member_text(w, "text");
        uint64_t step;
        if (signature != nullptr && text != nullptr && json_number(json_member(w, "step"), &step))
            text_add(&t, "step %" PRIu64 ": %s %s: %s\n", step, outcome_kind_name(OUTCOME_SUSPECT),
                     signature, text);
    }
    return t.length > 0 ? exit_if_null(strdup(lines)) : nullptr;
}

void merged_finding_load(struct merged_finding *out, const struct listed_finding *p) {
    size_t end;
    *out = (struct merged_finding){.signature = p->signature};
    char *line = listed_finding_line(p);
    struct json_object *record = json_parse(line, p->place.size, &end);
    free(line);
    shard_migrate(record);
    const bool is_known = read_kind(record, &out->outcome);
    assert(is_known);
    out->shrunk = circumstances_read(json_member(record, "shrunk_circumstances"));
    out->outcome.result.circumstances =
        p->has_other_cause ? out->shrunk : circumstances_read(json_member(record, "circumstances"));
    out->known_line = json_member_copy(record, "known_line");
    out->text = json_member_copy(record, "text");
    out->warnings = read_warnings(json_member(record, "warnings"));
    out->again = json_member_copy(record, "again");
    out->scenario = json_member_copy(record, "scenario_text");
    out->report = find_file(json_member_copy(record, "report"), p->place.file);
    out->saved_run = find_file(json_member_copy(record, "artefact"), p->place.file);
    json_object_put(record);
}

void merged_finding_free(struct merged_finding *f) {
    free(f->text), free(f->again), free(f->scenario), free(f->known_line);
    free(f->report), free(f->saved_run), free(f->warnings);
}

static void append_finding(struct merge *m, struct listed_finding f) {
    m->findings = grow(m->findings, m->finding_count, sizeof f);
    m->findings[m->finding_count++] = f;
}

/* The record of a search's finding contains that of its seed. */
static bool add_finding(struct merge *m, struct json_object *record, const char *text,
                        struct record_place place) {
    struct listed_finding f, own;
    struct json_object *warning = json_member(record, "found_after");
    if (warning != nullptr) {
        const char *own_text =
            json_object_to_json_string_ext(warning, JSON_C_TO_STRING_NOSLASHESCAPE);
        if (json_member_text(warning, "signature") == nullptr ||
            !read_finding(&own, warning, own_text,
                          (struct record_place){place.file, -1, strlen(own_text)}))
            return false;
        own.scenario_lines = SIZE_MAX; /* So a record of its own replaces it. */
        append_finding(m, own);
    }
    if (!read_finding(&f, record, text, place)) return false;
    if (warning != nullptr) f.found_after = exit_if_null(strdup(own.signature));
    f.lists_warning = warning != nullptr && json_is_true(json_member(warning, "listed"));
    append_finding(m, f);
    return true;
}

static bool add_shard(struct merge *m, const char *file, struct json_object *record) {
    static const char *const required[] = {"build",  "options", "seed_first", "seed_end", "shards",
                                           "digest", "ended",   "seconds",    "sometimes"};
    struct merged_shard summary = {.file = file};
    for (size_t i = 0; i < sizeof required / sizeof required[0]; i++)
        if (json_member(record, required[i]) == nullptr) return false;
    if (!json_number(json_member(record, "shard"), &summary.shard) ||
        !json_number(json_member(record, "runs"), &summary.runs) ||
        !json_number(json_member(record, "failures"), &summary.failures))
        return false;
    json_number(json_member(record, "unfinished"), &summary.gaps);
    summary.notice_first = m->notice_first;
    summary.notice_end = m->notice_first = json_length(m->notices);
    summary.record = json_object_get(record);
    m->shards = grow(m->shards, m->shard_count, sizeof summary);
    m->shards[m->shard_count++] = summary;
    return true;
}

static void add_notice(struct merge *m, struct json_object *record) {
    if (json_is_true(json_member(record, "of_totals")) ||
        json_member_text(record, "kind") == nullptr || json_member_text(record, "text") == nullptr)
        return;
    if (json_object_array_add(m->notices, json_object_get(record)) != 0) exit_if_null(nullptr);
}

[[nodiscard]] static bool has_exact_numbers(struct merge *m, const char *type, const char *text,
                                            struct record_place place) {
    const char *number = json_find_clamped(text, place.size);
    if (number == nullptr) return true;
    verdict_add(&m->verdict, EXIT_USAGE, "input",
                "%s: the %s has the number %.*s, which does not fit in 64 bits", place.file, type,
                (int)strspn(number, "0123456789"), number);
    return false;
}

/* The record was parsed from the text. Objects of other types are ignored. */
static bool add_record(struct merge *m, struct json_object *record, const char *text,
                       struct record_place place) {
    const char *file = place.file;
    shard_migrate(record);
    const char *type = json_member_text(record, "type");
    const bool is_finding = type != nullptr && strcmp(type, "finding") == 0,
               is_summary = type != nullptr && strcmp(type, "summary") == 0;
    if ((is_finding || is_summary) && !has_exact_numbers(m, type, text, place)) return false;
    bool is_known = true;
    if (is_finding) is_known = add_finding(m, record, text, place);
    if (is_summary) is_known = add_shard(m, file, record);
    if (type != nullptr && (strcmp(type, "warning") == 0 || strcmp(type, "error") == 0))
        add_notice(m, record);
    if (!is_known)
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    "%s: the %s is from an incompatible version of raftsim", file, type);
    return is_known;
}

/* ---- files ---- */

/* A record may begin anywhere in a line: after a node's unterminated output, which may contain zero
 * bytes, or after the prefix of a log collector. The marker cannot occur within a JSON string. */
static bool read_line(struct merge *m, unsigned long number, const char *line,
                      struct record_place whole) {
    static const char marker[] = "{\"type\":\"";
    const size_t length = whole.size;
    bool is_corrupt = false;
    for (const char *at = line; at < line + length;) {
        if (at != line || *at != '{')
            at = memmem(at, (size_t)(line + length - at), marker, strlen(marker));
        if (at == nullptr) break;
        size_t size;
        struct json_object *record = json_parse(at, (size_t)(line + length - at), &size);
        const bool is_whole = record != nullptr;
        const struct record_place place = {
            whole.file, whole.offset < 0 ? -1 : whole.offset + (at - line), size};
        const bool is_known = !is_whole || add_record(m, record, at, place);
        json_object_put(record);
        if (!is_known) return false;
        if (!is_whole && strncmp(at, marker, strlen(marker)) == 0) is_corrupt = true;
        at += is_whole ? size : 1;
    }
    if (is_corrupt)
        m->input->warn("%s:%lu: ignoring a truncated or malformed line", whole.file, number);
    return true;
}

/* The file is no plain text, because nodes may print any bytes. So its encoding is blamed only if
 * it has no record at all. */
bool merge_read_file(struct merge *m, const char *file) {
    size_t before = m->shard_count, findings_before = m->finding_count, size = 0;
    char *line = nullptr, cause[200];
    struct text encoding = text_begin(cause, sizeof cause);
    bool is_good = true;
    m->notice_first = json_length(m->notices);
    FILE *in = fopen(file, "r");
    struct stat status;
    const bool is_regular =
        in != nullptr && fstat(fileno(in), &status) == 0 && S_ISREG(status.st_mode);
    for (unsigned long number = 1; in != nullptr && is_good; number++) {
        const off_t offset = is_regular ? ftello(in) : -1;
        ssize_t length = getline(&line, &size, in);
        if (length < 0) break;
        if (number == 1) text_file_is_utf8(line, (size_t)length, &encoding);
        is_good = read_line(m, number, line, (struct record_place){file, offset, (size_t)length});
    }
    if (is_good && (in == nullptr || !feof(in)))
        verdict_add(&m->verdict, EXIT_USAGE, "input", "%s: %s", file, strerror(errno));
    else if (is_good && m->shard_count == before && m->finding_count == findings_before &&
             encoding.length > 0)
        m->input->warn("%s: no summary: %s", file, cause);
    else if (is_good && m->shard_count == before)
        m->input->warn("%s: no summary: the shard has not finished, or ran with --quiet or without "
                       "--format json",
                       file);
    free(line);
    if (in != nullptr) fclose(in);
    return is_good;
}
