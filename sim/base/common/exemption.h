/* exemption.h - the exemptions of properties.def, and how often runs have used them. */
#ifndef EXEMPTION_H
#define EXEMPTION_H

#include "violation.h"

enum exemption_id { IDS_OF_EXEMPTION, EXEMPTION_COUNT };

/* What becomes of a case that is exempted. An exemption for something that raftsim has not seen is
 * never of the first kind. */
enum exemption_effect {
    EFFECT_SAFE,      /* The facts show that the case is safe. */
    EFFECT_POSTPONED, /* A probe or a later step settles it, as the argument says. */
    EFFECT_OFF        /* Nothing settles it, so the summary of a campaign names the rule as off. */
};

constexpr int EXEMPTION_MESSAGES_MAX = 6;

struct exemption {
    const char *name, *node, *argument;
    enum exemption_effect effect;
    uint32_t message_count;
    enum message_id messages[EXEMPTION_MESSAGES_MAX];
};
extern const struct exemption exemption_table[EXEMPTION_COUNT];

struct exemption_counts {
    uint64_t uses[EXEMPTION_COUNT][EXEMPTION_MESSAGES_MAX]; /* In the order of `messages`. */
};
/* REQUIRES: the row of the exemption lists the message. */
void exemption_count_use(struct exemption_counts *counts, enum exemption_id exemption,
                         enum message_id message);
void exemption_counts_add(struct exemption_counts *sum, const struct exemption_counts *counts);
/* True if some exemption can suppress the message. */
bool exemption_covers(enum message_id message);
/* The uses of the exemption for all of its messages. */
uint64_t exemption_uses(const struct exemption_counts *counts, enum exemption_id exemption);

/* The cases of one rule that were exempted. */
struct exempted_cases {
    uint64_t count;
    const struct exemption *most_used; /* nullptr if the count is 0. */
};
/* Counts the uses of the exemptions whose effect is `least` or a later one. */
struct exempted_cases exemption_cases_of(const struct exemption_counts *counts,
                                         enum message_id message, enum exemption_effect least);

/* The exemption that no run of this process gets, so that a test can show that a dialect needs it.
 * EXEMPTION_COUNT: there is none. */
extern enum exemption_id exemption_disabled;
/* Returns false if no exemption has that name. */
[[nodiscard]] bool exemption_disable(const char *name);

#endif
