/* random_bytes.c - rand() and its relatives need no replacement, because their state is global. */
#include "random_bytes.h"

#include <errno.h>
#include <string.h>
#include <sys/random.h>

#include "linux/kernel/threads/scheduler.h"

/* Quiet code has a stream of its own, so that it does not shift the other. */
static uint64_t state, quiet_state, kernel_seed;

void random_start(uint64_t seed) {
    state = random_step(&seed);
    quiet_state = random_step(&seed);
    kernel_seed = random_step(&seed);
}

uint64_t random_for(uint64_t subject) { return random_step(&(uint64_t){kernel_seed + subject}); }

static uint64_t next(void) {
    if (kernel_host == nullptr) CALL_HOOK(note_early_random, ());
    return random_step(scheduler_is_quiet() ? &quiet_state : &state);
}

void random_bytes(void *bytes, size_t size) {
    for (size_t done = 0; done < size; done += sizeof(uint64_t)) {
        const uint64_t word = next();
        memcpy((char *)bytes + done, &word, size - done < sizeof word ? size - done : sizeof word);
    }
}
REPLACES void arc4random_buf(void *bytes, size_t size);
REPLACES void arc4random_buf(void *bytes, size_t size) { random_bytes(bytes, size); }

REPLACES ssize_t getrandom(void *bytes, size_t size, unsigned flags) {
    enum { INSECURE = 4 /* GRND_INSECURE, which excludes GRND_RANDOM. */ };
    if (flags >= (INSECURE | GRND_RANDOM)) {
        errno = EINVAL;
        return -1;
    }
    random_bytes(bytes, size);
    return (ssize_t)size;
}

REPLACES int getentropy(void *bytes, size_t size) {
    constexpr int ENTROPY_MAX = 256;
    if (size > ENTROPY_MAX) {
        errno = EIO;
        return -1;
    }
    random_bytes(bytes, size);
    return 0;
}

REPLACES uint32_t arc4random(void);
REPLACES uint32_t arc4random(void) { return (uint32_t)next(); }

REPLACES uint32_t arc4random_uniform(uint32_t bound);
REPLACES uint32_t arc4random_uniform(uint32_t bound) {
    return bound > 0 ? (uint32_t)(next() % bound) : 0;
}

/* std::random_device of libstdc++ would use the instruction RDSEED. These are its _M_getval(), and
 * its _M_init() for both kinds of std::string, and _M_fini(). */
REPLACES_ALSO(arc4random, _ZNSt13random_device9_M_getvalEv);

REPLACES void _ZNSt13random_device7_M_finiEv(void);
REPLACES void _ZNSt13random_device7_M_finiEv(void) {}
REPLACES_ALSO(_ZNSt13random_device7_M_finiEv, _ZNSt13random_device7_M_initERKSs);
REPLACES_ALSO(_ZNSt13random_device7_M_finiEv,
              _ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE);

/* Its entropy() would read what _M_init() has not written. */
REPLACES double _ZNKSt13random_device13_M_getentropyEv(void);
REPLACES double _ZNKSt13random_device13_M_getentropyEv(void) { return 0; }
