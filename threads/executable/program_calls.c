#include "program_calls.h"

#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "link_host.h"
#include "program_threads.h"
#include "threads/libc/libc_identity.h"

enum { CALLS_MAX = 512 };
/* The kernel has none of the calls that Linux has gained from 5.1 on, such as clone3 and io_uring. Programs
 * still expect that. */
enum { FIRST_RECENT_CALL = 424 };

/* Kernels and containers often lack these, too. */
static bool is_absent[CALLS_MAX] = {
    [SYS_rseq] = true,          [SYS_statx] = true,         [SYS_perf_event_open] = true,
    [SYS_get_mempolicy] = true, [SYS_set_mempolicy] = true, [SYS_memfd_create] = true,
    [SYS_pkey_alloc] = true,    [SYS_capget] = true,        [SYS_recvmmsg] = true};

void program_calls_remove(const char *name) {
    for (long number = 0; number < CALLS_MAX; number++) {
        const char *known = system_call_name(number);
        if (known == NULL || strcmp(known, name) != 0) continue;
        is_absent[number] = true;
        return;
    }
    link_cannot_start("absent-calls names '%s', which is no system call", name);
}

long simulated_call(long number, const union argument a[6]) {
    return system_call_serve(number, &a[0].value);
}

static long report_zeros(void *out, size_t size) {
    if (out != NULL) memset(out, 0, size);
    return 0;
}

static long describe_machine(struct utsname *out) {
    uname(out);
    strcpy(out->machine, "x86_64");
    snprintf(out->nodename, sizeof out->nodename, "n%u", node_link->node);
    return 0;
}

static long control_process(const union argument a[6]) {
    char *name = scheduler_current->name;
    switch (a[0].number) {
    case PR_SET_NAME:
        snprintf(name, sizeof scheduler_current->name, "%.15s", (char *)a[1].at);
        return 0;
    case PR_GET_NAME: memcpy(a[1].at, name, sizeof scheduler_current->name); return 0;
    case PR_SET_DUMPABLE:
    case PR_SET_PDEATHSIG:
    case PR_SET_TIMERSLACK:
    case PR_SET_THP_DISABLE: return 0;
    default: return -EINVAL;
    }
}

static long identity_call(long number, const union argument a[6]) {
    enum { US_PER_TICK = 10000, NORMAL_PRIORITY = 20 };
    switch (number) {
    case SYS_getpid:
    case SYS_getpgrp:
    case SYS_getpgid:
    case SYS_getsid:
    case SYS_setsid: return program_id();
    case SYS_getppid: return 1;
    case SYS_getresuid:
    case SYS_getresgid:
        for (int i = 0; i < 3; i++) *(uid_t *)a[i].at = IDENTITY_USER;
        return 0;
    case SYS_uname: return describe_machine(a[0].at);
    case SYS_prctl: return control_process(a);
    case SYS_sched_getaffinity:
        if (a[1].size < sizeof(long)) return -EINVAL;
        *(long *)a[2].at = (1L << node_link->processors) - 1;
        return sizeof(long);
    case SYS_getcpu: return report_zeros(a[0].at, sizeof(int)) + report_zeros(a[1].at, sizeof(int));
    case SYS_sched_getparam: return report_zeros(a[1].at, sizeof(struct sched_param));
    case SYS_times:
        return report_zeros(a[0].at, sizeof(struct tms)) +
               (long)(runtime_host->now_us / US_PER_TICK);
    /* These timers cannot be armed, but servers disarm them as a precaution. */
    case SYS_alarm: return a[0].number == 0 ? 0 : CALL_DECLINED;
    case SYS_setitimer:
        if (a[1].at != NULL && timerisset(&((struct itimerval *)a[1].at)->it_value))
            return CALL_DECLINED;
        return report_zeros(a[2].at, sizeof(struct itimerval));
    case SYS_getpriority: return NORMAL_PRIORITY;
    case SYS_getgroups:
    case SYS_setpgid:
    case SYS_setpriority:
    case SYS_setrlimit:
    case SYS_mlockall:
    case SYS_munlockall:
    case SYS_sched_getscheduler:
    case SYS_sched_setscheduler:
    case SYS_sched_get_priority_min:
    case SYS_sched_get_priority_max:
    case SYS_set_robust_list: return 0;
    case SYS_wait4:
    case SYS_waitid: return -ECHILD;
    case SYS_splice: return -EINVAL; /* Callers then copy the bytes themselves. */
    case SYS_getxattr:
    case SYS_lgetxattr:
    case SYS_fgetxattr:
    case SYS_listxattr:
    case SYS_flistxattr: return -ENOTSUP;
    default: return CALL_DECLINED;
    }
}

long program_call(long number, const union argument a[6]) {
    static long (*const groups[])(long, const union argument[6]) = {
        thread_call,       signal_call,          memory_call,
        mounted_file_call, asynchronous_io_call, identity_call};
    if (number == SYS_vfork || (number == SYS_clone && !(a[0].value & CLONE_THREAD)))
        number = SYS_fork;
    if (number < 0 || number >= FIRST_RECENT_CALL || is_absent[number]) return -ENOSYS;
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        const long result = groups[i](number, a);
        if (result != CALL_DECLINED) return result;
    }
    return simulated_call(number, a);
}
