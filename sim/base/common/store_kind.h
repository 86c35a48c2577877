/* store_kind.h - the kinds of files that raftsim writes, and how it recognises its own.
 *
 * Users write and edit some of these kinds too. Such a file ends with a comment, its seal, which has
 * a checksum of all bytes before it. Any edit breaks the seal. */
#ifndef STORE_KIND_H
#define STORE_KIND_H

#include <stddef.h>

/* Each kind needs a case in tests/cli/user_files. */
enum store_kind {
    STORE_NEW,    /* It replaces no file. */
    STORE_UPDATE, /* The caller has read the file, and its job is to change it. */
    STORE_SAVED_RUN,
    STORE_SCENARIO, /* Of a finding, or of `shrink`. */
    STORE_EXPORT,
    STORE_JUNIT,
    STORE_SUMMARY,
    STORE_REPORT,
    STORE_PLAY,
    STORE_GALLERY,
    STORE_OVERVIEW,
    STORE_MERMAID,
    STORE_PERFETTO,
    STORE_RAFT_TRACE,
    STORE_SHIVIZ,
    STORE_KIND_COUNT
};

constexpr int STORE_SEAL_SIZE = 128;

/* Returns nullptr if a file with these bytes may be replaced by one of the kind, or else why not. */
const char *store_kind_refusal(enum store_kind kind, const char *bytes, size_t size);
/* True if the kind may also go to a device, a pipe or a standard stream. */
bool store_kind_can_stream(enum store_kind kind);

bool store_kind_is_sealed(enum store_kind kind);
/* Writes the line that follows these bytes, which end with a newline. REQUIRES: a sealed kind. */
void store_kind_seal(enum store_kind kind, const char *bytes, size_t size,
                     char seal[STORE_SEAL_SIZE]);
/* True if the text of a comment is that of a seal, whether or not it is broken. */
bool store_kind_is_seal(const char *comment);

#endif
