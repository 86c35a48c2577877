/* known_rate.h - the rates of known findings. A new bug that has the signature and the conditions of
 * an entry shows only in the number of runs that the entry accepts.
 *
 * The recorded rate and the count of a campaign are both samples, so Fisher's exact test compares
 * them. It allows for the sampling error of both, however few seeds they have. The accepted
 * probability of a false alarm is divided among the entries (Bonferroni correction).
 *
 * A rate that was measured without the adversary's seeds is compared only with the other seeds, because the
 * adversary meets some bugs many times as often. */
#ifndef KNOWN_RATE_H
#define KNOWN_RATE_H

#include "known.h"
#include "verdict.h"

/* An unchanged node fails fewer than one in this many campaigns by chance. */
constexpr int KNOWN_RATE_CAMPAIGNS = 1000;

/* Returns the one-sided p-value: the probability that at least `runs` of the findings of both
 * samples are among the campaign's `seeds`, if both have the same true rate. It is 1 if the
 * campaign's rate is not the higher one. */
double known_rate_probability(const struct known_rate *rate, uint64_t runs, uint64_t seeds);

/* The runs of a campaign, and those of them that the default profile has given to the adversary. */
struct known_sample {
    uint64_t seeds, of_adversary;
};
struct known_sample known_rate_sample(const struct campaign *c, const struct tally *t);

/* Returns false if the campaign is not a fair sample, for example because it is a shard, is very
 * short or stopped early. Otherwise it adds a warning if some rate cannot be tested, because it was
 * measured with other options. */
bool known_rates_are_testable(const struct campaign *c, const struct campaign_result *r,
                              struct verdict *v);
/* True if the entry has accepted significantly more runs than its rate predicts. */
bool known_rate_is_exceeded(const struct known_list *list, const struct known_entry *entry,
                            struct known_sample sample);
/* True if the entry has accepted a run, although it had none when its rate was measured. */
bool known_rate_is_surprising(const struct known_entry *entry);
/* Adds the error of an entry that is_excessive, or else the warning of one that is surprising. The
 * text ends with `advice`. */
void known_rate_report(const struct known_list *list, const struct known_entry *entry,
                       struct known_sample sample, const char *advice, struct verdict *v);
/* Adds a note if entries have accepted runs that their rates leave out. */
void known_rates_note_unrated(const struct known_list *list, struct verdict *v);

/* Replaces the rates in the file by the counts of the campaign, and keeps all other bytes. If that is
 * impossible, the file stays as it is, and the verdict gets an error. */
void known_rates_update(const struct campaign *c, const struct campaign_result *r,
                        struct verdict *v);

#endif
