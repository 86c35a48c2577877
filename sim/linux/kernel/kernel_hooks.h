/* kernel_hooks.h - all that the kernel asks of its user, which is sim/linux/library or sim/linux/process. */
#ifndef KERNEL_HOOKS_H
#define KERNEL_HOOKS_H

#include <stddef.h>
#include <stdint.h>

#include "base/common/simulated_linux.h"

struct thread;

/* The calls of files.h for a disk that counts blocks. */
struct block_hooks {
    uint64_t (*count_blocks)(uint64_t id);
    uint64_t (*count_free_blocks)(void);
    uint64_t (*next_hole)(int file, uint64_t offset);
    int (*reserve)(int file, uint64_t start, uint64_t end);
};

struct kernel_hooks {
    /* These end the process, and do not return. `advice` is nullptr for a call that is not simulated at all. */
    void (*panic)(const char *kind, const char *message, bool is_deadlock);
    void (*unsupported)(const char *call, const char *advice);
    void (*shortage)(const char *purpose); /* The real machine lacks memory. */
    void (*exit)(int status);
    /* This is like panic(), but may return if the caller is no thread of the process. */
    void (*fail)(const char *kind, const char *message, bool is_deadlock);
    long (*kill)(int process, int signal); /* An error is a negated errno. */
    void (*note_limit)(const char *limit);

    void *(*try_allocate)(size_t size); /* This is malloc(), but a full heap gives nullptr. */
    const char *full_heap;              /* The message for that case. */
    char *(*stack)(uint32_t index);     /* The lowest address of THREADED_STACK_SIZE bytes. */
    /* The zeroed pages for mmap(). Without free addresses, the first two return nullptr. */
    void *(*take_pages)(size_t size);
    void *(*take_pages_at)(void *at, size_t size);
    const char *mappings_limit; /* The text that note_limit() gets if no address is free. */
    size_t file_mapping_max;    /* A larger mapping gets no addresses beyond the end of its file. */
    void (*release_pages)(void *at, size_t size);
    void (*zero_pages)(void *at, size_t size);
    void (*replace_pages)(void *at, size_t size); /* It also removes the mapping of a file. */

    /* Only an executable has these. Without the first, all files have one mode and the time 0. */
    struct file_attributes (*change_attributes)(uint64_t id, struct file_attributes change);
    bool (*is_implied_directory)(const char *path); /* It exists, although the disk may lack it. */
    /* Reports that such a directory has just been created on the disk. */
    void (*note_implied_directory)(const char *path);
    uint64_t (*next_data)(int file,
                          uint64_t offset);    /* Skips a hole. Without it, holes are read. */
    const struct block_hooks *(*blocks)(void); /* See kernel_blocks(). */
    bool counts_polls_across_waits;
    uint32_t (*prolong_poll)(
        void); /* The current thread polls, and sleeps so many microseconds longer. */

    /* The others may be nullptr. They serve a C library whose threads share one real thread. */
    bool (*has_failed)(void);
    void (*begin_thread)(void), (*end_thread)(void); /* The thread calls these itself. */
    void (*enter_thread)(struct thread *), (*leave_thread)(struct thread *);
    void (*enter_host)(void), (*leave_host)(void); /* raftsim's own code runs between these. */
    bool (*trap_calls)(bool is_on); /* Traps real system calls, and returns the previous state. */
    const char *(*function_of)(struct thread *); /* The innermost one, or nullptr. */
    void (*log_stall)(uint64_t duration_us);
    void (*note_switches)(uint64_t switches, uint64_t locks);   /* The totals after an event. */
    void (*note_early_clock)(void), (*note_early_random)(void); /* There is no kernel_host yet. */
    void (*note_error_output)(const void *bytes, size_t size);
    bool (*note_range_sync)(int file); /* It returns false if nothing else will report the call. */
};

extern const struct kernel_hooks kernel_hooks;

/* Returns nullptr if the files show no holes, and the disk no use. */
static inline const struct block_hooks *kernel_blocks(void) {
    return kernel_hooks.blocks != nullptr ? kernel_hooks.blocks() : nullptr;
}

#define CALL_HOOK(name, arguments)                                                                 \
    (kernel_hooks.name != nullptr ? kernel_hooks.name arguments : (void)0)

#endif
