/* threaded_library.c - the runtime --> a file in memory --> dlmopen --> the library beside it. */
#include "threaded_library.h"

#include <stdio.h>

#include "elf_symbol.h"

static const char marker[] = "raftsim_threaded";

bool threaded_library_is(const char *path) { return elf_symbol_is_exported(path, marker); }

#if !HAS_THREADED_RUNTIME

const void *threaded_library_open(const char *path, const char *symbol, char *error, size_t size) {
    (void)path, (void)symbol;
    snprintf(error, size, "it uses raftsim/threaded.h, which needs glibc on x86-64 or AArch64");
    return nullptr;
}

void threaded_library_offer_signal(int number, siginfo_t *info, void *context) {
    (void)number, (void)info, (void)context;
}

void threaded_library_intercept_faults(void) {}

void threaded_library_measure(const struct host_impl *impl, void *node, struct usage *out) {
    (void)impl, (void)node, (void)out;
}

const char *threaded_library_without_preemption(void) { return nullptr; }

const char *threaded_library_path(size_t number) {
    (void)number;
    return nullptr;
}

const struct link_map *threaded_library_files(size_t number) {
    (void)number;
    return nullptr;
}

#else

#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/common/limit.h"
#include "base/common/shortage.h"
#include "function_name.h"
#include "system_call_trap.h"
#include "threaded_entry.h"

extern const unsigned char threaded_runtime[];
extern const size_t threaded_runtime_size;

/* Each takes address space of its own, and some of the dynamic linker's static TLS. */
constexpr int RUNTIMES_MAX = 8;
static const struct threaded_entry *runtimes[RUNTIMES_MAX];
static char library_paths[RUNTIMES_MAX][PATH_MAX];
static struct link_map *library_files[RUNTIMES_MAX];
static size_t runtime_count;
static char operation[PATH_MAX]; /* The loading or unloading that is in progress, for refuse(). */

/* ---- signals ---- */

void threaded_library_offer_signal(int number, siginfo_t *info, void *context) {
    for (size_t i = 0; i < runtime_count; i++) runtimes[i]->signal(number, info, context);
}

static struct sigaction displaced[NSIG];

/* The instruction faults again, and the signal then reaches the displaced handler. A trap need not. */
static void intercept_fault(int number, siginfo_t *info, void *context) {
    threaded_library_offer_signal(number, info, context);
    sigaction(number, &displaced[number], nullptr);
    if (number == SIGTRAP || info->si_code <= 0) raise(number);
}

void threaded_library_intercept_faults(void) {
    static const int faults[] = {SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP};
    static char stack[1 << 16];
    const struct sigaction action = {.sa_sigaction = intercept_fault,
                                     .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER};
    if (runtime_count == 0) return;
    sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = sizeof stack}, nullptr);
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++)
        sigaction(faults[i], &action, &displaced[faults[i]]);
}

static bool has_ticks;

static void forget_ticks(void) { has_ticks = false; } /* A child inherits no timer. */

