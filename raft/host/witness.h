/* witness.h - a file that says how much of the write-ahead log was durable, so that a start can
 * distinguish a corrupt log from a torn tail.
 *
 *     append a record --> sync the log --> replace the witness --> acknowledge the record
 *
 * A log that ends before the witnessed record has lost durable data. The witness also holds term and
 * vote, because a node that loses those must not start again. It is replaced atomically, so it is
 * never torn, and any defect in it is corruption. */
#ifndef WITNESS_H
#define WITNESS_H

#include <raftsim/record_log.h>

/* It is smaller than any record of the log, so a misplaced sector of the log is not taken for it. */
struct witness {
    uint64_t serial; /* The last record that is known to be durable; 0: none. */
    uint64_t term;
    uint32_t vote, damages;
};

/* Returns 0, -EBADMSG if the file is corrupt, or another negated errno. Close `file` in any case. The
 * file is validated first, because record_log_open() would cut off a corrupt record. */
static inline int witness_open(struct record_log *file, struct host *host, struct witness *out) {
    struct raftsim_buffer bytes = {0};
    *file = (struct record_log){.file = -1};
    const int raw = host->open(host, "witness", HOST_CREATE);
    if (raw < 0) return raw;
    int result = raftsim_read_all(host, raw, &bytes);
    host->close(host, raw);
    if (bytes.size > 0) {
        const bool is_intact = record_log_intact_size(&bytes) == bytes.size &&
                               raftsim_get_u32(bytes.bytes) == sizeof *out;
        if (is_intact) memcpy(out, bytes.bytes + RECORD_HEADER_SIZE, sizeof *out);
        else result = -EBADMSG;
    }
    free(bytes.bytes);
    return result < 0 ? result : record_log_open(file, host, "witness");
}

/* Blocks until the new witness is durable. */
static inline int witness_write(struct record_log *file, const struct witness *witness) {
    return record_log_rewrite(file, &(struct record){witness, sizeof *witness}, 1);
}

#endif
