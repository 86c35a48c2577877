/* shard_migration.c - what each type of record has gained since the first release. */
#include "shard_migration.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/case_counts.h"
#include "base/common/encoding/json_reader.h"
#include "base/common/migration/name_migration.h"
#include "base/common/violation.h"
#include "base/os/exit_code.h"
#include "run/plan/profile.h"

/* The object takes the value. Anything else than an object is left for the reader to refuse. */
static void put(struct json_object *object, const char *name, struct json_object *value) {
    if (!json_object_is_type(object, json_type_object)) json_object_put(value);
    else if (json_object_object_add(object, name, exit_if_null(value)) != 0) exit_if_null(nullptr);
}

/* The names end with nullptr. */
static void put_zeros(struct json_object *object, const char *const *names) {
    for (; *names != nullptr; names++)
        if (json_member(object, *names) == nullptr) put(object, *names, json_object_new_uint64(0));
}

static bool has_text(struct json_object *object, const char *name, const char *text) {
    const char *own = json_member_text(object, name);
    return own != nullptr && strcmp(own, text) == 0;
}

/* ---- findings and errors ---- */

/* Up to 0.9.0, the adversary had five seeds in 13 of the default profile, except those with a warm-up or a large
 * snapshot. A merge asks only whether a kind is the adversary's. */
static enum profile former_kind(uint64_t seed) {
    const uint32_t turns = 1 << 2 | 1 << 4 | 1 << 7 | 1 << 9 | 1 << 12;
    const bool is_adversary =
        (turns >> seed % 13 & 1) && seed % 199 != 150 && seed % 199 != 50 && seed % 1999 != 900;
    return is_adversary ? PROFILE_MOVES : PROFILE_SWARM;
}

/* The first releases had no signatures, so the name of the check stands in. */
static void migrate_finding(struct json_object *record) {
    const char *check = json_member_text(record, "check");
    uint64_t seed;
    if (json_member_text(record, "signature") == nullptr && check != nullptr)
        put(record, "signature", json_object_new_string(check));
    if (json_member(record, "profile") == nullptr &&
        json_number(json_member(record, "seed"), &seed))
        put(record, "profile", json_object_new_string(profile_table[former_kind(seed)].name));
}

/* A stale entry had no kind of its own, and differed only by its exit code. */
static void migrate_error(struct json_object *record) {
    uint64_t code;
    if (has_text(record, "kind", "known-scenario") &&
        json_number(json_member(record, "exit"), &code) && code == EXIT_USAGE)
        put(record, "kind", json_object_new_string("stale-entry"));
}

/* Up to 0.11.0, only the kind showed whether a notice follows from the totals. */
static void migrate_notice(struct json_object *record) {
    static const char *const kinds[] = {
        "capability",   "client",      "shutdown",          "decoder",       "undecided",    "rate",
        "inconclusive", "new-finding", "undecided-finding", "more-frequent", "slow-recovery"};
    const char *text = json_member_text(record, "text");
    if (json_member(record, "of_totals") != nullptr || text == nullptr) return;
    bool is_of_totals = has_text(record, "kind", "known") && !strstr(text, "no list of conditions");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        is_of_totals |= has_text(record, "kind", kinds[i]);
    put(record, "of_totals", json_object_new_boolean(is_of_totals));
}

/* ---- summaries ---- */

static void migrate_options(struct json_object *object, const char *name) {
    const char *options = json_member_text(object, name);
    if (options == nullptr) return;
    const size_t size = 2 * strlen(options) + 1; /* No "--set NAME" has doubled its length. */
    char *present = exit_if_null(malloc(size));
    struct text t = text_begin(present, size);
    name_migrate_options(options, &t);
    put(object, name, json_object_new_string(present));
    free(present);
}

/* Before "exempted_cases" existed, each use counted against the first message of its exemption. */
static void migrate_exemptions(struct json_object *record) {
    if (json_member(record, "exempted_cases") != nullptr) return;
    struct json_object *exempted = exit_if_null(json_object_new_object());
    for (const struct exemption *e = exemption_table; e < exemption_table + EXEMPTION_COUNT; e++) {
        struct json_object *uses = json_member(json_member(record, "exemptions"), e->name);
        if (uses == nullptr) continue;
        struct json_object *of_rules = exit_if_null(json_object_new_object());
        put(of_rules, message_signature(e->messages[0]).text, json_object_get(uses));
        put(exempted, e->name, of_rules);
    }
    put(record, "exempted_cases", exempted);
}

