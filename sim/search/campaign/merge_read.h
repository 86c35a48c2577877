/* merge_read.h - the state of a merge, and the reader of the records of shards. Use merge.h. */
#ifndef MERGE_READ_H
#define MERGE_READ_H

#include <sys/types.h>

#include "campaign.h"
#include "known.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/nodes.h"
#include "verdict.h"

struct json_object;

struct merge_input {
    char **files;
    size_t file_count;
    struct known_list *known; /* It also gets the entries that the shards have counted. */
    /* Applies the "options" of a summary to the campaign, without loading any library. It may
     * overwrite the text, and returns false if that is invalid. */
    bool (*read_options)(char *options, struct campaign *campaign);
    /* Receives each oddity of the input that does not affect the verdict. */
    __attribute__((format(printf, 1, 2))) void (*warn)(const char *format, ...);
};

struct record_place {
    const char *file; /* Borrowed. */
    off_t offset;     /* -1: the file is a pipe, or something else that can be read only once. */
    size_t size;
};

/* A campaign can have very many findings, and a merge shows only one for each signature. So it keeps
 * only the members by which it sorts and counts them, and reads a record again when it needs more.
 * The strings are owned. */
struct listed_finding {
    uint64_t seed;
    char *signature;
    char stem[64];         /* Identifies the signature in file names and HTML ids. */
    char *build, *profile; /* They may be nullptr. */
    size_t scenario_lines; /* SIZE_MAX: there is no scenario. */
    enum outcome_kind kind;
    enum exit_code code;
    enum check_id check; /* CHECK_COUNT: none has fired. */
    /* A search has found it, after the seed's own finding with this signature; nullptr: it is the seed's own. */
    char *found_after;
    bool
        lists_warning; /* Its shrunk run has that warning, so the shard has shown only this finding. */
    /* The merge sets these. */
    bool is_listed;            /* It is such a warning, and is only counted. */
    struct known_entry *known; /* The entry that its own run matches, or nullptr. */
    bool is_shrunk;       /* Set with `known`: the circumstances of its shrunk run are known. */
    bool has_other_cause; /* They do not match that entry, and replace those of its own run. */

    /* Private. */
    struct record_place place;
    char *copy; /* The record, if its file cannot be read again. */
    uint64_t hash;
};

/* A finding as its shard reported it. The strings are owned, and may be nullptr, except for `signature`. */
struct merged_finding {
    struct outcome outcome;      /* Only its seed, kind, check and circumstances are set. */
    struct circumstances shrunk; /* Those of its shrunk run; they may be unknown. */
    const char *signature;
    char *text, *again, *scenario, *known_line;
    char *warnings;           /* A line for each one that has preceded it. */
    char *report, *saved_run; /* Paths that are valid in our working directory. */
};

struct merged_shard {
    const char *file;
    struct json_object *record; /* The summary, which is owned. */
    uint64_t shard, runs, failures, gaps;
    size_t notice_first, notice_end; /* Its warnings and errors, in those of the merge. */
};

struct merge {
    const struct merge_input *input; /* Borrowed. */
    struct listed_finding *findings;
    size_t finding_count;
    struct merged_shard *shards;
    size_t shard_count;
    struct json_object *notices; /* Owned: the records of those that no totals imply. */
    size_t notice_first;         /* The first one that the next summary would own. */
    struct node_impl node;       /* Only the name and `facts`: its library is not needed. */
    struct node_facts facts;     /* With the level and the capabilities that the shards name. */
    struct rules_off rules_off;  /* As the shards list them. */
    char *node_name, *build;
    struct campaign campaign;
    struct campaign_result result;
    double seconds; /* The sum over all shards. */
    struct verdict verdict;
};

/* Appends the records of the file to the findings and shards. Returns false if a record is from an
 * unknown version or has a number beyond 64 bits, which the verdict then reports. */
[[nodiscard]] bool merge_read_file(struct merge *m, const char *file);

/* Returns the whole JSON record, which the caller frees. Exits if its file has changed. */
char *listed_finding_line(const struct listed_finding *p);
void listed_finding_free(struct listed_finding *p);

/* The result borrows from the listed finding. It may exit like that function. */
void merged_finding_load(struct merged_finding *out, const struct listed_finding *p);
void merged_finding_free(struct merged_finding *f);

#endif
