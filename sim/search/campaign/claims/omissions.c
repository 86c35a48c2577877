/* omissions.c - a table of features and faults, with what removes each of them. */
#include "omissions.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/json_reader.h"
#include "base/os/exit_code.h"
#include "claims.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/wording.h"

/* clang-format off */
static const struct omission {
    const char *name; /* It is also its key in JSON. */
    enum { ANY_NODE, WITH_COMMANDS, WITH_MEMBERS, WITH_FILES, STORE } applies_to;
    bool is_minor;        /* Hardly any node has it, so the short list leaves it out. */
    uint32_t capability;  /* It is omitted without this one, */
    uint32_t requirement; /* with any of these, */
    uint32_t operation;   /* without this type of enum host_kv_type, */
    const char *call;     /* without this own operation of a store, */
    const char *setting;  /* or if this setting has */
    uint32_t value;       /* this value. */
} omission_rows[] = {
    {.name = "writes",                  .applies_to = ANY_NODE,      .setting = "client"},
    {.name = "reads",                   .applies_to = WITH_COMMANDS, .capability = HOST_READS, .setting = "client"},
    {.name = "snapshots",               .applies_to = WITH_COMMANDS, .capability = HOST_SNAPSHOTS},
    {.name = "membership changes",      .applies_to = WITH_COMMANDS, .capability = HOST_MEMBERSHIP},
    {.name = "membership changes under faults", .applies_to = WITH_MEMBERS, .setting = "operator"},
    {.name = "leadership transfers",    .applies_to = WITH_COMMANDS, .capability = HOST_TRANSFERS},
    {.name = "client sessions",         .applies_to = WITH_COMMANDS, .capability = HOST_SESSIONS, .setting = "clients"},
    {.name = "local gets",              .applies_to = STORE,         .operation = 1 << KV_LOCAL_GET},
    {.name = "checksums",               .applies_to = STORE,         .call = KV_CHECKSUM},
    {.name = "replacements of members", .applies_to = STORE,         .call = KV_JOIN},
    {.name = "deletes",                 .applies_to = STORE,         .operation = 1 << KV_DELETE, .is_minor = true},
    {.name = "compare-and-sets",        .applies_to = STORE,         .operation = 1 << KV_CAS, .is_minor = true},
    {.name = "watches",                 .applies_to = STORE,         .operation = 1 << KV_WATCH, .is_minor = true},
    {.name = "crashes",                 .applies_to = ANY_NODE,      .requirement = HOST_NO_CRASHES},
    {.name = "power losses",            .applies_to = ANY_NODE,      .requirement = HOST_NO_CRASHES | HOST_NO_POWER_LOSS},
    {.name = "crashes in the first start", .applies_to = ANY_NODE,   .requirement = HOST_NO_CREATION_CRASH},
    {.name = "faults before the first write", .applies_to = ANY_NODE, .requirement = HOST_SETUP_PHASE},
    {.name = "reordered packets",       .applies_to = ANY_NODE,      .requirement = HOST_ORDERED_LINKS, .setting = "links", .value = LINKS_TCP},
    {.name = "reused ids",              .applies_to = WITH_MEMBERS,  .requirement = HOST_FRESH_IDS, .setting = "ids", .value = IDS_ONCE},
    {.name = "random disk hangs",       .applies_to = ANY_NODE,      .setting = "hang-max"},
    {.name = "wiped disks",             .applies_to = WITH_FILES,    .capability = HOST_WIPES, .is_minor = true},
    {.name = "clean shutdowns",         .applies_to = WITH_FILES,    .capability = HOST_SHUTDOWNS, .is_minor = true},
    {.name = "connection resets",       .applies_to = WITH_FILES,    .capability = HOST_DISCONNECTS, .is_minor = true}};
/* clang-format on */
static_assert(sizeof omission_rows / sizeof omission_rows[0] == OMISSION_COUNT,
              "each row has a reason");