/* Releases up to 0.10.0 counted only the cases of rules with exemptions, by their signatures. */
static void migrate_cases(struct json_object *record) {
    if (json_member(record, "cases") != nullptr) return;
    struct json_object *cases = exit_if_null(json_object_new_object());
    struct json_object *of_rules = json_member(record, "rule_cases");
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const char *name = case_table[message_table[m].judges].name;
        uint64_t count;
        if (json_number(json_member(of_rules, message_signature(m).text), &count) && count > 0 &&
            json_member(cases, name) == nullptr)
            put(cases, name, json_object_new_uint64(count));
    }
    put(record, "cases", cases);
}

/* Up to 0.11.0, the cases of all runs were counted together, so they are evidence only if all have passed. */
static void migrate_passed_cases(struct json_object *record) {
    struct json_object *const others[] = {
        json_member(record, "failures"), json_member(record, "known"),
        json_member(record, "undecided"), json_member(json_member(record, "base"), "affected")};
    uint64_t runs;
    if (json_member(record, "passed_cases") != nullptr) return;
    put(record, SHARD_LACKS_COUNTS, json_object_new_boolean(true));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (json_number(others[i], &runs) && runs > 0) return;
    put(record, "passed_cases", json_object_get(json_member(record, "cases")));
}

/* Up to 0.11.0, the last note that no totals imply was the one about --no-shrink. */
static void migrate_notes(struct json_object *record) {
    struct json_object *notes = json_member(record, "notes");
    for (size_t i = 0; i < json_length(notes) && json_member(record, "own_notes") == nullptr; i++) {
        const char *text = json_text(json_element(notes, i));
        if (text != nullptr && strstr(text, "with --no-shrink, a new bug") != nullptr)
            put(record, "own_notes", json_object_new_uint64(i + 1));
    }
}

/* `base` is the comparison of a campaign with --base. */
static void migrate_comparison(struct json_object *base) {
    static const char *const of_base[] = {"both_passed", "same_end", nullptr};
    static const char *const of_row[] = {"hidden",   "hidden_in_node", "base_fails_varied",
                                         "searches", "search_hits",    nullptr};
    static const char *const of_defaults[] = {"hidden", "hidden_in_node", nullptr};
    static const char *const figures[] = {"disk_bytes_max", "elections_per_100_runs",
                                          "unanswered_per_100_runs", "unserved_per_100_runs",
                                          nullptr};
    put_zeros(base, of_base);
    struct json_object *rows = json_member(base, "signatures");
    for (size_t i = 0; i < json_length(rows); i++) {
        put_zeros(json_element(rows, i), of_row);
        put_zeros(json_member(json_element(rows, i), "default_options"), of_defaults);
    }
    for (struct lh_entry *at = json_members(json_member(base, "benchmarks")); at != nullptr;
         at = at->next) {
        put_zeros(json_member(lh_entry_v(at), "node"), figures);
        put_zeros(json_member(lh_entry_v(at), "base"), figures);
    }
}

static void migrate_summary(struct json_object *record) {
    migrate_options(record, "options");
    migrate_options(record, "rate_options");
    for (struct lh_entry *at = json_members(json_member(record, "known_entries")); at != nullptr;
         at = at->next)
        migrate_options(json_member(lh_entry_v(at), "rate"), "options");
    migrate_exemptions(record);
    migrate_cases(record);
    migrate_passed_cases(record);
    migrate_notes(record);
    migrate_comparison(json_member(record, "base"));
}

void shard_migrate(struct json_object *record) {
    if (has_text(record, "type", "finding")) migrate_finding(record);
    if (has_text(record, "type", "error")) migrate_error(record);
    if (has_text(record, "type", "error") || has_text(record, "type", "warning"))
        migrate_notice(record);
    if (has_text(record, "type", "summary")) migrate_summary(record);
}
