/* request.h - what a client and a server send each other, each in one datagram.
 *
 * Every number that is sent or stored is little-endian. Its type is an array of bytes, so that the
 * structs have no padding, and a missing conversion does not compile. */
#ifndef REQUEST_H
#define REQUEST_H

#include <stdint.h>
#include <stdlib.h>

struct le32 {
    uint8_t bytes[4];
};

struct le64 {
    uint8_t bytes[8];
};

static inline struct le32 to_le32(uint32_t n) {
    struct le32 le;
    for (int i = 0; i < 4; i++) le.bytes[i] = (uint8_t)(n >> 8 * i);
    return le;
}

static inline struct le64 to_le64(uint64_t n) {
    struct le64 le;
    for (int i = 0; i < 8; i++) le.bytes[i] = (uint8_t)(n >> 8 * i);
    return le;
}

static inline uint32_t from_le32(struct le32 le) {
    uint32_t n = 0;
    for (int i = 0; i < 4; i++) n |= (uint32_t)le.bytes[i] << 8 * i;
    return n;
}

static inline uint64_t from_le64(struct le64 le) {
    uint64_t n = 0;
    for (int i = 0; i < 8; i++) n |= (uint64_t)le.bytes[i] << 8 * i;
    return n;
}

enum { KEY_SIZE = 32, VALUE_SIZE = 64 }; /* With a 0 at the end. */

enum request_type { REQUEST_SESSION, REQUEST_PUT, REQUEST_GET };

/* The log stores a request in this form too. */
struct request {
    struct le64 id; /* A random number, which the reply repeats. */
    struct le32 type;
    struct le32 port;            /* Where the client waits; set by the server. */
    struct le64 session, serial; /* Put: a retry keeps them, and is executed once. */
    char key[KEY_SIZE], value[VALUE_SIZE];
};

enum reply_status {
    REPLY_DONE,
    REPLY_ASK_LEADER, /* `leader` is the server to ask, if it is known. */
    REPLY_UNKNOWN,    /* The session has expired: the put may or may not have been executed. */
    REPLY_FULL,       /* There is no room for another key. */
    REPLY_INVALID     /* The request is malformed: its key or value is too long, for example. */
};

struct reply {
    struct le64 id;
    struct le32 status, leader;
    struct le64 session;    /* The session that was opened. */
    struct le64 version;    /* Get: how often the key was put; 0: never. */
    char value[VALUE_SIZE]; /* Get. */
};

/* The port or id that an argument names; 0: none. */
static inline uint16_t number_of(const char *argument) {
    char *end;
    long number = strtol(argument, &end, 10);
    return *end == 0 && number > 0 && number <= UINT16_MAX ? (uint16_t)number : 0;
}

#endif
