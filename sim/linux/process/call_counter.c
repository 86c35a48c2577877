#include "call_counter.h"

#include <string.h>
#include <sys/mman.h>

#include "program_clocks.h"
#include "program_memory.h"

constexpr int JUMP = 0xe9;
constexpr int JUMP_SIZE = 5;
constexpr int DETOUR_SIZE = 128;

/* It changes only the flags, which are free at the start of a function. Its constant becomes the counter's address. */
extern const char counter_code[], counter_after_address[], counter_end[];
__asm__(".pushsection .rodata\n"
        "counter_code: push %rax; movabs $0, %rax\n"
        "counter_after_address: incq (%rax); cmpq $4096, (%rax); jb 1f\n"
        "    push %rcx; push %r11; mov $24, %eax; syscall; pop %r11; pop %rcx\n"
        "1:  pop %rax\n"
        "counter_end:\n"
        ".popsection");

/* ---- instructions ---- */

/* The size of a ModRM byte, with its SIB byte and its displacement. 0: the operand is relative to the instruction. */
static size_t operand_size(const uint8_t *at) {
    constexpr int REGISTER = 3;
    constexpr int HAS_SIB = 4;
    constexpr int NO_BASE = 5;
    const unsigned mode = at[0] >> 6, base = at[0] & 7;
    if (mode == REGISTER) return 1;
    if (mode == 0 && base == NO_BASE) return 0;
    const size_t size = base == HAS_SIB ? 2 : 1;
    if (mode == 0) return base == HAS_SIB && (at[1] & 7) == NO_BASE ? size + 4 : size;
    return size + (mode == 1 ? 1 : 4);
}

/* Returns 0 unless the instruction works at any address, and is of a kind with which compilers begin functions. */
static size_t movable_size(const uint8_t *start) {
    const uint8_t *at = start;
    if (*at == 0x64 || *at == 0xf3) at++; /* These are %fs and the prefix of ENDBR64. */
    const bool is_wide = (*at & 0xf8) == 0x48;
    if ((*at & 0xf0) == 0x40) at++; /* REX */
    const uint8_t opcode = *at++;
    size_t constant = 0;
    if ((opcode & 0xf0) == 0x50 || opcode == 0x90) return (size_t)(at - start); /* PUSH, POP, NOP */
    if ((opcode & 0xf8) == 0xb8) return (size_t)(at - start) + (is_wide ? 8 : 4); /* MOV */
    if (opcode == 0x0f && (*at == 0x1e || *at == 0x1f || *at == 0xb6 || *at == 0xb7))
        at++; /* ENDBR64, NOP, MOVZX */
    else if (opcode == 0x80 || opcode == 0x83 || (opcode == 0xf6 && (*at & 0x38) == 0))
        constant = 1; /* Arithmetic and TEST. */
    else if (opcode == 0x81 || (opcode == 0xf7 && (*at & 0x38) == 0)) constant = 4;
    else if ((opcode & 0xc4) != 0 && (opcode < 0x84 || opcode > 0x8b) && opcode != 0x8d)
        return 0; /* It is no arithmetic, TEST, XCHG, MOV or LEA. */
    const size_t operand = operand_size(at);
    return operand > 0 ? (size_t)(at - start) + operand + constant : 0;
}

static bool is_near(const uint8_t *a, const uint8_t *b) {
    const int64_t distance = (int64_t)((uint64_t)a - (uint64_t)b);
    return distance > INT32_MIN + PAGE_BYTES && distance < INT32_MAX - PAGE_BYTES;
}

/* Ends a jump with its operand. */
static uint8_t *write_target(uint8_t *at, const uint8_t *target) {
    const int32_t distance = (int32_t)((uint64_t)target - (uint64_t)at - sizeof distance);
    return mempcpy(at, &distance, sizeof distance);
}

/* Copies one instruction, and advances both places. A short conditional jump becomes a long one. */
static bool move_instruction(const uint8_t **from, uint8_t **to) {
    const uint8_t *at = *from;
    if ((at[0] & 0xf0) == 0x70 && (int8_t)at[1] >= JUMP_SIZE) {
        *from += 2;
        *to = mempcpy(*to, (uint8_t[]){0x0f, (uint8_t)(at[0] + 0x10)}, 2);
        *to = write_target(*to, *from + at[1]);
        return true;
    }
    const size_t size = movable_size(at);
    *from += size;
    *to = mempcpy(*to, at, size);
    return size > 0;
}

/* ---- detours ---- */

/* A program with fixed addresses begins at 4 MiB, which is too far from the vDSO for a jump. */
static struct spare_code *map_low_page(void) {
    constexpr int ADDRESS = 2 << 20;
    static struct spare_code low;
    if (low.next == nullptr &&
        memory_map(ADDRESS, PAGE_BYTES, PROT_READ | PROT_WRITE | PROT_EXEC,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0) == ADDRESS)
        low = (struct spare_code){(uint8_t *)ADDRESS, (uint8_t *)ADDRESS + PAGE_BYTES};
    return &low;
}

bool call_counter_install(uint8_t *function) {
    struct spare_code *room =
        (uint64_t)function < INT32_MAX ? map_low_page() : &program_clocks_spare;
    if ((uint64_t)room->end - (uint64_t)room->next < DETOUR_SIZE || !is_near(room->next, function))
        return false;
    const uint64_t *counter = program_clocks_call_count();
    uint8_t *to = mempcpy(room->next, counter_code, (uint64_t)counter_end - (uint64_t)counter_code);
    memcpy(room->next + ((uint64_t)counter_after_address - (uint64_t)counter_code) - sizeof counter,
           (const void *)&counter, sizeof counter);
    const uint8_t *from = function;
    while (from < function + JUMP_SIZE)
        if (!move_instruction(&from, &to)) return false;
    *to = JUMP;
    to = write_target(to + 1, from);
    assert(to <= room->next + DETOUR_SIZE);
    *function = JUMP;
    write_target(function + 1, room->next);
    room->next += DETOUR_SIZE;
    return true;
}
