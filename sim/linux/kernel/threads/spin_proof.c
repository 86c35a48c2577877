#include "spin_proof.h"

#ifdef __x86_64__

#include <string.h>

#include "linux/kernel/random_bytes.h"

enum {
    /* A counter that stays in memory shows only in the flags. Its parity changes within three laps. */
    EQUAL_LAPS = 4,
    STEPS_MAX = (EQUAL_LAPS + 3) * LAP_STEPS_MAX,
    ARITHMETIC_FLAGS = 0x8d5
};

/* The instructions `syscall` and `pushf` would save the trap flag, which could return at any time. */
bool spin_proof_can_step(const greg_t *registers) {
    const unsigned char *code = (const unsigned char *)registers[REG_RIP];
    return code[0] != 0x9c && (code[0] != 0x0f || code[1] != 0x05);
}

bool spin_proof_has_failed(const struct spin_proof *p) {
    return p->steps >= STEPS_MAX || p->lap_steps == LAP_STEPS_MAX;
}

/* The outermost frame comes first, so the head does not lie in a function that the loop calls. */
static int compare_to_head(const greg_t *registers, const greg_t *head) {
    if (registers[REG_RSP] != head[REG_RSP]) return registers[REG_RSP] > head[REG_RSP] ? -1 : 1;
    if (registers[REG_RIP] != head[REG_RIP]) return registers[REG_RIP] < head[REG_RIP] ? -1 : 1;
    for (int i = 0; i < LAP_REGISTERS; i++)
        if (registers[i] != head[i]) return registers[i] < head[i] ? -1 : 1;
    return 0;
}

static void hash_words(struct spin_proof *p, const void *words, size_t size) {
    for (size_t i = 0; i < size / sizeof(uint64_t); i++) {
        uint64_t state = p->lap_hash ^ ((const uint64_t *)words)[i];
        p->lap_hash = random_step(&state);
    }
}

/* Returns true if the thread is at the head, after enough equal laps. */
static bool completes_proof(struct spin_proof *p, const greg_t *registers) {
    const int order = compare_to_head(registers, p->head);
    if (order > 0) return false;
    p->equal_laps = order < 0 ? 0 : p->lap_hash == p->last_lap_hash ? p->equal_laps + 1 : 1;
    if (p->equal_laps == EQUAL_LAPS) return true;
    memcpy(p->head, registers, sizeof p->head);
    p->last_lap_hash = order < 0 ? 0 : p->lap_hash;
    p->lap_hash = p->lap_steps = 0;
    return false;
}

bool spin_proof_add(struct spin_proof *p, const greg_t *registers,
                    const struct _libc_fpstate *vectors) {
    p->steps++;
    if (completes_proof(p, registers)) return true;
    p->lap[p->lap_steps++] = registers[REG_RIP];
    hash_words(p, registers, sizeof p->head);
    hash_words(p, &(greg_t){registers[REG_EFL] & ARITHMETIC_FLAGS}, sizeof(greg_t));
    hash_words(p, vectors->_st, sizeof vectors->_st);
    hash_words(p, vectors->_xmm, sizeof vectors->_xmm);
    return false;
}

#endif
