/* pattern.c - validates patterns, and matches signatures against them. */
#include "pattern.h"

#include <stdio.h>
#include <string.h>

#include "base/common/ignored.h"
#include "base/common/text.h"
#include "compat/driver_verdict.h"
#include "finding.h"

/* Only the last `*` is ever retried, so the time is at most the product of the lengths. */
static bool glob(const char *pattern, size_t length, const char *text) {
    size_t at = 0, after_star = 0;
    const char *retry = NULL;
    while (*text != 0) {
        if (at < length && pattern[at] == '*') {
            after_star = ++at;
            retry = text;
        } else if (at < length && pattern[at] == *text) {
            at++;
            text++;
        } else if (retry != NULL) {
            at = after_star;
            text = ++retry;
        } else {
            return false;
        }
    }
    while (at < length && pattern[at] == '*') at++;
    return at == length;
}

/* True if the pattern may match a signature of this message. Some messages have a third part, which
 * is any text. For those, only the text before a `*` in the second part must agree with the
 * message's id, because the rest of the pattern may match the third part. */
static bool may_match(const char *pattern, const struct violation_message *message) {
    size_t length = strcspn(pattern, "/" VARIANT_SEPARATOR), star = strcspn(pattern, "*");
    if (glob(pattern, length, message->id)) return true;
    bool has_third_part = message->check == CHECK_PROGRESS || strstr(message->template, "{kind}");
    return has_third_part && star < length && strncmp(pattern, message->id, star) == 0;
}

/* True if the pattern of a crash spells out its signal, and its site, if it has one, is more than
 * wildcards. A wider pattern would also accept a failed assertion of raftsim itself. */
static bool is_one_crash(const char *rest) {
    const char *site = rest + strcspn(rest, "/*");
    return *site == 0 || (*site == '/' && site[strspn(site, "/*")] != 0);
}

/* True if the pattern may match a variant of the message. A variant that begins with
 * VARIANT_BLOCKED ends with the name of a call, which is any text. */
static bool has_variant(unsigned message, const char *pattern) {
    size_t fixed = strcspn(pattern, "*"), prefix = strlen(VARIANT_BLOCKED);
    bool may_be_call = fixed > prefix || pattern[fixed] == '*';
    if (message_has(message, MAY_BE_BLOCKED) && may_be_call &&
        strncmp(pattern, VARIANT_BLOCKED, fixed < prefix ? fixed : prefix) == 0)
        return true;
    for (enum variant_id v = VARIANT_NONE; v < VARIANT_COUNT; v++)
        if (variant_is_of(v, message) && glob(pattern, strlen(pattern), variant_table[v].name))
            return true;
    return false;
}

/* `rest` follows the name of the check and its slash. */
static const char *message_problem(enum check_id check, const char *rest) {
    const char *variant = strstr(rest, VARIANT_SEPARATOR);
    const char *problem = "the check has no such message; see 'raftsim list signatures'";
    for (unsigned i = 0; i < MESSAGE_COUNT; i++) {
        if (message_table[i].check != check || !may_match(rest, &message_table[i])) continue;
        if (variant == NULL || has_variant(i, variant + 1)) return NULL;
        problem = "the message has no such variant; see 'raftsim list variants'";
    }
    return problem;
}

/* The first part must be spelled out. Then no pattern accepts everything, and none matches
 * nondeterminism. */
const char *pattern_problem(const char *pattern) {
    char name[64];
    enum check_id check;
    size_t length = strcspn(pattern, "/");
    const char *rest = pattern[length] == '/' ? pattern + length + 1 : NULL;
    snprintf(name, sizeof name, "%.*s", (int)length, pattern);
    if (strcmp(name, finding_kind_name(FINDING_NONDETERMINISTIC)) == 0)
        return "nondeterminism cannot be accepted";
    if (strcmp(name, finding_kind_name(FINDING_HUNG)) == 0 ||
        strcmp(name, finding_kind_name(FINDING_UNDECIDED)) == 0)
        return rest == NULL ? NULL : "this signature has only one part";
    bool is_crash = strcmp(name, finding_kind_name(FINDING_ABORTED)) == 0;
    if (!is_crash && !check_find(name, &check))
        return "a pattern starts with the name of a check, aborted, hung or undecided";
    if (rest == NULL) return "the pattern is incomplete; NAME/* matches every finding of NAME";
    if (is_crash)
        return is_one_crash(rest) ? NULL : "a crash needs its signal, and a part of its site";
    return message_problem(check, rest);
}

