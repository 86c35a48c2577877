/* kv_operation.c - an operation as text and as JSON. */
#include "kv_operation.h"

#include <inttypes.h>

#include "base/common/json_writer.h"
#include "base/common/text.h"

const char *const kv_type_names[] = {"put",   "get",    "delete", "cas",   "local-get",
                                     "watch", "cancel", "call",   "event", "progress"};
const char *const kv_result_names[] = {"pending", "ok", "mismatch", "refused", "unknown"};

void kv_add_value(struct text *t, uint32_t value) {
    if (value == KV_ABSENT) text_add(t, "absent");
    else text_add(t, "v%u", value);
}

void kv_add_start(struct text *t, int64_t start, bool is_relative) {
    if (!is_relative) text_add(t, "%" PRIu64, (uint64_t)start);
    else if (start == 0) text_add(t, "newest");
    else text_add(t, "newest%+" PRId64, start);
}

void kv_add_request(struct text *t, uint32_t node, const struct kv_request *r) {
    if (r->member != 0) {
        text_add(t, "%s n%u via n%u", r->name, r->member, node);
        return;
    }
    if (r->type == KV_CALL) {
        text_add(t, "call n%u %s", node, r->name);
        return;
    }
    text_add(t, "%s n%u %c%u", kv_type_names[r->type], node, r->type >= KV_WATCH ? 'w' : 'k',
             r->key);
    if (r->type == KV_CAS) {
        text_add(t, " ");
        kv_add_value(t, r->expected);
        text_add(t, " ->");
    }
    if (kv_sets_value(r->type)) text_add(t, " v%u", r->value);
    if (r->type != KV_WATCH || (r->start == 0 && !r->is_relative)) return;
    text_add(t, " from ");
    kv_add_start(t, r->start, r->is_relative);
}

static void add_seen(struct text *t, const struct kv_operation *o, uint32_t value) {
    if (value == KV_GARBAGE) text_add(t, "%s", o->note);
    else kv_add_value(t, value);
}

static void add_report(struct text *t, const struct kv_operation *o) {
    text_add(t, "watch n%u w%u reports ", o->node, o->watch);
    if (o->type == KV_PROGRESS) {
        text_add(t, "that it is up to date");
    } else if (o->key == KV_GARBAGE) {
        text_add(t, "the key %s", o->note);
    } else {
        text_add(t, "k%u ", o->key);
        add_seen(t, o, o->value);
    }
    text_add(t, " (revision %" PRIu64 ")", o->revision);
}

static void add_revisions(struct text *t, const struct kv_operation *o) {
    const bool has_store = o->store_revision != 0 && o->store_revision != o->revision;
    if (o->revision != 0)
        text_add(t, " (revision %" PRIu64 "%s", o->revision, has_store ? ", " : ")");
    if (has_store)
        text_add(t, "%sstore at %" PRIu64 ")", o->revision != 0 ? "" : " (", o->store_revision);
}

void kv_add_operation(struct text *t, const struct kv_operation *o) {
    static const char *const verbs[] = {"has no reply", "succeeds", "finds a mismatch",
                                        "is refused", "has an unknown result"};
    if (o->type >= KV_EVENT) {
        add_report(t, o);
        return;
    }
    const bool is_watch = o->type == KV_WATCH || o->type == KV_CANCEL;
    struct kv_request r = {(uint8_t)o->type, .member = (uint8_t)o->member,
                           .key = is_watch ? o->watch : o->key, o->value, o->expected};
    if (o->type == KV_CALL) r.name = o->name;
    else r.start = (int64_t)o->revision;
    kv_add_request(t, o->node, &r);
    if (kv_is_checksum(o)) {
        text_add(t, " returns %s at index %" PRIu64, o->note, o->revision);
        return;
    }
    if (is_watch) {
        text_add(t, o->result == KV_PENDING ? " is open" : " ends");
    } else if (kv_is_read(o->type) && o->result == KV_OK) {
        text_add(t, " returns ");
        add_seen(t, o, o->value);
    } else {
        text_add(t, " %s", verbs[o->result]);
    }
    if (!is_watch) add_revisions(t, o);
    if (o->result >= KV_REFUSED && o->note[0] != 0) text_add(t, " (%s)", o->note);
}

static void put_name(struct json_writer *w, const char *key, const struct kv_operation *o,
                     char letter, uint32_t number) {
    char name[16];
    struct text t = text_begin(name, sizeof name);
    text_add(&t, "%c%u", letter, number);
    if (number == 0) json_put_string(w, key, nullptr);
    else json_put_string(w, key, number == KV_GARBAGE ? o->note : name);
}

void kv_put_operation(struct json_writer *w, const char *key, const struct kv_operation *o) {
    json_begin_object(w, key);
    json_put_string(w, "type", kv_type_names[o->type]);
    put_name(w, "key", o, 'k', o->key);
    put_name(w, "value", o, 'v', o->value);
    if (o->type == KV_CAS) put_name(w, "expected", o, 'v', o->expected);
    if (o->watch != 0) put_name(w, "watch", o, 'w', o->watch);
    json_put_string(w, "result", kv_result_names[o->result]);
    if (o->revision != 0) json_put_uint(w, "revision", o->revision);
    if (o->store_revision != 0) json_put_uint(w, "store_revision", o->store_revision);
    json_put_uint(w, "first_step", o->begun.step);
    if (o->result == KV_PENDING) json_put_string(w, "last_step", nullptr);
    else json_put_uint(w, "last_step", o->ended.step);
    json_close(w);
}
