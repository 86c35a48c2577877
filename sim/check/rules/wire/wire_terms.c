/* wire_terms.c - keeps the records sorted, and walks from a branch of the tree to its parents. */
#include "wire_terms.h"

#include <assert.h>

uint32_t terms_below(const struct wire_terms *terms, uint64_t term) {
    uint32_t low = 0, high = terms->records.count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (terms_at(terms, middle)->term < term) low = middle + 1;
        else high = middle;
    }
    return low;
}

struct term_record *terms_find(const struct wire_terms *terms, uint64_t term) {
    const uint32_t position = terms_below(terms, term);
    if (position == terms->records.count) return nullptr;
    return terms_at(terms, position)->term == term ? terms_at(terms, position) : nullptr;
}

struct term_record *terms_add(struct wire_terms *terms, uint64_t term) {
    struct term_record *t = terms_find(terms, term);
    if (t != nullptr) return t;
    const uint32_t position = terms_below(terms, term), count = terms->records.count;
    sparse_array_at(&terms->records, count, sizeof *t);
    t = terms_at(terms, position);
    memmove(t + 1, t, (count - position) * sizeof *t);
    *t = (struct term_record){.term = term, .lowest = UINT64_MAX};
    return t;
}

void terms_note_entry(struct wire_terms *terms, struct log_key entry) {
    if (entry.term == 0 || entry.index == 0) return;
    struct term_record *t = terms_add(terms, entry.term);
    if (entry.index < t->lowest) t->lowest = entry.index;
}

uint64_t terms_term_at(const struct wire_terms *terms, struct log_key last, uint64_t index) {
    if (index == 0 || index > last.index) return 0;
    const struct term_record *t = terms_find(terms, last.term);
    while (t != nullptr && index <= t->parent.entry.index) {
        assert(t->parent.entry.term < t->term);
        t = terms_find(terms, t->parent.entry.term);
    }
    return t != nullptr && index >= t->lowest ? t->term : 0;
}

/* The terms of a log never decrease, so its last one bounds even those that are unknown. */
bool terms_lack(const struct wire_terms *terms, struct log_key last, struct log_key entry) {
    if (entry.index > last.index) return true;
    if (entry.index == 0 || entry.term == 0 || last.term == 0) return false;
    const uint64_t term = terms_term_at(terms, last, entry.index);
    return term != 0 ? term != entry.term : last.term < entry.term;
}

struct log_key terms_common(const struct wire_terms *terms, struct log_key a, struct log_key b) {
    while (a.term != b.term) {
        struct log_key *later = a.term > b.term ? &a : &b;
        const struct term_record *t = terms_find(terms, later->term);
        *later = t != nullptr ? t->parent.entry : (struct log_key){0};
    }
    return a.index < b.index ? a : b;
}
