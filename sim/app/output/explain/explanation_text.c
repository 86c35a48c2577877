/* explanation_text.c - reads the name of a finding, and prints its rows of all tables. */
#include "explanation_text.h"

#include <ctype.h>
#include <string.h>

#include "app/output/explanation.h"
#include "app/output/output.h"
#include "base/common/exemption.h"
#include "base/common/spelling.h"
#include "check/rules/observables.h"

/* What a name stands for. Each member is more specific than the one before it. */
struct topic {
    const char *name;
    enum check_id check;     /* CHECK_COUNT: none. */
    enum message_id message; /* MESSAGE_COUNT: all of the check. */
    const char *variant;     /* The text after the separator; NULL: all of the message. */
};

/* ---- names ---- */

static bool is_blocked(const struct topic *topic) {
    return topic->variant != NULL && variant_may_be_blocked(topic->message) &&
           strncmp(topic->variant, VARIANT_BLOCKED, strlen(VARIANT_BLOCKED)) == 0;
}

/* Returns VARIANT_NONE if the topic names no variant of its message. */
static enum variant_id variant_of(const struct topic *topic) {
    for (enum variant_id v = 0; v < VARIANT_COUNT && topic->variant != NULL; v++)
        if (variant_is_of(v, topic->message) && strcmp(variant_table[v].name, topic->variant) == 0)
            return v;
    return VARIANT_NONE;
}

static const char *variant_meaning(const struct topic *topic) {
    return is_blocked(topic) ? VARIANT_BLOCKED_MEANING : variant_table[variant_of(topic)].meaning;
}

/* The signature of a stall continues with what it waits for, and that of a panic with its kind. */
static bool has_third_part(enum message_id message) {
    const char *template = message_table[message].template;
    return strstr(template, "{waiting_for}") != NULL || strstr(template, "{kind}") != NULL;
}

/* Fills in as much of the topic as the name has right. Returns true if that is all of it. */
static bool read_topic(const char *name, struct topic *out) {
    *out = (struct topic){name, CHECK_COUNT, MESSAGE_COUNT, NULL};
    if (check_find(name, &out->check)) return true;
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const struct message_signature signature = message_signature(m);
        if (!explanation_is_within(name, signature.text)) continue;
        const char *separator = strstr(name, VARIANT_SEPARATOR);
        *out = (struct topic){name, message_table[m].check, m, separator ? separator + 1 : NULL};
        if (name[strlen(signature.text)] == '/' && !has_third_part(m)) return false;
        return out->variant == NULL || variant_meaning(out) != NULL;
    }
    return false;
}

struct suggestion {
    const char *name;
    uint32_t distance; /* A better one must be closer than this. */
    struct text *out;
};

/* Suggests `meant` if the name is close to `word`. */
static void consider(struct suggestion *s, const char *word, const char *meant) {
    size_t length = strcspn(s->name, VARIANT_SEPARATOR);
    uint32_t distance = spelling_distance(s->name, length, word, strlen(word));
    if (length >= 4 && strncmp(s->name, word, length) == 0 && distance > 2) distance = 2;
    if (distance >= s->distance || 2 * (size_t)distance >= length) return;
    s->distance = distance;
    *s->out = text_begin(s->out->out, s->out->size);
    text_add(s->out, "%s", meant);
}

void explanation_suggest(const char *name, struct text *out) {
    struct suggestion s = {name, 4, out};
    struct topic topic;
    read_topic(name, &topic);
    if (topic.message != MESSAGE_COUNT) {
        text_add(out, "%s", message_signature(topic.message).text);
        return;
    }
    for (const struct check *c = check_table; c < check_table + CHECK_COUNT; c++)
        if (explanation_is_within(name, c->name)) text_add(out, "%s", c->name);
    for (const struct check *c = check_table; c < check_table + CHECK_COUNT; c++)
        if (strchr(name, '/') == NULL) consider(&s, c->name, c->name);
    for (const struct explanation *e = kind_explanations; e->name != NULL; e++)
        consider(&s, e->name, e->name);
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const struct message_signature signature = message_signature(m);
        consider(&s, signature.text, signature.text);
        consider(&s, message_table[m].id, signature.text);
    }
}

