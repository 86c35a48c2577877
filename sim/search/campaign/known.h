/* known.h - known findings: bugs that a user accepts, so that a campaign fails only for new ones. A
 * file has one entry per line, in which everything after the reason is optional, and the three clauses
 * may stand in any field:
 *
 *     PATTERN | REASON | SCENARIO | when CONDITIONS | rate RUNS/SEEDS | harmless
 *
 * An entry accepts a finding whose signature matches its pattern (pattern.h) and whose run meets
 * its conditions (known_condition.h). Its rate limits how many it may accept (known_rate.h). The
 * scenario is replayed to detect that the bug was fixed, because the entry could then hide a new
 * bug. */
#ifndef KNOWN_H
#define KNOWN_H

#include "known_condition.h"
#include "outcome.h"
#include "search/campaign/migration/known_migration.h"

constexpr int KNOWN_ENTRIES_MAX = 1000;
constexpr int KNOWN_LINE_MAX = 4096;
constexpr int KNOWN_SEEDS_MAX = 8;
constexpr int KNOWN_FILE_MAX = 64 << 20;

#define KNOWN_WITH_ADVERSARY " with-adversary"

/* A campaign with those options had `runs` accepted findings in that many seeds. */
struct known_rate {
    uint64_t runs, seeds; /* 0 seeds: there is no rate. */
    char *options;        /* Owned; empty for the default campaign. */
    bool
        has_adversary; /* The seeds include those that the default profile gives to the adversary. */
};

/* The strings are owned. */
struct known_entry {
    char *name; /* Unique: the pattern, and any conditions after " when ". */
    char *pattern, *reason;
    struct known_migration migration;
    char *scenario; /* Relative to the working directory. nullptr: there is none. */
    struct conditions conditions;
    struct known_rate rate;
    bool is_harmless; /* Its findings do not end their runs (ignored.h). */
    /* It has no conditions, but its reason begins with "when", so that may be a list of conditions
     * with a typing error. */
    bool has_doubtful_reason;
    /* The index of the field with its rate, where the pattern is field 0; 0: there is none. */
    unsigned rate_field;
    unsigned line;      /* In the file; 0: the entry comes from the result of a shard. */
    uint64_t count;     /* The runs in which it has accepted a finding. */
    uint64_t unrated;   /* Those of them that a rate without `has_adversary` leaves out. */
    bool is_reproduced; /* It has accepted the finding of a scenario in its file. */
    bool is_excessive;  /* It has failed the test of its rate. */
    uint32_t seed_count;
    uint64_t seeds[KNOWN_SEEDS_MAX]; /* The lowest of their seeds, in order. */
};

/* An empty list is all zeros. */
struct known_list {
    const char *path; /* Borrowed; nullptr: no file was loaded. */
    struct known_entry *entries;
    size_t count;
    /* The options of the present campaign that affect its runs, and so the rates. Owned; nullptr: they
     * are unknown. */
    char *options;
};

/* Returns false, with "PATH:LINE: cause" in `error`, if the file is unreadable or malformed. The
 * caller frees the list in either case. */
[[nodiscard]] bool known_load(struct known_list *list, const char *path, struct text *error);
void known_free(struct known_list *list);

/* Returns the entry with that name, which is added if it is new; nullptr: the list is full. */
struct known_entry *known_add(struct known_list *list, const char *name, const char *reason);

/* True if a pattern of the entry matches, whatever its conditions. */
bool known_matches(const struct known_entry *entry, const char *signature);
bool known_accepts(const struct known_entry *entry, const char *signature,
                   const struct circumstances *run);
/* Return the first entry of the file that accepts the finding, or nullptr. The list may be nullptr. */
struct known_entry *known_find_signature(const struct known_list *list, const char *signature,
                                         const struct circumstances *run);
struct known_entry *known_find(const struct known_list *list, const struct outcome *outcome);
/* Returns the entry that accepts the finding if it lets the run continue, or else nullptr. */
struct known_entry *known_find_harmless(const struct known_list *list,
                                        const struct outcome *outcome);
bool known_has_harmless(const struct known_list *list);

/* For a run that has continued past early warnings: whether this one would have ended it as a known finding. */
bool known_ends_run(const struct known_list *list, const struct passed_warning *w);
/* Removes those that it would have ignored. */
void known_drop_harmless(const struct known_list *list, struct passed_warnings *warnings);

/* True if the pattern of an entry matches, whatever its conditions. */
bool known_has_signature(const struct known_list *list, const char *signature);
/* Adds a line for each entry whose pattern matches, with the condition that the run does not meet. */
void known_explain(const struct known_list *list, const char *signature,
                   const struct circumstances *run, struct text *out);

/* True if the runs that the entry has accepted must meet its conditions even when they are shrunk. */
bool known_needs_shrinking(const struct known_entry *entry);
/* True if a run that the entry has accepted has another cause, as its shrunk form shows. That may be unknown. */
bool known_has_other_cause(const struct known_list *list, const struct known_entry *entry,
                           const char *signature, const struct circumstances *original,
                           const struct circumstances *shrunk);
/* Returns the checks that accepted findings may have violated. The list may be nullptr. */
check_set known_violated_checks(const struct known_list *list);

/* Counts the run of that seed for the entry. Call it at most once for each run. */
void known_count(struct known_entry *entry, uint64_t seed, bool is_rated);
/* Remembers the seed of a run that is already counted. */
void known_keep_seed(struct known_entry *entry, uint64_t seed);

/* Adds a line that accepts the finding once its reason is filled in. The runs are the original one and its shrunk
 * forms, without which it has no conditions. Returns false, and adds nothing, if such a finding cannot be accepted. */
bool known_suggest(const char *signature, const struct circumstances *const runs[], size_t count,
                   struct text *out);

#endif
