#include "thread_pointer.h"

#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/syscall.h>

#include "process_memory.h"

/* glibc's record of a thread has about 2,300 bytes, and the functions that a node may call read only
 * its start: the stack guard, the pointer guard and the thread's id. */
constexpr int RECORD_COPIED = 1024;
constexpr int RECORD_MAX = 4096;
/* The variables of the program's C library, which signal handlers use, lie within this distance of
 * those of the private one. The program's own are large, and start as zeros. */
constexpr int NEIGHBOURS_SIZE = 8192;

static uintptr_t real; /* 0 unless copies are enabled. */
static struct range {
    uintptr_t begin, end;
} record, variables, whole;

static char **copies; /* For each stack. */
static uint32_t copy_count;

#ifdef __x86_64__

static bool has_instruction;

uintptr_t pointer_get(void) {
    uintptr_t pointer;
    __asm__ volatile("mov %%fs:0, %0" : "=r"(pointer));
    return pointer;
}

static void set(uintptr_t pointer) {
    enum { SET_FS = 0x1002 /* ARCH_SET_FS */ };
    if (has_instruction) __asm__ volatile("wrfsbase %0" : : "r"(pointer) : "memory");
    else REAL(arch_prctl, SET_FS, pointer);
}

/* Code reads the pointer from the word to which it points. */
static void prepare(uintptr_t pointer) {
    enum { FSGSBASE = 2 /* HWCAP2_FSGSBASE */ };
    has_instruction = (getauxval(AT_HWCAP2) & FSGSBASE) != 0;
    *(uintptr_t *)pointer = pointer;
}

#else

uintptr_t pointer_get(void) {
    uintptr_t pointer;
    __asm__ volatile("mrs %0, tpidr_el0" : "=r"(pointer));
    return pointer;
}

static void set(uintptr_t pointer) {
    __asm__ volatile("msr tpidr_el0, %0" : : "r"(pointer) : "memory");
}

/* The two words at the pointer lead to the dynamic linker's table of modules. */
static void prepare(uintptr_t pointer) {
    memcpy((void *)pointer, (const void *)real, 2 * sizeof(uintptr_t));
}

#endif

/* On x86-64 the variables lie below the pointer and the record above it, and on AArch64 vice versa. */
void pointer_enable(const char *libc_variables, size_t size) {
    uintptr_t (*real_self)(void);
    *(void **)&real_self = dlsym(RTLD_NEXT, "pthread_self");
    const uintptr_t begin = (uintptr_t)libc_variables, end = begin + size;
    real = pointer_get();
    record = (struct range){real_self(), real_self() + RECORD_COPIED};
    if (begin < real) {
        variables =
            (struct range){begin, real - end < NEIGHBOURS_SIZE ? real : end + NEIGHBOURS_SIZE};
        whole = (struct range){begin, real + RECORD_MAX};
    } else {
        variables =
            (struct range){begin - real < NEIGHBOURS_SIZE ? real : begin - NEIGHBOURS_SIZE, end};
        whole = (struct range){record.begin, end};
    }
}

static void copy(uintptr_t pointer, struct range range) {
    memcpy((void *)(pointer + range.begin - real), (const void *)range.begin,
           range.end - range.begin);
}

/* The copies are taken in the order of the stacks, so their addresses do not depend on when the
 * observer first runs. */
uintptr_t pointer_create(uint32_t stack_index) {
    constexpr int ALIGNMENT = 64;
    if (real == 0) return 0;
    const size_t below = (real - whole.begin + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    if (copies == nullptr) copies = (char **)malloc(SCHEDULER_STACKS * sizeof *copies);
    for (; copy_count <= stack_index; copy_count++) {
        copies[copy_count] = memory_take_pages(below + whole.end - real);
        if (copies[copy_count] == nullptr)
            threaded_panic("too many threads", "the mappings leave no room for another thread");
    }
    const uintptr_t pointer = (uintptr_t)copies[stack_index] + below;
    copy(pointer, record);
    copy(pointer, variables);
    prepare(pointer);
    return pointer;
}

void pointer_enter(uintptr_t pointer) {
    if (pointer != 0) set(pointer);
}

void pointer_leave(uintptr_t pointer) {
    if (pointer != 0) set(real);
}
