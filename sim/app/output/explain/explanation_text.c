/* explanation_text.c - reads the name of a finding, and prints its rows of all tables. */
#include "explanation_text.h"

#include <ctype.h>
#include <string.h>

#include "app/output/explanation.h"
#include "base/common/case_counts.h"
#include "base/common/exemption.h"
#include "base/common/spelling.h"
#include "base/os/terminal/output.h"
#include "check/rules/observables.h"

/* ---- names ---- */

/* Returns the text after the separator, or nullptr. */
static const char *variant_name(const struct topic *topic) {
    const char *separator = strstr(topic->name, VARIANT_SEPARATOR);
    return separator != nullptr ? separator + 1 : nullptr;
}

static bool is_blocked(const struct topic *topic) {
    return variant_name(topic) != nullptr && message_has(topic->message, MAY_BE_BLOCKED) &&
           strncmp(variant_name(topic), VARIANT_BLOCKED, strlen(VARIANT_BLOCKED)) == 0;
}

/* Returns VARIANT_NONE if the name has no variant of its message. */
static enum variant_id variant_of(const struct topic *topic) {
    for (enum variant_id v = 0; v < VARIANT_COUNT && variant_name(topic) != nullptr; v++)
        if (variant_is_of(v, topic->message) &&
            strcmp(variant_table[v].name, variant_name(topic)) == 0)
            return v;
    return VARIANT_NONE;
}

static const char *variant_meaning(const struct topic *topic) {
    return is_blocked(topic) ? VARIANT_BLOCKED_MEANING : variant_table[topic->variant].meaning;
}

/* The signature of a stall continues with what it waits for, and that of a panic with its kind. */
static bool has_third_part(enum message_id message) {
    const char *template = message_table[message].template;
    return strstr(template, "{waiting_for}") != nullptr || strstr(template, "{kind}") != nullptr;
}