/* A node of node.h leaves its snapshots to the simulator. */
static bool omission_applies(const struct omission *row, const struct node_impl *impl) {
    if (row->capability == HOST_SNAPSHOTS && node_has_snapshots(impl)) return false;
    switch (row->applies_to) {
    case ANY_NODE: return true;
    case WITH_COMMANDS: return node_takes_commands(impl);
    case WITH_MEMBERS: return node_has(impl, HOST_MEMBERSHIP);
    case WITH_FILES: return node_takes_commands(impl) && node_facts(impl)->has_own_files;
    case STORE: return node_is_store(impl);
    }
    assert(false);
    return false;
}

static const char *flag_name(enum host_flag_kind kind, uint32_t any) {
    const struct host_flag *flag = host_flags;
    while (flag->kind != kind || !(flag->bit & any)) flag++;
    return flag->name;
}

static bool has_operation(const struct omission *row, const struct node_impl *impl) {
    if (row->call == nullptr) return (row->operation & ~node_facts(impl)->kv_types) == 0;
    if (strcmp(row->call, KV_JOIN) == 0) return node_facts(impl)->replaces_members;
    return node_has_call(impl, row->call);
}

static void add_reason(struct text *t, const struct omission *row, const struct campaign *c) {
    const struct node_facts *f = node_facts(c->impl);
    const struct campaign_override *set =
        row->setting != nullptr ? campaign_override_of(c, config_find(row->setting)) : nullptr;
    if (row->capability & ~f->capabilities)
        text_add(t, "without %s", flag_name(FLAG_CAPABILITY, row->capability));
    else if (row->requirement & f->requirements)
        text_add(t, "excluded by %s",
                 flag_name(FLAG_REQUIREMENT, row->requirement & f->requirements));
    else if (!has_operation(row, c->impl)) text_add(t, "no such operation");
    else if (set != nullptr && set->value == row->value)
        text_add(t, "excluded by --set %s", row->setting);
}

/* The student of a lab can declare nothing, and gets the missing parts instead (unchecked.c). */
struct omissions omissions_of(const struct campaign *c) {
    struct omissions o = {0};
    for (int i = 0; i < OMISSION_COUNT && !c->is_lab; i++) {
        struct text t = text_begin(o.reasons[i], sizeof o.reasons[i]);
        if (omission_applies(&omission_rows[i], c->impl)) add_reason(&t, &omission_rows[i], c);
    }
    return o;
}

static void prepend(char **text, const char *head, const char *separator) {
    char *rest = *text;
    if (asprintf(text, "%s%s%s", head, rest != nullptr ? separator : "",
                 rest != nullptr ? rest : "") < 0)
        exit_if_null(nullptr);
    free(rest);
}

void omissions_add(struct claims *claims, const struct omissions *o, const char *node) {
    char names[OMISSION_COUNT * 32], details[OMISSION_COUNT * 128];
    struct text list = text_begin(names, sizeof names), line = text_begin(details, sizeof details);
    const enum wording wording = wording_of(node);
    for (int i = 0; i < OMISSION_COUNT; i++) {
        if (o->reasons[i][0] == 0) continue;
        if (!omission_rows[i].is_minor)
            text_add(&list, "%s%s", list.length > 0 ? ", " : "", omission_rows[i].name);
        text_add(&line, "%s%s (", line.length > 0 ? ", " : "not checked: ", omission_rows[i].name);
        wording_add(&line, wording, o->reasons[i]);
        text_add(&line, ")");
    }
    if (list.length > 0) prepend(&claims->others, names, ", ");
    if (line.length == 0) return;
    text_add(&line, "\n");
    prepend(&claims->details, details, "");
}

void omissions_put(struct json_writer *w, const struct omissions *o) {
    json_begin_object(w, "omitted");
    for (int i = 0; i < OMISSION_COUNT; i++)
        if (o->reasons[i][0] != 0) json_put_string(w, omission_rows[i].name, o->reasons[i]);
    json_close(w);
}

void omissions_read(struct omissions *o, struct json_object *summary) {
    for (int i = 0; i < OMISSION_COUNT; i++) {
        const char *reason =
            json_member_text(json_member(summary, "omitted"), omission_rows[i].name);
        struct text t = text_begin(o->reasons[i], sizeof o->reasons[i]);
        if (reason != nullptr) text_add_printable(&t, reason);
    }
}
