/* kv_statement.c - turns statements into requests, and compares conditions with the history. */
#include "kv_statement.h"

#include "argument_kv.h"

static_assert(FORM_KV_CALL - FORM_KV_PUT == KV_CALL, "the forms are in the order of enum kv_type");

static bool is_of_member(const struct statement *s) {
    return s->form == FORM_KV_LEAVE || s->form == FORM_KV_JOIN;
}

struct kv_request kv_statement_request(const struct scenario *scenario, const struct statement *s) {
    if (is_of_member(s))
        return (struct kv_request){.type = KV_CALL,
                                   .member = s->source,
                                   .name = s->form == FORM_KV_LEAVE ? KV_LEAVE : KV_JOIN};
    struct kv_request r = {.type = (uint8_t)(s->form - FORM_KV_PUT), .key = s->key};
    if (kv_sets_value(r.type)) r.value = (uint32_t)s->written;
    if (r.type == KV_CAS) r.expected = (uint32_t)s->stored;
    if (r.type == KV_WATCH) r.start = argument_revision(s);
    if (r.type == KV_CALL) r.name = scenario_text(scenario, s->name);
    r.is_relative = s->word > REVISION_ABSOLUTE;
    return r;
}

void kv_statement_reserve(const struct scenario *scenario, struct cluster *c) {
    for (size_t i = 0; node_has_kv(c->impl, KV_PUT) && i < scenario->statement_count; i++) {
        if (!statement_has(&scenario->statements[i], TRAIT_KV_REQUEST)) continue;
        const struct kv_request r = kv_statement_request(scenario, &scenario->statements[i]);
        kv_history_reserve(&c->kv_history, &r);
    }
}

const char *kv_statement_missing(const struct scenario *scenario, const struct statement *s,
                                 const struct node_impl *impl) {
    static const char *const names[] = {[KV_DELETE] = "deletes",
                                        [KV_CAS] = "compare-and-set",
                                        [KV_LOCAL_GET] = "local gets",
                                        [KV_WATCH] = "watches",
                                        [KV_CANCEL] = "watches"};
    if (!node_takes_commands(impl)) {
        if (kv_statement_needs_copies(s) && !node_has_kv(impl, KV_LOCAL_GET))
            return names[KV_LOCAL_GET];
        if (s->form == FORM_APPLIED_NONE || s->form == FORM_REPLY || s->form == FORM_REPLY_READ)
            return "the host's state machine";
    }
    if (!statement_has(s, TRAIT_KV_REQUEST | TRAIT_KV_CONDITION)) return nullptr;
    if (!node_has_kv(impl, KV_PUT)) return "a key-value store";
    if (s->form == FORM_KV_WATCHED && !node_has_kv(impl, KV_WATCH)) return names[KV_WATCH];
    if (!statement_has(s, TRAIT_KV_REQUEST)) return nullptr;
    if (is_of_member(s))
        return node_facts(impl)->replaces_members ? nullptr : "the operations leave and join";
    const struct kv_request r = kv_statement_request(scenario, s);
    if (r.type == KV_CALL)
        return node_has_call(impl, r.name) ? nullptr : "the operation of a `call`";
    return node_has_kv(impl, r.type) ? nullptr : names[r.type];
}

static bool has_reported(const struct kv_history *h, const struct statement *s, struct text *is) {
    const struct kv_names watch = kv_names(h, s->watch);
    kv_id id = watch.last_report;
    while (id != 0 && (kv_at(h, id)->type != KV_EVENT || kv_at(h, id)->value != s->stored))
        id = kv_at(h, id)->previous;
    const kv_id shown = id != 0 ? id : watch.last_report != 0 ? watch.last_report : watch.watch;
    if (is != nullptr && shown != 0) kv_add_operation(is, kv_at(h, shown));
    if (is != nullptr && shown == 0) text_add(is, "there is no watch w%u", s->watch);
    return id != 0;
}

/* Returns nullptr if the node has had no request for the key. */
static const struct kv_operation *last_request(const struct kv_history *h, uint32_t key,
                                               node_id id) {
    FOR_EACH_OF_KEY (request, h, key)
        if (kv_at(h, request)->node == id) return kv_at(h, request);
    return nullptr;
}

bool kv_statement_has_subject(const struct kv_history *h, const struct statement *s, node_id id) {
    if (s->form == FORM_KV_WATCHED) return kv_names(h, s->watch).watch != 0;
    return last_request(h, s->key, id) != nullptr;
}

bool kv_statement_holds(const struct kv_history *h, const struct statement *s, node_id id,
                        struct text *is) {
    if (s->form == FORM_KV_WATCHED) return has_reported(h, s, is);
    const struct kv_operation *o = last_request(h, s->key, id);
    if (is != nullptr && o == nullptr) text_add(is, "n%u has had no request for k%u", id, s->key);
    if (o == nullptr) return false;
    if (is != nullptr) kv_add_operation(is, o);
    if (s->form == FORM_KV_RESULT) return o->result + 1 == s->word;
    return kv_is_read(o->type) && o->result == KV_OK && o->value == s->stored;
}
