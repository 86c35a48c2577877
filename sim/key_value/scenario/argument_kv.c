/* argument_kv.c - reads and prints keys, values, watches and revisions. */
#include "argument_kv.h"

#include <string.h>

static bool read_numbered(struct reader *r, const char *what, char letter, uint64_t *out) {
    reader_skip_blanks(r);
    if (r->at[0] != letter || r->at[1] < '1' || r->at[1] > '9') return reader_expect(r, what);
    r->at++;
    return reader_number(r, KV_NUMBER_MAX, what, out);
}

static bool read_kv_nth(struct reader *r, const char *what, char letter, struct statement *s) {
    uint64_t number = 0;
    const bool is_read = read_numbered(r, what, letter, &number);
    s->nth = (uint32_t)number;
    return is_read;
}

bool argument_read_key(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_kv_nth(r, "a key such as k1", 'k', s);
}

void argument_print_key(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "k%u", s->key);
}

bool argument_read_watch(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_kv_nth(r, "a watch such as w1", 'w', s);
}

void argument_print_watch(const struct scenario *scenario, const struct argument *a,
                          const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "w%u", s->watch);
}

bool argument_read_written(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return read_numbered(r, "a value such as v1", 'v', &s->written);
}

void argument_print_written(const struct scenario *scenario, const struct argument *a,
                            const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    kv_add_value(out, (uint32_t)s->written);
}

bool argument_read_stored(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return reader_take(r, "absent") || read_numbered(r, "a value such as v1", 'v', &s->stored);
}

void argument_print_stored(const struct scenario *scenario, const struct argument *a,
                           const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    kv_add_value(out, (uint32_t)s->stored);
}

bool argument_read_revision(struct reader *r, const struct argument *a, struct statement *s) {
    static const char newest[] = "newest", what[] = "a revision such as 7, newest or newest-2";
    (void)a;
    reader_skip_blanks(r);
    s->word = REVISION_ABSOLUTE;
    if (strncmp(r->at, newest, strlen(newest)) == 0) {
        r->at += strlen(newest);
        s->word = *r->at == '+' ? REVISION_AFTER_NEWEST : REVISION_BEFORE_NEWEST;
        if (*r->at != '+' && *r->at != '-') return true;
        r->at++;
    }
    return *r->at == '0' ? reader_expect(r, what) : reader_number(r, INT64_MAX, what, &s->revision);
}

void argument_print_revision(const struct scenario *scenario, const struct argument *a,
                             const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    kv_add_start(out, argument_revision(s), s->word != REVISION_ABSOLUTE);
}
