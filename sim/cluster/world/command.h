/* command.h - the names of clients' operations, which commands and reads carry. */
#ifndef COMMAND_H
#define COMMAND_H

#include <stdint.h>

/* The name of an operation: its client, and its number, counted from 1. */
static inline uint64_t command_of(uint32_t client, uint64_t number) {
    return (uint64_t)client << 48 | number;
}
static inline uint32_t client_of(uint64_t command) { return (uint32_t)(command >> 48); }
static inline uint64_t number_of(uint64_t command) { return command & (((uint64_t)1 << 48) - 1); }

/* An entry that the statement `start` does not name has this client, and a number that follows from its term and its index. */
constexpr uint32_t CLIENT_PRELOADED = UINT16_MAX;
constexpr int PRELOADED_INDEX_BITS = 24;
static inline uint64_t command_preloaded(uint64_t term, uint64_t index) {
    return command_of(CLIENT_PRELOADED, term << PRELOADED_INDEX_BITS | index);
}

#endif
