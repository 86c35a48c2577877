/* fiber_context.c - saves the registers that a callee must preserve, for x86-64 and AArch64.
 *
 * A new context returns into fiber_entry, whose unwind table marks the end of the stack. */
#include "fiber_context.h"

#include <string.h>
#include <ucontext.h>

void fiber_entry(void);

#define FUNCTION(name, body)                                                                       \
    __asm__(".pushsection .text\n.p2align 4\n.globl " #name "\n.hidden " #name "\n.type " #name    \
            ", %function\n" #name ":\n" body ".size " #name ", . - " #name "\n.popsection")

#ifdef __x86_64__

enum { SAVED_WORDS = 7, FUNCTION_WORD = 4 /* rbx */, RETURN_WORD = 6 };

FUNCTION(fiber_switch, "push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15\n"
                       "mov %rsp, (%rdi); mov %rsi, %rsp\n"
                       "pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp\n"
                       "ret\n");
FUNCTION(fiber_entry, ".cfi_startproc; .cfi_undefined rip; call *%rbx; ud2; .cfi_endproc\n");

uintptr_t fiber_interrupted_stack(const void *signal_context) {
    return (uintptr_t)((const ucontext_t *)signal_context)->uc_mcontext.gregs[REG_RSP];
}

void fiber_undo_wild_call(void *signal_context, uintptr_t fault_address) {
    greg_t *registers = ((ucontext_t *)signal_context)->uc_mcontext.gregs;
    if ((uintptr_t)registers[REG_RIP] != fault_address) return;
    registers[REG_RIP] = *(const greg_t *)registers[REG_RSP] - 1;
    registers[REG_RSP] += (greg_t)sizeof(greg_t);
}

#else

enum { SAVED_WORDS = 20, FUNCTION_WORD = 0 /* x19 */, RETURN_WORD = 11 /* x30 */ };

#define EACH_PAIR(operation)                                                                       \
    operation " x19, x20, [sp, 0]\n" operation " x21, x22, [sp, 16]\n" operation                   \
              " x23, x24, [sp, 32]\n" operation " x25, x26, [sp, 48]\n" operation                  \
              " x27, x28, [sp, 64]\n" operation " x29, x30, [sp, 80]\n" operation                  \
              " d8, d9, [sp, 96]\n" operation " d10, d11, [sp, 112]\n" operation                   \
              " d12, d13, [sp, 128]\n" operation " d14, d15, [sp, 144]\n"
#define SAVE_REGISTERS "sub sp, sp, 160\n" EACH_PAIR("stp")
#define LOAD_REGISTERS EACH_PAIR("ldp") "add sp, sp, 160\n"

FUNCTION(fiber_switch,
         SAVE_REGISTERS "mov x2, sp\n str x2, [x0]\n mov sp, x1\n" LOAD_REGISTERS "ret\n");
FUNCTION(fiber_entry, ".cfi_startproc\n .cfi_undefined x30\n blr x19\n brk 0\n .cfi_endproc\n");

uintptr_t fiber_interrupted_stack(const void *signal_context) {
    return ((const ucontext_t *)signal_context)->uc_mcontext.sp;
}

void fiber_undo_wild_call(void *signal_context, uintptr_t fault_address) {
    constexpr int LINK_REGISTER = 30;
    constexpr int INSTRUCTION_SIZE = 4;
    mcontext_t *machine = &((ucontext_t *)signal_context)->uc_mcontext;
    if (machine->pc == fault_address) machine->pc = machine->regs[LINK_REGISTER] - INSTRUCTION_SIZE;
}

#endif

void *fiber_make(void *top, void (*function)(void)) {
    uintptr_t *saved = (uintptr_t *)top - SAVED_WORDS;
    memset(saved, 0, SAVED_WORDS * sizeof *saved);
    saved[FUNCTION_WORD] = (uintptr_t)function;
    saved[RETURN_WORD] = (uintptr_t)fiber_entry;
    return saved;
}
