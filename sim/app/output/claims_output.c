/* claims_output.c - groups properties by their status and their reason. */
#include "claims_output.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/os/terminal/output.h"

static void print_held(FILE *out, const struct claims *claims, const char *before, bool of_messages,
                       bool is_verbose) {
    for (const struct claim *c = claims->of; c < claims->of + PROPERTY_COUNT; c++) {
        if (c->status != CLAIM_HELD || c->is_of_messages != of_messages) continue;
        fprintf(out, "%s%s", before, c->name);
        if (is_verbose) fprintf(out, " (%" PRIu64 " case%s)", c->cases, plural(c->cases));
        before = ", ";
    }
    if (before[0] == ',') fputc('\n', out);
}

void claims_print_held(FILE *out, const struct claims *claims, bool is_verbose) {
    print_held(out, claims,
               claims->has_other_runs ? "held in the runs that passed: " : "held: ", false,
               is_verbose);
    print_held(out, claims, "held in the decoded messages: ", true, is_verbose);
}

void claims_print_unchecked(FILE *out, const struct claims *claims, bool is_verbose) {
    const char *before = "not checked: ";
    bool is_printed[PROPERTY_COUNT] = {0};
    for (int first = 0; first < PROPERTY_COUNT; first++) {
        if (claims->of[first].status != CLAIM_UNCHECKED || is_printed[first]) continue;
        for (int i = first; i < PROPERTY_COUNT; i++) {
            if (claims->of[i].status != CLAIM_UNCHECKED ||
                strcmp(claims->of[i].reason, claims->of[first].reason) != 0)
                continue;
            fprintf(out, "%s%s", i == first ? before : ", ", claims->of[i].name);
            is_printed[i] = true;
        }
        fprintf(out, " (%s)", claims->of[first].reason);
        before = "; ";
    }
    const bool has_details = is_verbose && claims->details != nullptr;
    if (claims->others != nullptr && !has_details) fprintf(out, "%s%s\n", before, claims->others);
    else if (before[0] == ';') fputc('\n', out);
    if (has_details) fputs(claims->details, out);
}

void claims_print_notes(FILE *out, const struct verdict *v, bool is_verbose) {
    for (size_t i = 0; i < v->note_count; i++) {
        const struct verdict_note *n = &v->notes[i];
        const char *text = is_verbose || n->brief == nullptr ? n->text : n->brief;
        if (text[0] != 0) output_line(out, "note: ", text);
    }
}

void claims_print(FILE *out, const struct verdict *v, bool is_verbose) {
    claims_print_held(out, &v->claims, is_verbose);
    claims_print_unchecked(out, &v->claims, is_verbose);
    claims_print_notes(out, v, is_verbose);
}

static void put_properties(struct json_writer *w, const char *key, const struct claims *claims,
                           unsigned status) {
    json_begin_array(w, key);
    for (const struct claim *c = claims->of; c < claims->of + PROPERTY_COUNT; c++) {
        if (c->status != status) continue;
        json_begin_object(w, nullptr);
        json_put_string(w, "property", c->name);
        json_put_bool(w, "in_messages", c->is_of_messages);
        json_put_uint(w, "cases", c->cases);
        if (c->reason != nullptr) json_put_string(w, "reason", c->reason);
        json_close(w);
    }
    json_close(w);
}

void claims_put(struct json_writer *w, const struct verdict *v, const struct case_counts *counts) {
    put_properties(w, "held", &v->claims, CLAIM_HELD);
    put_properties(w, "not_checked", &v->claims, CLAIM_UNCHECKED);
    json_begin_object(w, "cases");
    for (int i = 0; i < CASE_COUNT; i++)
        if (counts->of[i] > 0) json_put_uint(w, case_table[i].name, counts->of[i]);
    json_close(w);
    json_begin_object(w, "decoded");
    for (int i = 0; i < DECODED_TOTAL_COUNT; i++)
        if (counts->decoded[i] > 0) json_put_uint(w, decoded_total_names[i], counts->decoded[i]);
    json_close(w);
    json_begin_array(w, "notes");
    for (size_t i = 0; i < v->note_count; i++) json_put_string(w, nullptr, v->notes[i].text);
    json_close(w);
}