/* A tick may interrupt a node in Go, whose runtime requires SA_ONSTACK. */
static void start_ticks(void) {
    const struct timeval period = {.tv_usec = THREADED_TICK_MS * 1000};
    const struct sigaction action = {.sa_sigaction = threaded_library_offer_signal,
                                     .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
    if (has_ticks) return;
    has_ticks = true;
    system_call_trap_install(threaded_library_offer_signal);
    sigaction(THREADED_TICK_SIGNAL, &action, nullptr);
    setitimer(ITIMER_PROF, &(struct itimerval){period, period}, nullptr);
}

/* ---- the other services ---- */

/* NOLINTNEXTLINE(bugprone-reserved-identifier): the ABI of thread-local storage defines it. */
void *__tls_get_addr(const size_t module_and_offset[2]);

static void *thread_storage(size_t module) { return __tls_get_addr((size_t[]){module, 0}); }

/* dl_iterate_phdr() takes the namespace from its return address, so this must not be a tail call. */
static int visit_objects(int (*visit)(struct dl_phdr_info *, size_t, void *), void *context) {
    const volatile int result = dl_iterate_phdr(visit, context);
    return result;
}

/* The dynamic linker cannot be left in the middle of a constructor, except by ending the process. */
static void refuse(const char *reason) {
    constexpr int EXIT_INVALID_INPUT = 2;
    fprintf(stderr, "raftsim: cannot %s: %s\n", operation, reason);
    _exit(EXIT_INVALID_INPUT);
}

/* NOLINTBEGIN(bugprone-reserved-identifier): LLVM chose the names. */
void __sanitizer_cov_8bit_counters_init(char *begin, char *end) __attribute__((weak));
void __sanitizer_cov_pcs_init(const uintptr_t *begin, const uintptr_t *end) __attribute__((weak));
/* NOLINTEND(bugprone-reserved-identifier) */

static const struct threaded_services services = {.function_name = function_name_at,
                                                  .thread_storage = thread_storage,
                                                  .visit_objects = visit_objects,
                                                  .start_ticks = start_ticks,
                                                  .traps_system_calls = &system_call_trap_is_on,
                                                  .add_counters =
                                                      __sanitizer_cov_8bit_counters_init,
                                                  .add_counted_code = __sanitizer_cov_pcs_init,
                                                  .note_limit = limit_note,
                                                  .refuse = refuse,
                                                  .shortage = shortage_exit};

/* ---- loading ---- */

/* The destructors of the libraries follow, and those of the program come last. */
static void unload_all(void) {
    for (size_t i = 0; i < runtime_count; i++) runtimes[i]->unload();
    snprintf(operation, sizeof operation, "unload a library with threads");
    system_call_trap_install(threaded_library_offer_signal);
    system_call_trap_is_on = 1;
}

__attribute__((destructor)) static void end_trap(void) { system_call_trap_is_on = 0; }

/* Returns the handle, or nullptr and the reason. A debugger opens the path, too, so it has no "self". */
static void *load_runtime(char *error, size_t size) {
    static char path[64];
    if (path[0] == 0) {
        int file = memfd_create("raftsim-threads", MFD_CLOEXEC);
        if (file < 0 || write(file, threaded_runtime, threaded_runtime_size) !=
                            (ssize_t)threaded_runtime_size) {
            snprintf(error, size, "cannot copy the runtime into memory: %s", strerror(errno));
            return nullptr;
        }
        snprintf(path, sizeof path, "/proc/%ld/fd/%d", (long)getpid(), file);
        pthread_atfork(nullptr, nullptr, forget_ticks);
        atexit(unload_all);
    }
    void *handle = dlmopen(LM_ID_NEWLM, path, RTLD_NOW);
    if (handle == nullptr) snprintf(error, size, "cannot load the runtime: %s", dlerror());
    return handle;
}

/* The run-time libraries of the sanitizers know neither the heaps nor the stacks of the nodes. */
static bool is_sanitized(const char *path) {
    static const char *const signs[] = {"__asan_init", "__msan_init", "__tsan_init",
                                        "__sancov_lowest_stack"};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (elf_symbol_is_imported(path, signs[i])) return true;
    return false;
}

/* The dynamic linker has little room for the initial-exec variables of libraries that are loaded late. */
static void explain_load_error(const char *reason, char *error, size_t size) {
    const char *detail = strstr(reason, ": cannot allocate memory in static TLS block");
    if (detail == nullptr) snprintf(error, size, "%s", reason);
    else
        snprintf(error, size,
                 "%.*s has initial-exec thread-local variables that do not fit; link without it, "
                 "or build it without -ftls-model=initial-exec (jemalloc: "
                 "--disable-initial-exec-tls)",
                 (int)(detail - reason), reason);
}

const void *threaded_library_open(const char *path, const char *symbol, char *error, size_t size) {
    if (is_sanitized(path)) {
        snprintf(error, size,
                 "a library with threads cannot use -fsanitize; for fuzzing, build it with "
                 "-fsanitize-coverage=inline-8bit-counters,pc-table");
        return nullptr;
    }
    if (runtime_count == RUNTIMES_MAX) {
        snprintf(error, size, "%d libraries with threads are loaded already", RUNTIMES_MAX);
        return nullptr;
    }
    snprintf(operation, sizeof operation, "load %s", path);
    void *runtime = load_runtime(error, size);
    if (runtime == nullptr) return nullptr;
    const struct threaded_entry *entry = dlsym(runtime, "raftsim_runtime");
    Lmid_t namespace;
    dlinfo(runtime, RTLD_DI_LMID, &namespace);
    dlinfo(runtime, RTLD_DI_LINKMAP, (void *)&library_files[runtime_count]);
    snprintf(library_paths[runtime_count], PATH_MAX, "%s", path);
    runtimes[runtime_count++] = entry;
    entry->prepare(&services);
    system_call_trap_install(threaded_library_offer_signal);
    system_call_trap_begin_loading();
    void *library = dlmopen(namespace, path, RTLD_NOW);
    system_call_trap_is_on = 0;
    if (library == nullptr) {
        explain_load_error(dlerror(), error, size);
        return nullptr;
    }
    const struct threaded_exports exports = {dlsym(library, marker), symbol,
                                             dlsym(library, symbol)};
    if (exports.symbol != nullptr) return entry->adopt(&exports, error, size);
    snprintf(error, size, "it exports no symbol '%s'", symbol);
    return nullptr;
}

const char *threaded_library_path(size_t number) {
    return number < runtime_count ? library_paths[number] : nullptr;
}

const struct link_map *threaded_library_files(size_t number) {
    return number < runtime_count ? library_files[number] : nullptr;
}

void threaded_library_measure(const struct host_impl *impl, void *node, struct usage *out) {
    for (size_t i = 0; i < runtime_count; i++) runtimes[i]->measure(impl, node, out);
}

const char *threaded_library_without_preemption(void) {
    for (size_t i = 0; i < runtime_count; i++)
        if (runtimes[i]->lacks_preemption_points()) return library_paths[i];
    return nullptr;
}

#endif
