/* wording.h - puts raftsim's texts into the words that the author of a node knows.
 *
 * Texts name flags as host.h does, and nodes as n1, n2 and so on. An SDK has its own names for the
 * flags, and the Raft lab numbers its peers from 0. JSON and stored files are never reworded. */
#ifndef WORDING_H
#define WORDING_H

#include "base/common/text.h"
#include "node/host/host_flags.h"

enum wording {
    WORDING_C,    /* HOST_TIMER_RESETS */
    WORDING_GO,   /* raftsim.TimerResets */
    WORDING_RUST, /* Extension::TimerResets */
    WORDING_JAVA, /* Capability.TIMER_RESETS */
    WORDING_PIPE, /* "timer_resets", in Python and in any other program. */
    WORDING_LAB   /* n3 is "peer 2". A student declares no flags. */
};

/* Takes the name of an implementation. That of host.h applies if its file cannot be read. */
enum wording wording_of(const char *node);
/* Adds the text, which may have several lines, in that wording. */
void wording_add(struct text *t, enum wording wording, const char *text);
/* The enums of the Rust SDK cannot grow, so its later flags are extensions. */
bool wording_is_rust_extension(const struct host_flag *flag);

#endif
