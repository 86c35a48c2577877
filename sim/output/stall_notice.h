/* stall_notice.h - what the user sees on stderr while a suspected stall runs to its limit, which takes
 * up to eleven times as long as the suspicion did. */
#ifndef STALL_NOTICE_H
#define STALL_NOTICE_H

#include "finding.h"
#include "progress_line.h"
#include "subprocess.h"
#include "wording.h"

struct stall_notice {
    struct stall_news *news; /* For the run; NULL without memory. */
    /* The rest is private. */
    uint64_t seed;
    enum wording wording;
    bool has_shown_cycle;
    struct progress_line line;
    struct subprocess_sideline previous;
};

/* False if the run will reach its limit within about a second. A notice would then only be noise, since
 * even a correct node is suspected now and then. */
bool stall_notice_is_due(const struct finding *suspected, const struct node_impl *impl);

/* Prints the suspicion. Until stall_notice_end(), this process follows `news` whenever it waits for a
 * child. `node` is the name of the implementation. */
void stall_notice_begin(struct stall_notice *n, const struct finding *suspected, const char *node);
/* `has_passed`: the run has ended without a finding. */
void stall_notice_end(struct stall_notice *n, bool has_passed);

#endif
