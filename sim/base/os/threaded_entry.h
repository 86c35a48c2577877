/* threaded_entry.h - the interface between the program and the runtime of sim/linux, which has a C
 * library of its own and sees none of the program's symbols. Both are built together. */
#ifndef THREADED_ENTRY_H
#define THREADED_ENTRY_H

#include <link.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>

#include "base/common/usage.h"

/* The program sends this signal whenever it has used THREADED_TICK_MS of CPU time. */
constexpr int THREADED_TICK_SIGNAL = SIGPROF;
constexpr int THREADED_TICK_MS = 50;

struct threaded_services {
    /* The readable name of the function that starts at this address; nullptr in a system library. It is
     * valid for ever. */
    const char *(*function_name)(uintptr_t address);
    /* The real thread's variables of a module with thread-local storage. */
    void *(*thread_storage)(size_t module);
    /* dl_iterate_phdr() for the namespace of the program. */
    int (*visit_objects)(int (*visit)(struct dl_phdr_info *, size_t, void *), void *context);
    void (*start_ticks)(void);         /* Does nothing if this process already gets them. */
    volatile char *traps_system_calls; /* system_call_trap.h; start_ticks() renews it in a child. */
    /* The program's hooks of LLVM's SanitizerCoverage; nullptr if it has none. */
    void (*add_counters)(char *begin, char *end);
    void (*add_counted_code)(const uintptr_t *begin, const uintptr_t *end);
    void (*note_limit)(const char *limit); /* See sim/base/common/limit.h. */
    /* These two end the program. */
    void (*refuse)(const char *reason); /* A constructor or a destructor has failed. */
    void (*shortage)(const char *purpose);
};

/* What the library under test exports. */
struct threaded_exports {
    const void *declaration; /* raftsim_threaded */
    const char *name;        /* "raftsim_host" or "raftsim_machine" */
    const void *symbol;
};

/* The runtime exports this as `raftsim_runtime`. */
struct threaded_entry {
    void (*prepare)(const struct threaded_services *); /* Before the library is loaded. */
    /* After that. Returns the implementation that the simulator calls, or nullptr and the reason. */
    const void *(*adopt)(const struct threaded_exports *, char *error, size_t size);
    /* For a signal handler with SA_NODEFER. Does not return if the signal ends a simulated thread. */
    void (*signal)(int number, const siginfo_t *, void *context);
    void (*unload)(void); /* Restores the globals, for the destructors of the libraries. */
    /* True if the runs so far, in any worker, had several threads and almost no preemption points. */
    bool (*lacks_preemption_points)(void);
    usage_measure *measure;
};

#endif
