/* scope.c - compares the needs of coverage points and of kinds of run with a request. */
#include "scope.h"

#include <string.h>

#include "base/common/encoding/json_reader.h"
#include "node/catalog/node_facts.h"
#include "run/seed/capability.h"

static unsigned offered_by_level(const struct profile_request *r) {
    unsigned set = node_facts(r->impl)->decoder != nullptr ? POINT_LEADERS : 0;
    if (!r->hides_roles) set |= POINT_LEADERS | POINT_ROLES;
    if (!r->hides_logs) set |= POINT_LOGS;
    if (!node_facts(r->impl)->has_own_files) set |= POINT_EFFECTS;
    return set;
}

/* Only a decoder shows the snapshots of a store. */
static bool shows_snapshots(const struct node_impl *impl) {
    if (node_is_store(impl)) return node_facts(impl)->decoder != nullptr;
    return node_has_snapshots(impl);
}

static unsigned offered_by_node(const struct node_impl *impl) {
    unsigned set = node_is_store(impl) ? 0 : POINT_COMMANDS;
    if (node_has(impl, HOST_MEMBERSHIP)) set |= POINT_CHANGES;
    if (node_has(impl, HOST_TRANSFERS)) set |= POINT_TRANSFERS;
    if (node_has(impl, HOST_SESSIONS)) set |= POINT_SESSIONS;
    if (node_has(impl, HOST_RECOVERY)) set |= POINT_RECOVERY;
    if (node_serves_reads(impl)) set |= POINT_READS;
    if (shows_snapshots(impl)) set |= POINT_SNAPSHOTS;
    if (node_may_crash(impl)) set |= POINT_CRASHES;
    return set;
}

bool scope_has_point(const struct profile_request *request, enum coverage_point point) {
    unsigned offered = offered_by_level(request) | offered_by_node(request->impl);
    if (request->nodes_max >= 2) offered |= POINT_PEER;
    if (request->nodes_max >= 3) offered |= POINT_SPARE_VOTER;
    return (coverage_point_needs(point) & ~offered) == 0;
}

static void turn_off(struct kind_off *kind, const char *needs, bool is_of_options) {
    struct text t = text_begin(kind->needs, sizeof kind->needs);
    if (needs != nullptr) text_add_printable(&t, needs);
    kind->is_of_options = is_of_options;
}

/* Whoever names a profile has asked for no kind outside it. */
void scope_fill(struct campaign_scope *scope, const struct profile_request *request) {
    for (enum coverage_point i = 0; i < COVERAGE_POINT_COUNT; i++)
        scope->is_point_off[i] = !scope_has_point(request, i);
    for (enum profile i = 0; i < PROFILE_COUNT; i++) {
        const bool is_asked =
            request->profile == PROFILE_MIXED ||
            (request->profile == PROFILE_ADVERSARY && profile_table[i].is_adversary);
        const struct unmet_need need =
            is_asked ? profile_unmet_need(request, i) : (struct unmet_need){0};
        turn_off(&scope->kinds[i], need.text, need.is_of_options);
    }
}

void scope_put(struct json_writer *w, const struct campaign_scope *scope) {
    json_begin_array(w, "points_off");
    for (enum coverage_point i = 0; i < COVERAGE_POINT_COUNT; i++)
        if (scope->is_point_off[i]) json_put_string(w, nullptr, coverage_point_name(i));
    json_close(w);
    json_begin_object(w, "kinds_off");
    for (enum profile i = 0; i < PROFILE_COUNT; i++) {
        if (scope->kinds[i].needs[0] == 0) continue;
        json_begin_object(w, profile_table[i].name);
        json_put_string(w, "needs", scope->kinds[i].needs);
        json_put_bool(w, "by_options", scope->kinds[i].is_of_options);
        json_close(w);
    }
    json_close(w);
    omissions_put(w, &scope->omissions);
}

void scope_read(struct campaign_scope *scope, struct json_object *summary) {
    struct json_object *points = json_member(summary, "points_off");
    for (size_t at = 0; at < json_length(points); at++) {
        const char *name = json_text(json_element(points, at));
        for (enum coverage_point i = 0; name != nullptr && i < COVERAGE_POINT_COUNT; i++)
            scope->is_point_off[i] |= strcmp(name, coverage_point_name(i)) == 0;
    }
    omissions_read(&scope->omissions, summary);
    struct json_object *kinds = json_member(summary, "kinds_off");
    for (enum profile i = 0; i < PROFILE_COUNT; i++) {
        struct json_object *kind = json_member(kinds, profile_table[i].name);
        if (kind == nullptr) continue;
        turn_off(&scope->kinds[i], json_member_text(kind, "needs"),
                 json_is_true(json_member(kind, "by_options")));
    }
}