/* REQUIRES: the pattern is valid. */
static bool matches_message(const char *pattern, unsigned message) {
    const size_t length = strcspn(pattern, "/");
    const char *variant = strstr(pattern, VARIANT_SEPARATOR);
    return glob(pattern, length, check_table[message_table[message].check].name) &&
           may_match(pattern + length + 1, &message_table[message]) &&
           (variant == NULL || has_variant(message, variant + 1));
}

bool pattern_is_ignorable(const char *pattern) {
    bool has_match = false;
    for (unsigned i = 0; i < MESSAGE_COUNT; i++) {
        if (!matches_message(pattern, i)) continue;
        if (!ignored_allows(i)) return false;
        has_match = true;
    }
    return has_match;
}

bool pattern_is_about_safety(const char *pattern) {
    for (unsigned i = 0; i < MESSAGE_COUNT; i++)
        if (matches_message(pattern, i) && message_table[i].class != CLASS_AVAILABILITY)
            return true;
    return glob(pattern, strcspn(pattern, "/"), finding_kind_name(FINDING_ABORTED));
}

/* A pattern keeps matching the signatures that were split from its own. In earlier releases, a
 * stall that waits for replies had one of the kinds below, and "deadlock-behind-a-lock" was
 * "too-many-threads". */
static bool matches_former(const char *pattern, const char *signature) {
    static const char *const kinds[] = {"replication", "clients"};
    static const char pile_up[] = "panic/panicked/deadlock-behind-a-lock";
    if (strncmp(signature, pile_up, strlen(pile_up)) == 0)
        return glob(pattern, strlen(pattern), "panic/panicked/too-many-threads");
    const char *kind = strrchr(signature, '/');
    if (strncmp(signature, "progress/", strlen("progress/")) != 0 || strcmp(kind, "/replies") != 0)
        return false;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        char former[FINDING_SIGNATURE_MAX];
        struct text t = text_begin(former, sizeof former);
        text_add(&t, "%.*s/%s", (int)(kind - signature), signature, kinds[i]);
        if (glob(pattern, strlen(pattern), former)) return true;
    }
    return false;
}

/* Any node can have two leaders, so only a pattern for servers matches those. */
static bool matches_former_panic(const char *pattern, const char *signature) {
    char former[FINDING_SIGNATURE_MAX];
    struct text t = text_begin(former, sizeof former);
    if (driver_verdict_add_former(&t, signature)) return glob(pattern, strlen(pattern), former);
    return strstr(pattern, "/server:") != NULL &&
           strcmp(signature, message_signature(MESSAGE_TWO_LEADERS).text) == 0 &&
           glob(pattern, strlen(pattern), "panic/panicked/server:-two-leaders-in-one-term");
}

/* The signature of a server's exit had no function until 0.9.0, and no earlier error until 0.10.0. */
static bool matches_fewer_parts(const char *pattern, const char *signature) {
    static const char panic[] = "panic/panicked/";
    char former[FINDING_SIGNATURE_MAX];
    if (strncmp(signature, panic, strlen(panic)) != 0) return false;
    for (const char *end = signature + strlen(panic); (end = strchr(end, '/')) != NULL; end++) {
        snprintf(former, sizeof former, "%.*s", (int)(end - signature), signature);
        if (glob(pattern, strlen(pattern), former)) return true;
    }
    return false;
}

/* A pattern for a variant also matches the variants that were split from it. */
static bool matches_variant(const char *pattern, const char *base, const char *signature) {
    if (glob(pattern, strlen(pattern), signature)) return true;
    struct ignored named = {0}; /* Each variant that was split off can be ignored. */
    if (ignored_parse(&named, signature) != NULL) return false;
    for (enum variant_id whole = VARIANT_NONE + 1; whole < VARIANT_COUNT; whole++) {
        if (!variant_includes(whole, named.items[0].variant)) continue;
        char former[FINDING_SIGNATURE_MAX];
        struct text t = text_begin(former, sizeof former);
        text_add(&t, "%s" VARIANT_SEPARATOR "%s", base, variant_table[whole].name);
        if (glob(pattern, strlen(pattern), former)) return true;
    }
    return false;
}

bool pattern_matches(const char *pattern, const char *signature) {
    char base[FINDING_SIGNATURE_MAX];
    snprintf(base, sizeof base, "%.*s", (int)signature_base_length(signature), signature);
    if (pattern[signature_base_length(pattern)] != 0)
        return matches_variant(pattern, base, signature);
    return glob(pattern, strlen(pattern), base) || matches_former(pattern, base) ||
           matches_former_panic(pattern, base) || matches_fewer_parts(pattern, base);
}
