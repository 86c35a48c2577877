/* timed_tears.h - builds a short timed scenario around one torn write of a store's recording.
 *
 * A hung disk holds the write of a put until the crash, so that the tear needs no exact time. Each follower gets that
 * crash. After a further put, all nodes crash, and the followers show without their leader what they have recovered. */
#ifndef TIMED_TEARS_H
#define TIMED_TEARS_H

#include "search/shrink/record/recording.h"

/* Builds the scenario for the recording's nth most frequent kind of tear, from 0. Returns false if there is none. n1
 * stands for the leader (timed_follow.h). The scenario need not fail. */
[[nodiscard]] bool timed_tears_isolate(const struct recording *recording, const char *node,
                                       size_t index, struct scenario *out);

#endif
