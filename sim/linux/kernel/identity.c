#include "identity.h"

#include "call_result.h"
#include "linux/kernel/files/descriptors.h"
#include "linux/kernel/threads/scheduler.h"

#include <sched.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <unistd.h>

REPLACES pid_t getpid(void) { return 1; }

REPLACES pid_t gettid(void) { return scheduler_current->id; }

REPLACES pid_t getppid(void) { return 0; }

REPLACES uid_t getuid(void) { return IDENTITY_USER; }
REPLACES_ALSO(getuid, geteuid);
REPLACES_ALSO(getuid, getgid);
REPLACES_ALSO(getuid, getegid);

/* ---- the machine, which is idle, and has as much memory as a heap may use ---- */

REPLACES int uname(struct utsname *out) {
    *out = (struct utsname){.sysname = "Linux",
                            .nodename = IDENTITY_HOST,
                            .release = "6.1.0",
                            .version = "raftsim",
                            .machine = "raftsim"};
    return 0;
}

REPLACES int sysinfo(struct sysinfo *out) {
    *out = (struct sysinfo){.uptime =
                                kernel_host != nullptr ? (long)(kernel_host->now_us / 1000000) : 0,
                            .totalram = THREADED_HEAP_SIZE,
                            .freeram = THREADED_HEAP_SIZE,
                            .procs = 1,
                            .mem_unit = 1};
    return 0;
}

/* ---- the process ---- */

REPLACES int getrlimit(__rlimit_resource_t resource, struct rlimit *out) {
    if ((unsigned)resource >= RLIM_NLIMITS) return int_result(-EINVAL);
    rlim_t limit = RLIM_INFINITY;
    if (resource == RLIMIT_NOFILE) limit = (rlim_t)descriptor_range.limit;
    if (resource == RLIMIT_STACK) limit = THREADED_STACK_SIZE;
    *out = (struct rlimit){limit, limit};
    return 0;
}
REPLACES_ALSO(getrlimit, getrlimit64);

REPLACES int setrlimit(__rlimit_resource_t resource, const struct rlimit *limit) {
    const bool is_valid = (unsigned)resource < RLIM_NLIMITS && limit->rlim_cur <= limit->rlim_max;
    return int_result(is_valid ? 0 : -EINVAL);
}
REPLACES_ALSO(setrlimit, setrlimit64);

/* A process sees two processors, so that libraries do not take their paths for a single one. */
REPLACES int sched_getaffinity(pid_t id, size_t size, cpu_set_t *set) {
    (void)id;
    memset(set, 0, size);
    CPU_SET_S(0, size, set);
    CPU_SET_S(1, size, set);
    return 0;
}
REPLACES_ALSO(sched_getaffinity, pthread_getaffinity_np);

REPLACES int getrusage(__rusage_who_t who, struct rusage *out) {
    if (who < RUSAGE_CHILDREN || who > RUSAGE_THREAD) return int_result(-EINVAL);
    *out = (struct rusage){0};
    return 0;
}

/* Allocators name their mappings, and ask about huge pages. */
REPLACES int prctl(int option, ...) {
    enum { SET_MAPPING_NAME = 0x53564d41 /* PR_SET_VMA */ };
    if (option != PR_SET_NAME && option != PR_SET_TIMERSLACK && option != SET_MAPPING_NAME &&
        option != PR_GET_THP_DISABLE && option != PR_SET_THP_DISABLE)
        kernel_unsupported("prctl",
                           "only its options for names, timer slack and huge pages are accepted");
    return 0;
}
