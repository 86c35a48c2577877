/* known.c - parses a file of known findings, and matches signatures against it. */
#include "known.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "exit_code.h"

static const char placeholder[] = "REASON";

/* ---- patterns ---- */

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

/* A wider pattern would also accept raftsim's own assertions. */
static bool is_one_crash(const char *rest) {
    const char *site = rest + strcspn(rest, "/*");
    return *site == 0 || (*site == '/' && site[strspn(site, "/*")] != 0);
}

/* The first part must be spelled out. Then no pattern accepts everything, and none matches
 * nondeterminism. Returns NULL for a valid pattern. */
static const char *pattern_problem(const char *pattern) {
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
    for (size_t i = 0; i < MESSAGE_COUNT; i++)
        if (message_table[i].check == check && glob(rest, strcspn(rest, "/"), message_table[i].id))
            return NULL;
    return "the check has no such message; see 'raftsim list signatures'";
}

/* Stalls that wait for replies were split from these kinds, whose patterns still match them. */
static bool matches_former(const char *pattern, const char *signature) {
    static const char *const kinds[] = {"replication", "clients"};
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

bool known_matches(const struct known_entry *entry, const char *signature) {
    return glob(entry->pattern, strlen(entry->pattern), signature) ||
           matches_former(entry->pattern, signature);
}

struct known_entry *known_find_signature(const struct known_list *list, const char *signature) {
    for (size_t i = 0; list != NULL && i < list->count; i++)
        if (list->entries[i].line != 0 && known_matches(&list->entries[i], signature))
            return &list->entries[i];
    return NULL;
}

struct known_entry *known_find(const struct known_list *list, const struct finding *finding) {
    char signature[FINDING_SIGNATURE_MAX];
    if (finding->kind == FINDING_ABORTED && finding_signal_is_external(finding->signal))
        return NULL;
    finding_signature(finding, signature);
    return known_find_signature(list, signature);
}

/* A crash site may contain the separator, or bytes that a terminal would show escaped. */
bool known_suggest(const char *signature, struct text *out) {
    if (pattern_problem(signature) != NULL) return false;
    for (const char *at = signature; *at != 0; at++) {
        bool is_lost = *at == '|' || text_is_unsafe(signature, at) || (*at == ' ' && at[1] == 0);
        text_add(out, "%c", is_lost ? '*' : *at);
    }
    text_add(out, " | %s", placeholder);
    return true;
}

/* ---- the file ---- */

struct known_entry *known_add(struct known_list *list, const char *pattern, const char *reason) {
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->entries[i].pattern, pattern) == 0) return &list->entries[i];
    if (list->count == KNOWN_ENTRIES_MAX) return NULL;
    if (list->entries == NULL)
        list->entries = exit_if_null(calloc(KNOWN_ENTRIES_MAX, sizeof list->entries[0]));
    struct known_entry *entry = &list->entries[list->count++];
    entry->pattern = exit_if_null(strdup(pattern));
    entry->reason = exit_if_null(strdup(reason));
    return entry;
}

static char *trim(char *text) {
    static const char blanks[] = " \t\r";
    if (text == NULL) return NULL;
    text += strspn(text, blanks);
    for (size_t end = strlen(text); end > 0 && strchr(blanks, text[end - 1]) != NULL; end--)
        text[end - 1] = 0;
    return text;
}

/* A scenario is named relative to the file. */
static char *resolve(const char *file, const char *scenario) {
    const char *slash = strrchr(file, '/');
    int prefix = slash == NULL || scenario[0] == '/' ? 0 : (int)(slash + 1 - file);
    char *path;
    return exit_if_null(asprintf(&path, "%.*s%s", prefix, file, scenario) < 0 ? NULL : path);
}

/* Returns the problem with the line, or NULL. */
static const char *add_line(struct known_list *list, char *line, unsigned number) {
    static const char byte_order_mark[] = "\xef\xbb\xbf";
    if (strncmp(line, byte_order_mark, strlen(byte_order_mark)) == 0)
        line += strlen(byte_order_mark);
    line = trim(line);
    if (line[0] == 0 || line[0] == '#') return NULL;
    const char *pattern = trim(strsep(&line, "|"));
    const char *reason = trim(strsep(&line, "|"));
    const char *scenario = trim(strsep(&line, "|"));
    const char *problem = pattern_problem(pattern);
    if (problem != NULL) return problem;
    if (reason == NULL || reason[0] == 0 || strcmp(reason, placeholder) == 0)
        return "the entry needs a reason after '|', such as a link to the bug report";
    if (line != NULL) return "too many fields; expected PATTERN | REASON | SCENARIO";
    struct known_entry *entry = known_add(list, pattern, reason);
    if (entry == NULL) return "more than 1000 entries";
    if (entry->line != 0) return "an earlier entry has the same pattern";
    entry->line = number;
    if (scenario != NULL && scenario[0] != 0) entry->scenario = resolve(list->path, scenario);
    return NULL;
}

/* Reads up to the next newline. Returns the problem with those bytes, or NULL. */
static const char *read_line(FILE *in, char line[KNOWN_LINE_MAX + 1]) {
    size_t length = 0;
    for (int byte; (byte = getc(in)) != EOF && byte != '\n'; line[length++] = (char)byte) {
        if (byte == 0) return "the file has a zero byte; save it as UTF-8 text";
        if (length == KNOWN_LINE_MAX) return "the line has more than 4096 bytes";
    }
    line[length] = 0;
    return ferror(in) ? strerror(errno) : NULL;
}

bool known_load(struct known_list *list, const char *path, struct text *error) {
    char line[KNOWN_LINE_MAX + 1];
    const char *problem = NULL;
    unsigned number = 0;
    *list = (struct known_list){.path = path};
    FILE *in = fopen(path, "r");
    if (in == NULL) {
        text_add(error, "cannot open %s: %s", path, strerror(errno));
        return false;
    }
    while (problem == NULL && !feof(in)) {
        number++;
        problem = read_line(in, line);
        if (problem == NULL) problem = add_line(list, line, number);
    }
    if (problem != NULL) text_add(error, "%s:%u: %s", path, number, problem);
    fclose(in);
    return problem == NULL;
}

void known_free(struct known_list *list) {
    for (size_t i = 0; i < list->count; i++) {
        free(list->entries[i].pattern);
        free(list->entries[i].reason);
        free(list->entries[i].scenario);
    }
    free(list->entries);
}
