/* results_json.c - writes the counts of a server's operations, and reads those of a shard. */
#include "results_json.h"

#include <stdlib.h>

#include "base/common/json_reader.h"

void results_put(struct json_writer *w, const struct result_counts *counts) {
    if (counts->count == 0) return;
    json_begin_array(w, "operations");
    for (const struct result_count *r = counts->items; r < counts->items + counts->count; r++) {
        json_begin_object(w, NULL);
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

static void copy_string(const char *value, char *out, size_t size) {
    char *string = json_string(value);
    struct text t = text_begin(out, size);
    if (string != NULL) text_add_printable(&t, string);
    free(string);
}

void results_add_summary(struct result_counts *sum, const char *summary) {
    for (const char *at = json_first_element(json_member(summary, "operations")); at != NULL;
         at = json_next_element(at)) {
        struct result_count r = {0};
        const char *errors = json_member(at, "errors");
        if (!json_number(json_member(at, "succeeded"), &r.successes) ||
            !json_number(json_member(at, "failed"), &r.failures) || errors == NULL)
            continue;
        copy_string(json_member(at, "name"), r.name, sizeof r.name);
        struct result_error *e = r.errors;
        for (const char *name = json_first_name(errors);
             name != NULL && e < r.errors + RESULT_ERRORS_MAX;
             name = json_next_name(json_value(name)))
            if (json_number(json_value(name), &e->count))
                copy_string(name, e++->text, RESULT_ERROR_SIZE);
        result_counts_add(sum, &r);
    }
}
