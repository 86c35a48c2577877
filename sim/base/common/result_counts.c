/* result_counts.c - adds up results, and keeps the commonest errors. */
#include "result_counts.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

#include "text.h"

/* Skips a word with a digit, such as a key, a port or the id of a member. */
static const char *skip_number(const char *at) {
    bool has_digit = false;
    const char *end = at;
    for (; isalnum((unsigned char)*end); end++) has_digit |= isdigit((unsigned char)*end) != 0;
    return has_digit ? end : at;
}

/* Numbers shift the place at which a long text is cut, so only its beginning is compared. */
bool result_errors_are_alike(const char *a, const char *b) {
    for (int i = 0; i < RESULT_ERROR_SIZE * 2 / 3; i++, a++, b++) {
        a = skip_number(a);
        b = skip_number(b);
        if (*a != *b || *a == 0) return *a == *b;
    }
    return true;
}

static bool precedes(const struct result_error *a, const struct result_error *b) {
    return a->count != b->count ? a->count > b->count : strcmp(a->text, b->text) < 0;
}

/* The lowest text stands for its kind, so that the order of the runs does not matter. */
static void add_error(struct result_error *errors, struct result_error new) {
    int i = 0;
    while (i < RESULT_ERRORS_MAX - 1 && errors[i].count > 0 &&
           !result_errors_are_alike(errors[i].text, new.text))
        i++;
    if (errors[i].count > 0 && result_errors_are_alike(errors[i].text, new.text)) {
        new.count += errors[i].count;
        if (strcmp(errors[i].text, new.text) < 0) memcpy(new.text, errors[i].text, sizeof new.text);
    }
    for (; i > 0 && precedes(&new, &errors[i - 1]); i--) errors[i] = errors[i - 1];
    errors[i] = new;
}

static void add_item(struct result_count *sum, const struct result_count *item) {
    sum->successes += item->successes;
    sum->failures += item->failures;
    for (int i = 0; i < RESULT_ERRORS_MAX && item->errors[i].count > 0; i++)
        add_error(sum->errors, item->errors[i]);
}

void result_counts_add(struct result_counts *sum, const struct result_count *item) {
    struct result_count *at = sum->items, *end = at + sum->count;
    while (at < end && strcmp(at->name, item->name) < 0) at++;
    if (at == end || strcmp(at->name, item->name) != 0) {
        if (sum->count == RESULT_OPERATIONS_MAX) return;
        memmove(at + 1, at, (size_t)(end - at) * sizeof *at);
        *at = *item;
        sum->count++;
        return;
    }
    add_item(at, item);
}

static void copy_printable(char *out, size_t size, const char *text) {
    struct text t = text_begin(out, size);
    text_add_printable(&t, text);
    text_mark_cut(&t, "...");
}

void result_counts_note(struct result_counts *counts, const char *name, const char *error) {
    struct result_count item = {.successes = error == nullptr, .failures = error != nullptr};
    copy_printable(item.name, sizeof item.name, name);
    if (error != nullptr && error[0] != 0) {
        item.errors[0].count = 1;
        copy_printable(item.errors[0].text, sizeof item.errors[0].text, error);
    }
    result_counts_add(counts, &item);
}

void result_counts_merge(struct result_counts *sum, const struct result_counts *counts) {
    for (uint32_t i = 0; i < counts->count; i++) result_counts_add(sum, &counts->items[i]);
}

/* ---- warnings ---- */

static const char *find_warning(const struct result_count *item) {
    static const struct {
        const char *name, *text;
    } warnings[RESULT_WARNING_COUNT] = {
        {RESULT_UNCOPIED_CLIENT, "the client could not be copied, and was started anew"},
        {RESULT_UNCOUNTED_ASSERTION, "an assertion in the client was not counted as a finding"},
        {RESULT_FINAL_CALL, "an own operation succeeded at no node after the faults"}};
    for (size_t i = 0; i < RESULT_WARNING_COUNT; i++)
        if (strcmp(warnings[i].name, item->name) == 0) return warnings[i].text;
    return nullptr;
}

bool result_is_warning(const struct result_count *item) { return find_warning(item) != nullptr; }

void result_warnings_add(struct result_warnings *sum, const struct result_count *items,
                         uint32_t count) {
    for (const struct result_count *item = items; item < items + count; item++) {
        if (!result_is_warning(item)) continue;
        struct result_count *at = sum->items;
        while (at->failures > 0 && strcmp(at->name, item->name) != 0) at++;
        assert(at < sum->items + RESULT_WARNING_COUNT);
        memcpy(at->name, item->name, sizeof at->name);
        add_item(at, item);
    }
}

void result_add_warning(struct text *t, const struct result_count *item) {
    assert(result_is_warning(item));
    text_add(t, "%s", find_warning(item));
    if (item->failures > 1) text_add(t, " (%llu times)", (unsigned long long)item->failures);
    if (item->errors[0].count > 0) text_add(t, ": %s", item->errors[0].text);
}
