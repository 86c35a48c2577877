/* circumstances_json.c - writes and reads the circumstances of a finding. */
#include "circumstances_json.h"

#include "base/common/encoding/json_reader.h"
#include "base/common/node_set.h"

static void put_set(struct json_writer *w, const char *key, uint64_t set) {
    json_begin_array(w, key);
    FOR_EACH_NODE (member, set) json_put_uint(w, nullptr, member);
    json_close(w);
}

void circumstances_put(struct json_writer *w, const char *key, const struct circumstances *run) {
    if (run->involved == 0) {
        json_put_string(w, key, nullptr);
        return;
    }
    json_begin_object(w, key);
    put_set(w, "involved", run->involved);
    put_set(w, "voters", run->voter_counts);
    json_begin_object(w, "events");
    for (int i = 0; i < MET_COUNT; i++)
        if (run->met[i] != 0) put_set(w, met_names[i], run->met[i]);
    json_close(w);
    json_begin_object(w, "settings");
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT; f++)
        json_put_uint(w, f->name, config_get(&run->config, f));
    json_close(w);
    json_begin_object(w, "options");
    for (uint32_t i = 0; i < run->defaults.count; i++) {
        uint32_t value = 0;
        circumstances_option(run, run->defaults.items[i].name, &value);
        json_put_uint(w, run->defaults.items[i].name, value);
    }
    json_close(w);
    json_close(w);
}

static uint64_t read_set(struct json_object *object, const char *key) {
    struct json_object *array = json_member(object, key);
    uint64_t set = 0, member;
    for (size_t i = 0; json_number(json_element(array, i), &member); i++)
        if (member <= NODE_MAX) set |= (uint64_t)1 << member;
    return set;
}

static void read_options(struct json_object *object, struct option_values *out) {
    uint64_t value;
    for (struct lh_entry *at = json_members(object); at != nullptr; at = at->next)
        if (json_number(lh_entry_v(at), &value)) option_values_set(out, lh_entry_k(at), value);
}

struct circumstances circumstances_read(struct json_object *value) {
    struct json_object *settings = json_member(value, "settings");
    if (settings == nullptr) return (struct circumstances){0};
    struct circumstances run = {.involved = read_set(value, "involved"),
                                .voter_counts = read_set(value, "voters")};
    for (int i = 0; i < MET_COUNT; i++)
        run.met[i] = read_set(json_member(value, "events"), met_names[i]);
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT;
         f++) {
        uint64_t number = f->min;
        json_number(json_member(settings, f->name), &number);
        config_set(&run.config, f, (uint32_t)(number < f->max ? number : f->max));
    }
    read_options(json_member(value, "options"), &run.config.options);
    return run;
}
