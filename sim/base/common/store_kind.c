/* store_kind.c - one row for each kind of file. */
#include "store_kind.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "hash.h"

#define SEAL_WORDS " by raftsim, which does not replace an edited file. Checksum "

struct kind_row {
    const char *refusal; /* For a file that is not of this kind. */
    /* A file of this kind begins with `head`, and contains `mark` if there is one. Without a head,
     * only the seal distinguishes it from a user's file. */
    const char *head, *mark;
    const char *seal, *seal_end; /* Before SEAL_WORDS, and after the checksum; nullptr: no seal. */
    bool can_stream;
};

#define PAGE(name, mark_)                                                                          \
    {"it is not " name " of raftsim", .head = "<!doctype html>\n", .mark = (mark_),                \
     .seal = "<!-- Written",          .seal_end = " -->",          .can_stream = true}

static const struct kind_row rows[STORE_KIND_COUNT] = {
    [STORE_NEW] = {.refusal = "it exists"},
    [STORE_UPDATE] = {.head = ""},
    /* saved_run_path() has also compared the run within this gzip file. */
    [STORE_SAVED_RUN] = {"it is not a saved run", .head = "\x1f\x8b"},
    [STORE_SCENARIO] = {"it is not a scenario that raftsim has saved", .seal = "# Saved",
                        .seal_end = "", .can_stream = true},
    [STORE_EXPORT] = {"it is not a scenario that raftsim has exported", .seal = "# Exported",
                      .seal_end = "", .can_stream = true},
    [STORE_JUNIT] = {"it is not a JUnit report of raftsim",
                     .head = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                             "<testsuites name=\"raftsim\" ",
                     .can_stream = true},
    [STORE_SUMMARY] = {"it is not the summary of a campaign", .head = "{\"has_failed\":"},
    [STORE_REPORT] = PAGE("an HTML report", "<script type=\"text/plain\" id=\"columns\">"),
    [STORE_PLAY] = PAGE("an interactive page", "<script type=\"text/plain\" id=\"engine\">"),
    [STORE_GALLERY] = PAGE("a gallery", "<ol>\n<li data-words=\""),
    [STORE_OVERVIEW] = PAGE("an overview", " - raftsim campaign</title>"),
    [STORE_MERMAID] = {"it is not a diagram that raftsim has written", .seal = "%% Written",
                       .seal_end = "", .can_stream = true},
    /* The first packet describes the track of the cluster. */
    [STORE_PERFETTO] = {"it is not a Perfetto trace of raftsim",
                        .head = "\x0a\x1d\xe2\x03\x18\x08\x01\x12\x07"
                                "cluster",
                        .can_stream = true},
    [STORE_RAFT_TRACE] = {"it is not a Raft trace of raftsim",
                          .head = "{\"level\":\"debug\",\"ts\":", .mark = "\"caller\":\"raftsim\"",
                          .can_stream = true},
    [STORE_SHIVIZ] = {"it is not a ShiViz log of raftsim",
                      .head = "(?<host>\\S+) (?<clock>\\{.*?\\}) step=(?<step>",
                      .can_stream = true},
};

bool store_kind_can_stream(enum store_kind kind) { return rows[kind].can_stream; }
bool store_kind_is_sealed(enum store_kind kind) { return rows[kind].seal != nullptr; }

void store_kind_seal(enum store_kind kind, const char *bytes, size_t size,
                     char seal[STORE_SEAL_SIZE]) {
    assert(store_kind_is_sealed(kind));
    const int length = snprintf(seal, STORE_SEAL_SIZE, "%s" SEAL_WORDS "%016" PRIx64 "%s\n",
                                rows[kind].seal, XXH3_64bits(bytes, size), rows[kind].seal_end);
    assert(length < STORE_SEAL_SIZE);
}

bool store_kind_is_seal(const char *comment) {
    return strncmp(comment + strcspn(comment, " "), SEAL_WORDS, strlen(SEAL_WORDS)) == 0;
}

static bool contains(const char *bytes, size_t size, const char *text) {
    return memmem(bytes, size, text, strlen(text)) != nullptr;
}

static bool has_any_seal(enum store_kind kind, const char *bytes, size_t size) {
    char words[STORE_SEAL_SIZE];
    snprintf(words, sizeof words, "%s" SEAL_WORDS, rows[kind].seal);
    return contains(bytes, size, words);
}

/* All seals of a kind have one length. */
static bool has_intact_seal(enum store_kind kind, const char *bytes, size_t size) {
    char seal[STORE_SEAL_SIZE];
    store_kind_seal(kind, "", 0, seal);
    const size_t length = strlen(seal);
    if (size < length) return false;
    store_kind_seal(kind, bytes, size - length, seal);
    return memcmp(bytes + size - length, seal, length) == 0;
}

const char *store_kind_refusal(enum store_kind kind, const char *bytes, size_t size) {
    const struct kind_row *row = &rows[kind];
    if (size == 0) return nullptr;
    const char *head = row->head != nullptr ? row->head : "";
    if (size < strlen(head) || memcmp(bytes, head, strlen(head)) != 0) return row->refusal;
    if (row->mark != nullptr && !contains(bytes, size, row->mark)) return row->refusal;
    if (row->seal != nullptr && has_any_seal(kind, bytes, size))
        return has_intact_seal(kind, bytes, size) ? nullptr : "it has been edited";
    return row->head != nullptr ? nullptr : row->refusal;
}
