/* spin_proof.h - decides from single steps on x86-64 whether a thread is in a loop that changes nothing.
 *
 * A thread that passes through the same registers in several laps would never leave the loop by itself, so the
 * number of its laps does not matter. The proof ends at the head of the loop, a state that does not depend on
 * where the steps began. */
#ifndef SPIN_PROOF_H
#define SPIN_PROOF_H

#include <stdint.h>
#include <ucontext.h>

#ifdef __x86_64__

constexpr int LAP_STEPS_MAX = 512;
constexpr int LAP_REGISTERS = REG_RIP + 1;

/* It begins as zeros. */
struct spin_proof {
    greg_t head[LAP_REGISTERS];
    uint32_t steps, lap_steps, equal_laps;
    uint64_t lap_hash, last_lap_hash;
    greg_t lap[LAP_STEPS_MAX]; /* The addresses of the instructions since the head. */
};

bool spin_proof_can_step(const greg_t *registers);
bool spin_proof_has_failed(const struct spin_proof *);
/* Takes the state after a step. Returns true if that completes the proof. REQUIRES: it has not failed. */
[[nodiscard]] bool spin_proof_add(struct spin_proof *, const greg_t *registers,
                                  const struct _libc_fpstate *vectors);

#endif
#endif
