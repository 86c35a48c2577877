/* known_migration.c - the signatures that were renamed or split. An entry whose pattern matches a former
 * signature gets the present one as a further pattern. */
#include "known_migration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/ignored.h"
#include "base/os/exit_code.h"
#include "former_functions.h"
#include "search/campaign/outcome.h"
#include "search/campaign/pattern.h"

struct expansion {
    const char *pattern;
    struct known_migration out;
};

static void add_if_matched(struct expansion *e, const char *former, const char *present) {
    struct known_migration *m = &e->out;
    if (!pattern_matches(e->pattern, former)) return;
    m->patterns = (char **)exit_if_null(
        realloc((void *)m->patterns, (m->pattern_count + 1) * sizeof m->patterns[0]));
    m->patterns[m->pattern_count++] = exit_if_null(strdup(present));
}

/* 0.7.0 reported the verdicts of a Go server's driver as panics. */
static void add_verdicts(struct expansion *e) {
    static const struct {
        const char *former;
        enum message_id present;
    } verdicts[] = {
        {"panic/panicked/server:-the-stored-values-have-changed", MESSAGE_VALUE_CHANGED},
        {"panic/panicked/server:-two-values-have-one-position", MESSAGE_POSITION_SHARED},
        {"panic/panicked/server:-a-value-is-corrupt", MESSAGE_VALUE_CORRUPT},
        {"panic/panicked/server:-a-linearizable-read-lacks-a-value", MESSAGE_READ_LACKS_VALUE},
        {"panic/panicked/server:-an-assertion-of-the-client-fails", MESSAGE_KV_ASSERTION}};
    for (size_t i = 0; i < sizeof verdicts / sizeof verdicts[0]; i++)
        add_if_matched(e, verdicts[i].former, message_signature(verdicts[i].present).text);
    /* Any node can have two leaders, so only a pattern for servers accepts those. */
    if (strstr(e->pattern, "/server:") != nullptr)
        add_if_matched(e, "panic/panicked/server:-two-leaders-in-one-term",
                       message_signature(MESSAGE_TWO_LEADERS).text);
}

/* A stall that waits for replies had one of two other kinds. */
static void add_replies(struct expansion *e, enum message_id message) {
    static const char *const kinds[] = {"replication", "clients"};
    char former[OUTCOME_SIGNATURE_MAX], present[OUTCOME_SIGNATURE_MAX];
    snprintf(present, sizeof present, "%s/replies", message_signature(message).text);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        snprintf(former, sizeof former, "%s/%s", message_signature(message).text, kinds[i]);
        add_if_matched(e, former, present);
    }
}

static void write_signature(enum message_id message, enum variant_id variant,
                            char out[IGNORED_SIGNATURE_SIZE]) {
    struct text t = text_begin(out, IGNORED_SIGNATURE_SIZE);
    ignored_add_signature(&t, (struct ignored_signature){(uint16_t)message, (uint16_t)variant});
}

/* A special case of a variant was reported as that variant, until it got a name. */
static void add_special_cases(struct expansion *e, enum message_id message) {
    char former[IGNORED_SIGNATURE_SIZE], present[IGNORED_SIGNATURE_SIZE];
    for (enum variant_id part = VARIANT_NONE + 1; part < VARIANT_COUNT; part++) {
        if (!variant_is_of(part, message)) continue;
        for (enum variant_id whole = VARIANT_NONE + 1; whole < VARIANT_COUNT; whole++) {
            if (whole == part || !variant_includes(whole, part)) continue;
            write_signature(message, whole, former);
            write_signature(message, part, present);
            add_if_matched(e, former, present);
        }
    }
}

/* Up to 0.8.0, the first three were reported instead of a graver violation of the same step. Up to 0.7.0, the
 * last one was reported before the leader's deadline, which another bug may now precede. */
static bool may_meet_other_bug(const char *pattern) {
    static const char *const messages[] = {"/commit-decreased", "/match-decreased", "/next-too-low",
                                           "/leader-not-voter"};
    for (size_t i = 0; i < sizeof messages / sizeof messages[0]; i++)
        if (strstr(pattern, messages[i]) != nullptr) return true;
    return false;
}

struct known_migration known_migrate(const char *pattern) {
    struct expansion e = {pattern, {.may_meet_other_bug = may_meet_other_bug(pattern)}};
    add_if_matched(&e, "panic/panicked/too-many-threads", "panic/panicked/deadlock-behind-a-lock*");
    add_verdicts(&e);
    /* Up to 0.11.0, the second command of a batch counted as one out of order. */
    add_if_matched(&e, message_signature(MESSAGE_APPLY_ORDER).text,
                   message_signature(MESSAGE_HOST_SHARED_INDEX).text);
    for (enum message_id message = 0; message < MESSAGE_COUNT; message++) {
        if (message_table[message].check == CHECK_PROGRESS) add_replies(&e, message);
        add_special_cases(&e, message);
    }
    return e.out;
}

bool known_migration_matches(const struct known_migration *m, const char *pattern,
                             const char *signature) {
    for (size_t i = 0; i < m->pattern_count; i++)
        if (pattern_matches(m->patterns[i], signature)) return true;
    struct json_object *former = former_functions_of(signature);
    for (size_t i = 0; i < json_length(former); i++)
        if (json_text(json_element(former, i)) != nullptr &&
            pattern_matches(pattern, json_text(json_element(former, i))))
            return true;
    return false;
}

void known_migration_put(struct json_writer *w, const char *signature) {
    struct json_object *former = former_functions_of(signature);
    if (json_length(former) == 0) return;
    json_begin_array(w, "former_signatures");
    for (size_t i = 0; i < json_length(former); i++)
        json_put_string(w, nullptr, json_text(json_element(former, i)));
    json_close(w);
}

void known_migration_read(struct json_object *record, const char *signature) {
    struct json_object *former = json_member(record, "former_signatures");
    if (former != nullptr) former_functions_set(signature, json_object_get(former));
}

void known_migration_free(struct known_migration *m) {
    for (size_t i = 0; i < m->pattern_count; i++) free(m->patterns[i]);
    free((void *)m->patterns);
}
