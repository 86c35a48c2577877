/* ignored.h - the signatures whose violations do not end a run, and are not reported.
 *
 * A run continues past a harmless known finding by starting again with its signature in this list. The
 * list is a part of the configuration, so saved runs and scenarios of a later finding hold it too. */
#ifndef IGNORED_H
#define IGNORED_H

#include <stdint.h>

struct text;
struct violation;

constexpr int IGNORED_MAX = 16;
constexpr int IGNORED_SIGNATURE_SIZE = 96;

/* This item stands for all rules that assume a design. Files name it by IGNORED_OUTSIDE_PAPER_NAME. */
constexpr int IGNORED_OUTSIDE_PAPER = UINT16_MAX;
#define IGNORED_OUTSIDE_PAPER_NAME "all-but-paper"

/* An empty list is all zeros, and so are unused items. */
struct ignored {
    uint32_t count;
    struct ignored_signature {
        uint16_t message; /* enum message_id, or IGNORED_OUTSIDE_PAPER */
        uint16_t variant; /* enum variant_id; VARIANT_NONE stands for all. */
    } items[IGNORED_MAX];
};

/* True if the checks can follow a run past a violation with that enum message_id. */
bool ignored_allows(unsigned message);
/* True if all rules still apply after the message. Any other early warning leaves the rules with
 * knowledge that contradicts a node, and any other rule about availability ends a liveness stage. */
bool ignored_keeps_rules(unsigned message);
/* True if raftsim may ignore the message unasked, to look for a later finding. */
bool ignored_may_be_automatic(unsigned message);

/* True for the list of `--check paper`. */
bool ignored_selects_paper(const struct ignored *list);
/* True if that list leaves the message out. */
bool ignored_is_outside_paper(const struct ignored *list, unsigned message);
/* `variant` is an enum variant_id. */
bool ignored_covers(const struct ignored *list, unsigned message, unsigned variant);
bool ignored_has(const struct ignored *list, const struct violation *v);
/* Returns false, and adds nothing, if the violation cannot be ignored, or the list is full. */
[[nodiscard]] bool ignored_add(struct ignored *list, const struct violation *v);
/* Adds as many as fit. */
void ignored_join(struct ignored *list, const struct ignored *more);
/* Adds CHECK/MESSAGE or CHECK/MESSAGE@VARIANT. Returns nullptr, or a literal that says why it cannot. */
const char *ignored_parse(struct ignored *list, const char *signature);

void ignored_add_signature(struct text *out, struct ignored_signature item);
/* Adds each signature between `before` and `after`. */
void ignored_print(const struct ignored *list, const char *before, const char *after,
                   struct text *out);

#endif
