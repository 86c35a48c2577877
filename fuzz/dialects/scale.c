/* scale.c - dialects of a node whose log is old, and whose state is too large for its memory. */
#include "hooks.h"

/* The entries of a run soon cross 2^32. wrapper.c adds the origin to what the core reports. */
static void declare_first_index(struct host_impl *impl) {
    impl->first_index = ((uint64_t)1 << 32) - 8;
}
const struct hooks high_indexes = {.declare = declare_first_index};

static void declare_reads(struct host_impl *impl) {
    impl->capabilities |= HOST_SLOW_READS;
    if (impl->capabilities & HOST_FILE_ERRORS) impl->capabilities |= HOST_LASTING_ERRORS;
}

/* `index` is the file that the core has written last. It may have been closed since, so only EIO counts. */
static bool read_before_send(struct layer *l, struct item *item) {
    unsigned char bytes[1000];
    if (item->type == CALL_WRITE) l->index = (uint64_t)item->file;
    if (message_of(item, CALL_SEND, RAFT_CHUNK) == nullptr) return false;
    size_t size = config_of(l)->chunk_max < sizeof bytes ? config_of(l)->chunk_max : sizeof bytes;
    if (host_of(l)->pread(host_of(l), (int)l->index, bytes, size, 0) != -EIO) return false;
    raftsim_check(&l->wrapper->sim, -EIO, "read the snapshot");
    return true;
}
const struct hooks reads_chunks = {.take = read_before_send, .declare = declare_reads};
