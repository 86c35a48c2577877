/* results_json.c - writes the counts of a server's operations, and reads those of a shard. */
#include "results_json.h"

#include "base/common/encoding/json_reader.h"

void results_put(struct json_writer *w, const struct result_counts *counts) {
    if (counts->count == 0) return;
    json_begin_array(w, "operations");
    for (const struct result_count *r = counts->items; r < counts->items + counts->count; r++) {
        json_begin_object(w, nullptr);
        json_put_string(w, "name", r->name);
        json_put_uint(w, "succeeded", r->successes);
        json_put_uint(w, "failed", r->failures);
        json_begin_object(w, "errors");
        for (int i = 0; i < RESULT_ERRORS_MAX && r->errors[i].count > 0; i++)
            json_put_uint(w, r->errors[i].text, r->errors[i].count);
        json_close(w);
        json_close(w);
    }
    json_close(w);
}

static void copy_string(const char *string, char *out, size_t size) {
    struct text t = text_begin(out, size);
    if (string != nullptr) text_add_printable(&t, string);
}

void results_add_summary(struct result_counts *sum, struct json_object *summary) {
    struct json_object *operations = json_member(summary, "operations");
    for (size_t i = 0; i < json_length(operations); i++) {
        struct json_object *at = json_element(operations, i), *errors = json_member(at, "errors");
        struct result_count r = {0};
        if (!json_number(json_member(at, "succeeded"), &r.successes) ||
            !json_number(json_member(at, "failed"), &r.failures) || errors == nullptr)
            continue;
        copy_string(json_member_text(at, "name"), r.name, sizeof r.name);
        struct result_error *e = r.errors;
        for (struct lh_entry *error = json_members(errors);
             error != nullptr && e < r.errors + RESULT_ERRORS_MAX; error = error->next)
            if (json_number(lh_entry_v(error), &e->count))
                copy_string(lh_entry_k(error), e++->text, RESULT_ERROR_SIZE);
        result_counts_add(sum, &r);
    }
}
