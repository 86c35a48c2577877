/* kv_payload.h - the strings that a key-value store gets. A value is its name, such as "v17", followed by
 * letters that depend on that name, so that every byte of it can be verified. */
#ifndef KV_PAYLOAD_H
#define KV_PAYLOAD_H

#include "key_value/history/kv_history.h"
#include "node/host/arena.h"
#include "node/host/payload.h"
#include "raftsim/host.h"

/* The strings of the result are borrowed from `memory`. */
struct host_kv_request kv_payload_request(const struct payload_sizes *sizes,
                                          const struct kv_history *h, kv_id id,
                                          struct arena *memory);

/* These return a number, KV_ABSENT for nullptr, or KV_GARBAGE, which they describe in `note`. */
uint32_t kv_payload_key(const char *key, char note[KV_NOTE_SIZE]);
uint32_t kv_payload_value(const struct payload_sizes *sizes, const char *bytes, size_t size,
                          char note[KV_NOTE_SIZE]);

#endif
