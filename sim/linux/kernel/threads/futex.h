/* futex.h - futexes carry the locks of executables and of Rust, std::future and std::atomic::wait. */
#ifndef FUTEX_H
#define FUTEX_H

#include <stdint.h>
#include <time.h>

/* It may let other threads run. An error is a negated errno. */
long futex_call(const uint32_t *word, int operation, uint32_t value, const struct timespec *time,
                uint32_t last);

#endif
