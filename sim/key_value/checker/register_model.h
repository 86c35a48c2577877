/* register_model.h - the specification of one key. */
#ifndef REGISTER_MODEL_H
#define REGISTER_MODEL_H

#include "key_value/history/kv_operation.h"

enum register_effect {
    REGISTER_WRITE,   /* It sets `value`, which may be KV_ABSENT. */
    REGISTER_SWAP,    /* It finds `expected`, and sets `value`. */
    REGISTER_READ,    /* It finds `expected`. */
    REGISTER_MISMATCH /* It finds anything else. */
};

struct register_call {
    kv_id id;
    enum register_effect effect;
    uint32_t value, expected;
    /* It may take effect at any time after it has begun, or never. Such a read says nothing. */
    bool is_optional;
    uint64_t begun, ended;
    uint64_t revision; /* The writes that have one take effect in that order. */
};

struct register_step {
    bool is_legal;  /* The call can have its result while the key has that value. */
    bool writes;    /* It is no mere read, even if the value stays. */
    uint32_t value; /* The value afterwards. */
};

static inline struct register_step register_step(uint32_t value, const struct register_call *c) {
    switch (c->effect) {
    case REGISTER_WRITE: return (struct register_step){true, true, c->value};
    case REGISTER_SWAP: return (struct register_step){value == c->expected, true, c->value};
    case REGISTER_READ: return (struct register_step){value == c->expected, false, value};
    case REGISTER_MISMATCH: break;
    }
    return (struct register_step){value != c->expected, false, value};
}

#endif