/* ---- sections ---- */

/* A heading appears with the first item below it. */
struct section {
    const char *heading;
};

static void begin_item(struct section *s) {
    if (s->heading != NULL) printf("\n%s:\n", s->heading);
    s->heading = NULL;
}

__attribute__((format(printf, 2, 3))) static void print_item(struct section *s, const char *format,
                                                             ...) {
    char item[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(item, sizeof item);
    va_list arguments;
    va_start(arguments, format);
    text_add_list(&t, format, arguments);
    va_end(arguments);
    begin_item(s);
    output_wrapped(stdout, "  - ", item);
}

/* `items` may be NULL. `subject` is the signature that they are about, unless it is NULL. */
static void print_items(struct section *s, const char *subject, const char *items) {
    for (const char *at = items; at != NULL && *at != 0; at = strchr(at, '\n') + 1) {
        int length = (int)strcspn(at, "\n");
        if (subject != NULL) print_item(s, "%s: %.*s", subject, length, at);
        else print_item(s, "%.*s", length, at);
    }
}

enum part { PART_DETAILS, PART_IMPLEMENTATION, PART_ADAPTER, PART_LAB, PART_COUNT };

static const char *part_of(const struct explanation *e, enum part part) {
    const char *const parts[] = {e->details, e->implementation, e->adapter, e->lab};
    return parts[part];
}

/* A signature adds its details to those of its check, but its own causes replace those of the check.
 * A check includes the texts of all its signatures. */
static void print_parts(const char *name, const struct explanation *general, bool is_verbose) {
    static const char *const headings[] = {"Details", "Usual causes in an implementation",
                                           "Usual causes in an adapter",
                                           "Usual causes in the Raft lab of MIT 6.5840"};
    for (enum part part = 0; part < PART_COUNT; part++) {
        if (part == PART_LAB && !is_verbose) continue;
        struct section s = {headings[part]};
        for (const struct explanation *e = signature_explanations; e->name != NULL; e++)
            if (explanation_is_within(name, e->name)) print_items(&s, NULL, part_of(e, part));
        bool has_own_causes = part != PART_DETAILS && s.heading == NULL;
        if (!has_own_causes) print_items(&s, NULL, part_of(general, part));
        for (const struct explanation *e = signature_explanations; e->name != NULL; e++)
            if (explanation_is_within(e->name, name) && strcmp(e->name, name) != 0)
                print_items(&s, e->name + strlen(name) + 1, part_of(e, part));
    }
}

static void print_source(const char *section) {
    if (strstr(section, ".h") != NULL) printf("Source: the header %s\n", section);
    else if (section[0] == 'D') printf("Source: Ongaro's dissertation, section %s\n", section + 2);
    else printf("Source: the Raft paper, section %s\n", section);
}

/* Adds the last wording of the template without its optional parts, and with its fields in capitals. */
static void add_message(struct text *t, enum message_id message) {
    const char *at = message_table[message].template;
    while (strstr(at, WORDING_SEPARATOR) != NULL)
        at = strstr(at, WORDING_SEPARATOR) + strlen(WORDING_SEPARATOR);
    for (bool is_field = false; *at != 0; at++) {
        if (*at == '[') at += strcspn(at, "]");
        else if (*at == '~') at += strcspn(at, "}");
        else if (*at == '{' || *at == '}') is_field = *at == '{';
        else text_add(t, "%c", is_field ? toupper(*at) : *at);
    }
}

static void add_needs(struct text *t, enum message_id message) {
    enum level level = message_level(message);
    const char *declarations = message_declarations(message);
    if (message_is_of_wire(message)) {
        text_add(t, "%s", declarations);
        return;
    }
    if (level == LEVEL_NODE_H) text_add(t, "a node of node.h");
    else text_add(t, "level %d", (int)level);
    if (level != LEVEL_NODE_H && declarations != NULL) text_add(t, ", with %s", declarations);
}

static void print_message(enum message_id message) {
    char line[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    add_message(&t, message);
    output_wrapped(stdout, "Message: ", line);
    t = text_begin(line, sizeof line);
    add_needs(&t, message);
    output_wrapped(stdout, "Needs: ", line);
}

static void print_signatures(enum check_id check) {
    struct section s = {"Signatures, and what each needs"};
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        if (message_table[m].check != check) continue;
        char needs[OUTPUT_TEXT_MAX];
        struct text t = text_begin(needs, sizeof needs);
        add_needs(&t, m);
        print_item(&s, "%s (%s)", message_signature(m).text, needs);
    }
}

static void print_variants(enum message_id message) {
    struct section s = {"Variants, of which the first that applies is reported"};
    if (variant_may_be_blocked(message))
        print_item(&s, VARIANT_SEPARATOR VARIANT_BLOCKED "CALL: " VARIANT_BLOCKED_MEANING);
    for (enum variant_id v = 0; v < VARIANT_COUNT; v++)
        if (variant_is_of(v, message))
            print_item(&s, VARIANT_SEPARATOR "%s: %s", variant_table[v].name,
                       variant_table[v].meaning);
}

static bool is_about(const struct exemption *e, const struct topic *topic) {
    for (const enum message_id *m = e->messages; m < e->messages + e->message_count; m++)
        if (topic->message != MESSAGE_COUNT ? *m == topic->message
                                            : message_table[*m].check == topic->check)
            return true;
    return false;
}

static void print_exemptions(const struct topic *topic) {
    struct section s = {"Exemptions, which let a correct Raft pass"};
    for (const struct exemption *e = exemption_table; e < exemption_table + EXEMPTION_COUNT; e++)
        if (is_about(e, topic)) print_item(&s, "%s: %s", e->name, e->argument);
}

/* No design makes a wrong result or a crash acceptable. */
static void print_ignore_option(const struct topic *topic) {
    const enum message_id message = topic->message;
    const enum message_class class = message_table[message].class;
    if (class != CLASS_EARLY_WARNING && class != CLASS_AVAILABILITY) return;
    if (message == MESSAGE_PROBE_PANICKED) return;
    struct section s = {"Only if your design makes this harmless"};
    const char *design = explanation_design(variant_of(topic));
    if (design != NULL) print_item(&s, "%s", design);
    print_item(&s, "run with --ignore %s",
               design != NULL ? topic->name : message_signature(message).text);
}

static void print_topic(const struct topic *topic, bool is_verbose) {
    const struct check *check = &check_table[topic->check];
    bool is_signature = topic->message != MESSAGE_COUNT;
    const char *cause =
        is_signature ? explanation_suspects(topic->message, variant_of(topic), is_blocked(topic))
                     : NULL;
    if (cause != NULL) output_wrapped(stdout, "Possible causes: ", cause);
    output_wrapped(stdout, "Rule: ", check->holds);
    print_source(check->section);
    if (is_signature) print_message(topic->message);
    if (topic->variant != NULL) output_wrapped(stdout, "Variant: ", variant_meaning(topic));
    const char *note =
        is_signature ? explanation_of_class(message_table[topic->message].class) : NULL;
    if (note != NULL && explanation_design(variant_of(topic)) == NULL)
        output_wrapped(stdout, "Note: ", note);
    print_parts(topic->name, check_explanations[topic->check], is_verbose);
    if (!is_signature) print_signatures(topic->check);
    else if (topic->variant == NULL) print_variants(topic->message);
    if (is_verbose) print_exemptions(topic);
    if (is_signature) print_ignore_option(topic);
}

bool explanation_print(const char *name, bool is_verbose) {
    /* A stall is the kind of the findings of this check. */
    if (strcmp(name, "stalled") == 0) name = check_table[CHECK_PROGRESS].name;
    const struct explanation *kind = explanation_of_kind(name);
    struct topic topic;
    if (kind == NULL && !read_topic(name, &topic)) return false;
    output_line(stdout, "", name);
    putchar('\n');
    if (kind == NULL) {
        print_topic(&topic, is_verbose);
        return true;
    }
    output_wrapped(stdout, "Rule: ", kind->rule);
    print_parts(name, kind, is_verbose);
    return true;
}
