/* segment.h - the head of a packet that carries TCP or UDP between simulated processes. Its bytes follow it. */
#ifndef SEGMENT_H
#define SEGMENT_H

#include <stdint.h>

struct endpoint {
    uint32_t address, port, process; /* In the byte order of the processor. */
};

enum segment_kind {
    SEGMENT_OPEN,
    SEGMENT_ACCEPT,
    SEGMENT_DATA, /* Without bytes, it only asks for an acknowledgement. */
    SEGMENT_CLOSE,
    SEGMENT_ACK,
    SEGMENT_GAP, /* It acknowledges, and asks for all later bytes again. */
    SEGMENT_RESET,
    SEGMENT_DATAGRAM
};

struct segment {
    uint8_t target_process, kind;
    char mark[6];
    struct endpoint source, target;
    uint64_t source_token, target_token;
    uint64_t position, received, consumed;
};

#endif
