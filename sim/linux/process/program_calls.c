#include "program_calls.h"

#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/times.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "asynchronous_io.h"
#include "link_host.h"
#include "linux/kernel/files/mappings.h"
#include "linux/kernel/identity.h"
#include "mounted_files.h"
#include "named_pipes.h"
#include "program_clocks.h"
#include "program_memory.h"
#include "program_signals.h"
#include "program_threads.h"
#include "program_timers.h"

constexpr int CALLS_MAX = 512;
/* The kernel has none of the calls that Linux has gained from 5.1 on, such as clone3 and io_uring. Programs
 * still expect that. */
constexpr int FIRST_RECENT_CALL = 424;

static bool is_absent[CALLS_MAX];

void program_calls_remove(const char *name) {
    for (long number = 0; number < CALLS_MAX; number++) {
        const char *known = system_call_name(number);
        if (known == nullptr || strcmp(known, name) != 0) continue;
        is_absent[number] = true;
        return;
    }
    link_cannot_start("absent-calls names '%s', which is no system call", name);
}

/* ---- the process ---- */

constexpr int US_PER_TICK = 10000;
constexpr int NORMAL_PRIORITY = 20;

static long program_describe_machine(struct utsname *out) {
    uname(out);
    strcpy(out->machine, "x86_64");
    snprintf(out->nodename, sizeof out->nodename, "n%u", node_link->node);
    return 0;
}

static long program_control(int option, char *text) {
    char *name = scheduler_current->name;
    switch (option) {
    case PR_SET_NAME: snprintf(name, sizeof scheduler_current->name, "%.15s", text); return 0;
    case PR_GET_NAME: memcpy(text, name, sizeof scheduler_current->name); return 0;
    case PR_SET_DUMPABLE:
    case PR_SET_PDEATHSIG:
    case PR_SET_TIMERSLACK:
    case PR_SET_THP_DISABLE: return 0;
    default: return -EINVAL;
    }
}

static long program_report_ids(uid_t *real, uid_t *effective, uid_t *saved) {
    *real = *effective = *saved = IDENTITY_USER;
    return 0;
}

static long program_report_processors(size_t size, long *out) {
    if (size < sizeof *out) return -EINVAL;
    *out = (1L << node_link->processors) - 1;
    return sizeof *out;
}

/* Servers watch for an operator's edits, but only they change their disk. So the descriptor of inotify is one
 * that never becomes readable. */
static long program_watch_file(const char *name) {
    static int count;
    const long error = mounted_access(AT_FDCWD, name, R_OK);
    if (error < 0) return error;
    link_withhold("the events of inotify");
    return ++count;
}

/* ---- the table ---- */

#define KERNEL system_call_serve(number, a)
#define UNMOUNTED(directory, name) (mounted_covers(directory, name) ? -EROFS : KERNEL)

static long serve(long number, const union argument a[6]) {
    if (number < 0 || number >= FIRST_RECENT_CALL || is_absent[number]) return -ENOSYS;
    switch (number) { /* NOLINTBEGIN(bugprone-branch-clone) */
#define ANY(name, stall, kernel, handler)                                                          \
    case SYS_##name: return handler;
#include "linux/system_call_table.h"
    default: return UNSUPPORTED;
    } /* NOLINTEND(bugprone-branch-clone) */
}

/* The C library makes these calls in every program, and does as well without them. */
static bool is_missed(long number) {
    constexpr int CLONE3 = 435;
    return number != SYS_rseq && number != CLONE3 && number != SYS_statx &&
           number != SYS_faccessat2;
}

/* A file that is no terminal gives a true ENOTTY. Newer versions of glibc ask with TCGETS2, whose macro needs a
 * struct of the kernel. */
static bool asks_for_terminal(uint64_t request) {
    const uint32_t tcgets2 = 0x802c542a;
    return request == TCGETS || (uint32_t)request == tcgets2 || request == TIOCGWINSZ;
}

static void note_refusal(long number, const union argument a[6], long error) {
    const bool is_refused =
        error == ENOSYS || error == ENOTSUP || error == EAFNOSUPPORT || error == ESOCKTNOSUPPORT ||
        error == EPROTONOSUPPORT ||
        (error == EPERM && (number == SYS_symlink || number == SYS_symlinkat)) ||
        (error == ENOTTY && !asks_for_terminal(U(1))) ||
        (error == EINVAL && (number == SYS_splice || number == SYS_renameat2));
    if (!is_refused || !is_missed(number)) return;
    char text[64];
    const char *name = system_call_name(number);
    if (number == SYS_fork || number == SYS_execve) link_withhold("the start of another program");
    else if (number == SYS_socket && N(0) == AF_INET6) link_withhold("IPv6");
    else if (name != nullptr && snprintf(text, sizeof text, "%s()", name) > 0) link_withhold(text);
}

/* .NET doubles a loop of getcpu() until it lasts a microsecond, and starts its next loop (program_clocks.c) at that
 * length. If these calls took no time, the second loop would compute for seconds. */
static void charge_repeats(long number) {
    constexpr int CALLS_PER_US = 16;
    static uint32_t repeats;
    repeats = number == SYS_getcpu ? repeats + 1 : 0;
    if (repeats > 0 && repeats % CALLS_PER_US == 0) program_clocks_advance(kernel_host->now_us + 1);
}

long program_call(long number, const union argument a[6]) {
    charge_repeats(number);
    if (number == SYS_vfork || (number == SYS_clone && !(L(0) & CLONE_THREAD))) number = SYS_fork;
    const long result = serve(number, a);
    if (result < 0) note_refusal(number, a, -result);
    return result;
}

bool program_call_depends_on_listing(long number, const union argument a[6]) {
    bool is_file;
    if (!mounted_has_listed()) return false;
    switch (number) {
    case SYS_getdents64: return mounted_file_descriptor(description_of(N(0))) >= 0;
    case SYS_brk: return true;
    case SYS_mmap: return (N(3) & (MAP_ANONYMOUS | MAP_FIXED)) == MAP_ANONYMOUS;
    case SYS_mremap:
    case SYS_munmap: return mappings_first_part(P(0), S(1), &is_file) >= S(1) && !is_file;
    default: return false;
    }
}

bool program_call_may_stall(long number, bool counts_all) {
    static const enum {
        RUN,
        IO,
        STALL
    } stalls[CALLS_MAX] = {
#define ANY(name, stall, kernel, handler) [SYS_##name] = (stall),
#include "linux/system_call_table.h"
    };
    return number >= 0 && number < CALLS_MAX && stalls[number] >= (counts_all ? IO : STALL);
}
