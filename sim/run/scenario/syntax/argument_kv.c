/* argument_kv.c - reads and prints keys, values, watches and revisions. */
#include "argument_kv.h"

#include <string.h>

static bool read_numbered(struct reader *r, const struct argument *a, char letter, uint64_t *out) {
    reader_skip_blanks(r);
    if (r->at[0] != letter || r->at[1] < '1' || r->at[1] > '9') return reader_expect(r, a->what);
    r->at++;
    return reader_number(r, KV_NUMBER_MAX, a->what, out);
}

static char letter_of(const struct argument *a) { return a->name[0] == 'W' ? 'w' : 'k'; }

bool argument_read_key(struct reader *r, const struct argument *a, struct statement *s) {
    uint64_t number = 0;
    const bool is_read = read_numbered(r, a, letter_of(a), &number);
    s->nth = (uint32_t)number;
    return is_read;
}

void argument_print_key(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out) {
    (void)scenario;
    text_add(out, "%c%u", letter_of(a), s->nth);
}

static bool is_count(const struct argument *a) {
    return a->offset == offsetof(struct statement, count);
}

bool argument_read_written(struct reader *r, const struct argument *a, struct statement *s) {
    return read_numbered(r, a, 'v', is_count(a) ? &s->count : &s->count_max);
}

bool argument_read_stored(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    return *r->at == 'a' ? reader_take(r, "absent") : argument_read_written(r, a, s);
}

void argument_print_stored(const struct scenario *scenario, const struct argument *a,
                           const struct statement *s, struct text *out) {
    (void)scenario;
    kv_add_value(out, (uint32_t)(is_count(a) ? s->count : s->count_max));
}

bool argument_read_revision(struct reader *r, const struct argument *a, struct statement *s) {
    static const char newest[] = "newest";
    reader_skip_blanks(r);
    s->word = REVISION_ABSOLUTE;
    if (strncmp(r->at, newest, strlen(newest)) == 0) {
        r->at += strlen(newest);
        s->word = *r->at == '+' ? REVISION_AFTER_NEWEST : REVISION_BEFORE_NEWEST;
        if (*r->at != '+' && *r->at != '-') return true;
        r->at++;
    }
    return *r->at == '0' ? reader_expect(r, a->what)
                         : reader_number(r, INT64_MAX, a->what, &s->count);
}

void argument_print_revision(const struct scenario *scenario, const struct argument *a,
                             const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    kv_add_start(out, argument_revision(s), s->word != REVISION_ABSOLUTE);
}