/* Fills in as much of the topic as the name has right. Returns true if that is all of it. */
static bool read_topic(const char *name, struct topic *out) {
    *out = (struct topic){name, CHECK_COUNT, MESSAGE_COUNT, VARIANT_NONE};
    if (check_find(name, &out->check)) return true;
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const struct message_signature signature = message_signature(m);
        if (!explanation_is_within(name, signature.text)) continue;
        *out = (struct topic){name, message_table[m].check, m, VARIANT_NONE};
        out->variant = variant_of(out);
        if (name[strlen(signature.text)] == '/' && !has_third_part(m)) return false;
        return variant_name(out) == nullptr || variant_meaning(out) != nullptr;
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
        if (strchr(name, '/') == nullptr) consider(&s, c->name, c->name);
    for (const struct explanation *e = explanation_table; e->text != nullptr; e++)
        if (e->part == PART_RULE && explanation_of_kind(e->name) == e)
            consider(&s, e->name, e->name);
    FOR_EACH_MESSAGE (m) {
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
    if (s->heading != nullptr) printf("\n%s:\n", s->heading);
    s->heading = nullptr;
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

/* `subject` is the part of a signature that the text is about, unless it is nullptr. */
static void print_items(struct section *s, const char *subject, const char *items) {
    for (const char *at = items; *at != 0; at += strspn(at, "\n")) {
        const int length = (int)strcspn(at, "\n");
        if (subject != nullptr) print_item(s, "%s: %.*s", subject, length, at);
        else print_item(s, "%.*s", length, at);
        at += length;
    }
}

static void print_scope(struct section *s, const struct topic *topic, enum explanation_part part,
                        enum scope_kind scope) {
    for (const struct explanation *e = explanation_table; e->text != nullptr; e++)
        if (e->part == part && explanation_scope(e, topic) == scope)
            print_items(s, nullptr, e->text);
}

/* A check includes the details of all its messages. */
static void print_details(const struct topic *topic) {
    struct section s = {"Details"};
    for (enum scope_kind scope = SCOPE_FINDING; scope > SCOPE_NONE; scope--)
        print_scope(&s, topic, PART_DETAILS, scope);
    if (topic->message != MESSAGE_COUNT) return;
    for (const struct explanation *e = explanation_table; e->text != nullptr; e++) {
        if (e->part != PART_DETAILS || e->scopes->kind != SCOPE_MESSAGE) continue;
        const struct violation_message *m = &message_table[e->scopes->message];
        if (m->check == topic->check) print_items(&s, m->id, e->text);
    }
}

/* Only the narrowest scope with causes is printed, but an implementation gets all unless a variant rules some out. */
static void print_causes(const struct topic *topic, enum explanation_part part,
                         const char *heading) {
    struct section s = {heading};
    if (part == PART_CAUSE && is_blocked(topic)) {
        print_item(&s, "A task waits in that call for a lock or a reply that never comes.");
        return;
    }
    const bool is_open = part == PART_CAUSE && topic->variant == VARIANT_NONE;
    for (enum scope_kind scope = SCOPE_FINDING; scope > SCOPE_NONE; scope--)
        if (s.heading != nullptr || is_open) print_scope(&s, topic, part, scope);
}

static void print_parts(const struct topic *topic, bool is_verbose) {
    print_details(topic);
    print_causes(topic, PART_CAUSE, "Usual causes in an implementation");
    print_causes(topic, PART_ADAPTER_CAUSE, "Usual causes in an adapter");
    if (is_verbose)
        print_causes(topic, PART_LAB_CAUSE, "Usual causes in the Raft lab of MIT 6.5840");
}

static void print_source(const char *section) {
    if (strstr(section, ".h") != nullptr) printf("Source: the header %s\n", section);
    else if (section[0] == 'D') printf("Source: Ongaro's dissertation, section %s\n", section + 2);
    else printf("Source: the Raft paper, section %s\n", section);
}

/* Adds the last wording of the template without its optional parts, and with its fields in capitals. */
static void add_message(struct text *t, enum message_id message) {
    const char *at = message_table[message].template;
    while (strstr(at, WORDING_SEPARATOR) != nullptr)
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
    if (level != LEVEL_NODE_H && declarations != nullptr) text_add(t, ", with %s", declarations);
}

static void print_message(enum message_id message) {
    char line[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    add_message(&t, message);
    output_wrapped(stdout, "Message: ", line);
    t = text_begin(line, sizeof line);
    add_needs(&t, message);
    output_wrapped(stdout, "Needs: ", line);
    output_wrapped(stdout, "Judged when: ", case_table[message_table[message].judges].meaning);
    printf("In --check paper: %s\n", message_table[message].basis == BASIS_PAPER ? "yes" : "no");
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
    if (message_has(message, MAY_BE_BLOCKED))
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
    const char *design = explanation_design(topic->variant);
    if (design != nullptr) print_item(&s, "%s", design);
    print_item(&s, "run with --ignore %s",
               design != nullptr ? topic->name : message_signature(message).text);
}

static void print_topic(const struct topic *topic, bool is_verbose) {
    const struct check *check = &check_table[topic->check];
    bool is_signature = topic->message != MESSAGE_COUNT;
    output_wrapped(stdout, "Rule: ", check->holds);
    print_source(check->section);
    if (is_signature) print_message(topic->message);
    if (variant_name(topic) != nullptr) output_wrapped(stdout, "Variant: ", variant_meaning(topic));
    const char *note = is_signature ? explanation_of_class(topic->message) : nullptr;
    if (note != nullptr && explanation_design(topic->variant) == nullptr)
        output_wrapped(stdout, "Note: ", note);
    print_parts(topic, is_verbose);
    if (!is_signature) print_signatures(topic->check);
    else if (variant_name(topic) == nullptr) print_variants(topic->message);
    if (is_verbose) print_exemptions(topic);
    if (is_signature) print_ignore_option(topic);
}

bool explanation_print(const char *name, bool is_verbose) {
    /* A stall is the kind of the findings of this check. */
    if (strcmp(name, "stalled") == 0) name = check_table[CHECK_PROGRESS].name;
    const struct explanation *kind = explanation_of_kind(name);
    struct topic topic;
    if (kind == nullptr && !read_topic(name, &topic)) return false;
    output_line(stdout, "", name);
    putchar('\n');
    if (kind == nullptr) {
        print_topic(&topic, is_verbose);
        return true;
    }
    output_wrapped(stdout, "Rule: ", explanation_rule(name));
    print_parts(&(struct topic){name, CHECK_COUNT, MESSAGE_COUNT, VARIANT_NONE}, is_verbose);
    return true;
}
