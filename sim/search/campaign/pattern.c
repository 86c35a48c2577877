/* pattern.c - validates patterns, and matches signatures against them. */
#include "pattern.h"

#include <stdio.h>
#include <string.h>

#include "base/common/ignored.h"
#include "base/common/text.h"
#include "outcome.h"

/* Only the last `*` is ever retried, so the time is at most the product of the lengths. */
static bool glob(const char *pattern, size_t length, const char *text) {
    size_t at = 0, after_star = 0;
    const char *retry = nullptr;
    while (*text != 0) {
        if (at < length && pattern[at] == '*') {
            after_star = ++at;
            retry = text;
        } else if (at < length && pattern[at] == *text) {
            at++;
            text++;
        } else if (retry != nullptr) {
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
        if (variant == nullptr || has_variant(i, variant + 1)) return nullptr;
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
    const char *rest = pattern[length] == '/' ? pattern + length + 1 : nullptr;
    snprintf(name, sizeof name, "%.*s", (int)length, pattern);
    if (strcmp(name, outcome_kind_name(OUTCOME_NONDETERMINISTIC)) == 0)
        return "nondeterminism cannot be accepted";
    if (strcmp(name, outcome_kind_name(OUTCOME_HUNG)) == 0 ||
        strcmp(name, outcome_kind_name(OUTCOME_UNDECIDED)) == 0)
        return rest == nullptr ? nullptr : "this signature has only one part";
    bool is_crash = strcmp(name, outcome_kind_name(OUTCOME_ABORTED)) == 0;
    if (!is_crash && !check_find(name, &check))
        return "a pattern starts with the name of a check, aborted, hung or undecided";
    if (rest == nullptr) return "the pattern is incomplete; NAME/* matches every finding of NAME";
    if (is_crash)
        return is_one_crash(rest) ? nullptr : "a crash needs its signal, and a part of its site";
    return message_problem(check, rest);
}

check_set pattern_check(const char *pattern) {
    char name[64];
    enum check_id check;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(pattern, "/"), pattern);
    return check_find(name, &check) ? check_bit(check) : 0;
}

/* REQUIRES: the pattern is valid. */
static bool matches_message(const char *pattern, unsigned message) {
    const size_t length = strcspn(pattern, "/");
    const char *variant = strstr(pattern, VARIANT_SEPARATOR);
    return glob(pattern, length, check_table[message_table[message].check].name) &&
           may_match(pattern + length + 1, &message_table[message]) &&
           (variant == nullptr || has_variant(message, variant + 1));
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
    return glob(pattern, strcspn(pattern, "/"), outcome_kind_name(OUTCOME_ABORTED));
}

enum outcome_kind pattern_kind(const char *pattern) {
    const check_set check = pattern_check(pattern);
    if (check == check_bit(CHECK_PROGRESS)) return OUTCOME_STALLED;
    if (strcmp(pattern, outcome_kind_name(OUTCOME_UNDECIDED)) == 0) return OUTCOME_UNDECIDED;
    if (check == 0 || strchr(pattern, '/') == nullptr) return OUTCOME_VIOLATED;
    for (unsigned i = 0; i < MESSAGE_COUNT; i++)
        if (matches_message(pattern, i) && !message_is_suspect(i)) return OUTCOME_VIOLATED;
    return OUTCOME_SUSPECT;
}

/* The kind of a panic may have further parts, such as the function in which a server has exited. */
static bool matches_fewer_parts(const char *pattern, const char *signature) {
    static const char panic[] = "panic/panicked/";
    char shorter[OUTCOME_SIGNATURE_MAX];
    if (strncmp(signature, panic, strlen(panic)) != 0) return false;
    for (const char *end = signature + strlen(panic); (end = strchr(end, '/')) != nullptr; end++) {
        snprintf(shorter, sizeof shorter, "%.*s", (int)(end - signature), signature);
        if (glob(pattern, strlen(pattern), shorter)) return true;
    }
    return false;
}

bool pattern_matches(const char *pattern, const char *signature) {
    char base[OUTCOME_SIGNATURE_MAX];
    if (pattern[signature_base_length(pattern)] != 0)
        return glob(pattern, strlen(pattern), signature);
    snprintf(base, sizeof base, "%.*s", (int)signature_base_length(signature), signature);
    return glob(pattern, strlen(pattern), base) || matches_fewer_parts(pattern, base);
}
