/* violation.c - expands the table of checks, and renders violations from its templates. */
#include "violation.h"

#include <ctype.h>
#include <inttypes.h>
#include <stddef.h>
#include <string.h>

#include "json_writer.h"
#include "panic_text.h"
#include "text.h"

/* ---- the tables ---- */

/* The compiler rejects a number that is repeated or too high. */
const struct check check_table[CHECK_COUNT] = {
#define CHECK(id, number, name, section, group, example, traits, property)                         \
    [number] = {name, section, CHECK_GROUP_##group, example, traits, property},
#include "check/properties/properties.def"
};

const struct violation_message message_table[MESSAGE_COUNT] = {
#define MESSAGE(check, symbol, id, class, basis, judges, needs, traits, template)                  \
    {CHECK_##check, CLASS_##class, BASIS_##basis, CASE_##judges, needs, traits, id, template},
#include "check/properties/properties.def"
};

enum field_type { FIELD_NODE, FIELD_NUMBER, FIELD_TEXT };

#define NODE(name) {#name, FIELD_NODE, offsetof(struct violation_fields, name)},
#define SLOT_NUMBER(name) {#name, FIELD_NUMBER, offsetof(struct violation_fields, name)},
#define TEXT(name) {#name, FIELD_TEXT, offsetof(struct violation_fields, name)},
static const struct field {
    const char *name;
    enum field_type type;
    size_t offset;
} field_table[] = {VIOLATION_FIELDS(NODE, SLOT_NUMBER, TEXT)};
constexpr int FIELD_COUNT = sizeof field_table / sizeof field_table[0];

struct message_signature message_signature(enum message_id message) {
    const struct violation_message *m = &message_table[message];
    struct message_signature out;
    struct text t = text_begin(out.text, sizeof out.text);
    text_add(&t, "%s/%s", check_table[m->check].name, m->id);
    return out;
}

enum message_id message_first(uint32_t check) {
    enum message_id message = 0;
    while (message < MESSAGE_COUNT && message_table[message].check != check) message++;
    return message;
}

enum message_id message_next(enum message_id message) {
    const enum check_id check = message_table[message].check;
    const bool is_last = message + 1 == MESSAGE_COUNT || message_table[message + 1].check != check;
    return is_last ? message_first(check + 1) : message + 1;
}

bool check_find(const char *name, enum check_id *out) {
    for (int i = 0; i < CHECK_COUNT; i++) {
        if (strcmp(check_table[i].name, name) != 0) continue;
        *out = (enum check_id)i;
        return true;
    }
    return false;
}

check_set check_group_set(enum check_group group) {
    check_set set = 0;
    for (uint32_t i = 0; i < CHECK_COUNT; i++)
        if (check_table[i].group == group) set |= check_bit(i);
    return set;
}

/* ---- templates ---- */

/* Returns the field of the first "{name}" in the template. */
static uint32_t next_field(const char *template) {
    const char *name = template + strcspn(template, "{") + 1;
    size_t length = strcspn(name, "}");
    uint32_t i = 0;
    while (strncmp(field_table[i].name, name, length) != 0 || field_table[i].name[length] != 0) {
        i++;
        assert(i < FIELD_COUNT);
    }
    return i;
}

/* A violation while its template is expanded. */
struct rendering {
    const struct violation_fields *arguments;
    struct violation *violation;
    struct text line;
    size_t strings_size;
};

static uint64_t number_of(const struct rendering *r, uint32_t name) {
    return *(const uint64_t *)((const char *)r->arguments + field_table[name].offset);
}

#define AT(name) offsetof(struct violation_fields, name)

/* The fields `previous` and `value` are terms or serial numbers in some messages. */
static bool is_index(enum message_id message, size_t offset) {
    bool is_decrease = message_has(message, COMPARES_INDEXES);
    enum check_id check = message_table[message].check;
    if (offset == AT(value)) return is_decrease;
    if (offset == AT(previous))
        return is_decrease || check == CHECK_STATE_MACHINE_SAFETY || check == CHECK_CONFIGURATION;
    return offset == AT(commit) || offset == AT(first) || offset == AT(index) ||
           offset == AT(last) || offset == AT(leader_commit) || offset == AT(match) ||
           offset == AT(next) || offset == AT(observed) || offset == AT(snapshot);
}

static uint64_t shown_number(const struct rendering *r, uint32_t name) {
    bool has_origin = is_index(r->violation->message, field_table[name].offset);
    return number_of(r, name) + (has_origin ? r->arguments->index_origin : 0);
}

static const char *string_of(const struct rendering *r, uint32_t name) {
    return *(const char *const *)((const char *)r->arguments + field_table[name].offset);
}

static bool is_set(const struct rendering *r, uint32_t name) {
    if (field_table[name].type == FIELD_TEXT) return string_of(r, name) != nullptr;
    return number_of(r, name) != 0;
}

/* Once `strings` is full, further strings share its last byte and are empty. */
static size_t store_string(struct rendering *r, const char *string) {
    size_t offset = r->strings_size;
    struct text t = text_begin(r->violation->strings + offset, VIOLATION_TEXT_SIZE - offset);
    text_add(&t, "%s", string);
    r->strings_size += t.length;
    if (r->strings_size + 1 < VIOLATION_TEXT_SIZE) r->strings_size++;
    return offset;
}

/* A template may name a field twice. */
static void store_field(struct rendering *r, uint32_t name) {
    struct violation *v = r->violation;
    for (uint32_t i = 0; i < v->field_count; i++)
        if (v->fields[i].name == name) return;
    assert(v->field_count < VIOLATION_FIELDS_MAX);
    bool is_text = field_table[name].type == FIELD_TEXT;
    uint64_t value = is_text ? store_string(r, string_of(r, name)) : shown_number(r, name);
    v->fields[v->field_count++] = (struct violation_field){name, value};
}

/* A time gets its unit. */
static void render_number(struct rendering *r, uint32_t name) {
    uint64_t value = shown_number(r, name);
    bool is_time = field_table[name].offset == AT(time_us);
    if (is_time) text_add_seconds(&r->line, value);
    else text_add(&r->line, "%" PRIu64, value);
}

static void render_field(struct rendering *r, uint32_t name) {
    enum field_type type = field_table[name].type;
    if (type == FIELD_TEXT) assert(is_set(r, name));
    if (type == FIELD_TEXT) text_add(&r->line, "%s", string_of(r, name));
    else if (type == FIELD_NUMBER) render_number(r, name);
    else if (is_set(r, name)) text_add(&r->line, "n%" PRIu64, number_of(r, name));
    else text_add(&r->line, "none");
    store_field(r, name);
}

/* Returns the first wording whose condition holds. The last one has no condition. */
static const char *choose_wording(const struct rendering *r, const char *template) {
    const char *at = template;
    while (strncmp(at, "if {", 4) == 0) {
        if (is_set(r, next_field(at))) return strstr(at, "}: ") + 3;
        at = strstr(at, WORDING_SEPARATOR) + strlen(WORDING_SEPARATOR);
    }
    return at;
}

struct violation violation_make(enum message_id message, uint64_t step,
                                const struct violation_fields *fields) {
    const struct violation_message *m = &message_table[message];
    struct violation v = {.is_found = true, .check = m->check, .message = message, .step = step};
    v.blamed = (uint32_t)fields->node;

    char line[VIOLATION_TEXT_SIZE];
    struct rendering r = {fields, &v, text_begin(line, sizeof line), 0};
    const char *wording = choose_wording(&r, m->template),
               *end = strstr(wording, WORDING_SEPARATOR);
    for (const char *at = wording; at != end && *at != 0; at++) {
        if (*at == '~') {
            store_field(&r, next_field(at));
            at += strcspn(at, "}");
        } else if (*at == '{') {
            render_field(&r, next_field(at));
            at += strcspn(at, "}");
        } else if (*at == '[') {
            if (!is_set(&r, next_field(at))) at += strcspn(at, "]");
        } else if (*at != ']') {
            text_add(&r.line, "%c", *at);
        }
    }
    /* Fields may quote a state machine, and the text becomes a line of scenarios and saved runs. */
    struct text text = text_begin(v.text, sizeof v.text);
    text_add_printable(&text, line);
    return v;
}

/* ---- evidence ---- */

static bool is_later(uint64_t step, uint64_t other) {
    return other != 0 && (step == 0 || step > other);
}

static struct evidence *insert_evidence(struct violation *v, uint64_t step) {
    struct evidence *e = &v->evidence[v->evidence_count++];
    for (; e > v->evidence && is_later(e[-1].step, step); e--) *e = e[-1];
    return e;
}

void violation_join_evidence(struct violation *v, const struct violation *other) {
    for (uint32_t i = 0; i < other->evidence_count && v->evidence_count < EVIDENCE_MAX; i++)
        *insert_evidence(v, other->evidence[i].step) = other->evidence[i];
}

struct evidence *violation_add_evidence(struct violation *v, uint64_t step, uint32_t node,
                                        const char *format, ...) {
    if (v->evidence_count == EVIDENCE_MAX) return nullptr;
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    va_list arguments;
    va_start(arguments, format);
    text_add_list(&t, format, arguments);
    va_end(arguments);
    text_mark_cut(&t, "...");
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (step == 0 && e->step == 0 && !e->is_fault && strcmp(e->text, line) == 0) return nullptr;
    struct evidence *e = insert_evidence(v, step);
    *e = (struct evidence){.step = step, .node = node};
    t = text_begin(e->text, sizeof e->text);
    text_add_printable(&t, line);
    text_mark_cut(&t, "...");
    return e;
}

void evidence_add_line(struct text *t, const struct evidence *e) {
    if (e->step != 0) text_add(t, "step %" PRIu64 ": ", e->step);
    text_add(t, "%s", e->text);
}

void evidence_add_packet(struct text *t, const struct evidence *e) {
    const struct evidence_packet *p = &e->packet;
    if (p->source == 0) return;
    text_add(t, "%spacket from n%" PRIu32, p->is_duplicate ? "duplicate " : "", p->source);
    if (p->sent_step != 0) text_add(t, ", sent in step %" PRIu64, p->sent_step);
    if (p->restarted != 0) text_add(t, ", before n%" PRIu32 " restarted", p->restarted);
    if (p->delivered_step != e->step) text_add(t, ", received in step %" PRIu64, p->delivered_step);
    text_add(t, ": %s", p->label);
}

/* ---- signature and JSON ---- */

static const char *find_text(const struct violation *v, size_t offset) {
    for (const struct violation_field *f = v->fields; f < v->fields + v->field_count; f++)
        if (field_table[f->name].offset == offset) return v->strings + f->value;
    return nullptr;
}

const char *violation_waiting_for(const struct violation *v) {
    return find_text(v, offsetof(struct violation_fields, waiting_for));
}

/* A node that breaks the contract may name any id. */
static uint64_t bit_of(uint64_t id) { return id > 0 && id < 64 ? (uint64_t)1 << id : 0; }

uint64_t violation_nodes(const struct violation *v) {
    uint64_t nodes = 0;
    for (const struct violation_field *f = v->fields; f < v->fields + v->field_count; f++)
        if (field_table[f->name].type == FIELD_NODE) nodes |= bit_of(f->value);
    for (uint32_t i = 0; i < v->evidence_count; i++)
        if (!v->evidence[i].is_aside) nodes |= bit_of(v->evidence[i].node);
    return nodes;
}

static const enum message_id *const family_messages[FAMILY_COUNT] = {
#define FAMILY(family, number, ...)                                                                \
    [number] = (const enum message_id[]){__VA_ARGS__, MESSAGE_COUNT},
#include "check/properties/properties.def"
};

bool variant_is_of(enum variant_id variant, unsigned message) {
    if (variant == VARIANT_NONE) return false;
    const enum message_id *m = family_messages[variant_table[variant].family];
    while (*m != message && *m != MESSAGE_COUNT) m++;
    return *m != MESSAGE_COUNT;
}

/* A signature is one word of a known-findings file, so it has no spaces, slashes or wildcards. */
static void add_word(struct text *t, const char *word, size_t length) {
    for (size_t i = 0; i < length; i++) {
        bool is_plain = isalnum((unsigned char)word[i]) || strchr("_.:-", word[i]) != nullptr;
        text_add(t, "%c", is_plain ? word[i] : '-');
    }
}

static const char *find_part(const char *kind) {
    const char *mark = strstr(kind, KIND_FUNCTION_MARK);
    return mark != nullptr ? mark : strstr(kind, KIND_ERROR_MARK);
}

static void add_kind(struct text *t, const char *kind) {
    constexpr int PART_MAX = 80;
    for (const char *part = kind, *end; part != nullptr;) {
        end = find_part(part);
        const size_t length = end != nullptr ? (size_t)(end - part) : strlen(part);
        const bool is_function = part != kind && strncmp(part, "in ", strlen("in ")) == 0;
        text_add(t, "/");
        add_word(t, part, length < PART_MAX || is_function ? length : PART_MAX);
        part = end != nullptr ? end + strlen(KIND_PART_MARK) : nullptr;
    }
}

void violation_set_blocked_call(struct violation *v, const char *name) {
    struct text t = text_begin(v->blocked_call, sizeof v->blocked_call);
    add_word(&t, name, strcspn(name, " \n"));
}

void violation_add_signature(struct text *t, const struct violation *v) {
    const char *waiting_for = violation_waiting_for(v);
    text_add(t, "%s/%s", check_table[v->check].name, message_table[v->message].id);
    if (waiting_for != nullptr) text_add(t, "/%s", waiting_for);
    const char *kind = find_text(v, offsetof(struct violation_fields, kind));
    if (kind != nullptr && kind[0] != 0) add_kind(t, kind);
    if (v->blocked_call[0] != 0)
        text_add(t, VARIANT_SEPARATOR VARIANT_BLOCKED "%s", v->blocked_call);
    else if (v->variant != VARIANT_NONE)
        text_add(t, VARIANT_SEPARATOR "%s", variant_table[v->variant].name);
}

/* The site of a crash is any text, and has no variant. */
size_t signature_base_length(const char *signature) {
    static const char crash[] = "aborted/";
    if (strncmp(signature, crash, strlen(crash)) == 0) return strlen(signature);
    return strcspn(signature, VARIANT_SEPARATOR);
}

void violation_put_fields(struct json_writer *w, const char *key, const struct violation *v) {
    json_begin_object(w, key);
    for (const struct violation_field *f = v->fields; f < v->fields + v->field_count; f++) {
        const struct field *field = &field_table[f->name];
        if (field->type == FIELD_TEXT) json_put_string(w, field->name, v->strings + f->value);
        else json_put_uint(w, field->name, f->value);
    }
    json_close(w);
}

void violation_put_nodes(struct json_writer *w, const char *key, const struct violation *v) {
    json_begin_array(w, key);
    for (const struct violation_field *f = v->fields; f < v->fields + v->field_count; f++)
        if (field_table[f->name].type == FIELD_NODE && f->value != 0)
            json_put_uint(w, nullptr, f->value);
    json_close(w);
}

static void put_unless_zero(struct json_writer *w, const char *key, uint64_t value) {
    if (value != 0) json_put_uint(w, key, value);
    else json_put_string(w, key, nullptr);
}

void violation_put_evidence(struct json_writer *w, const char *key, const struct violation *v) {
    json_begin_array(w, key);
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        json_begin_object(w, nullptr);
        put_unless_zero(w, "step", e->step);
        put_unless_zero(w, "node", e->node);
        json_put_string(w, "text", e->text);
        if (e->packet.source != 0) json_put_string(w, "packet", e->packet.label);
        if (e->operation.node != 0) kv_put_operation(w, "operation", &e->operation);
        json_close(w);
    }
    json_close(w);
}
