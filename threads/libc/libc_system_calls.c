/* libc_system_calls.c - every function that this file calls for a node must be one that the runtime
 * replaces. That of the C library would make the same system call again. */
#include "libc_system_calls.h"

#include "libc/system_call_names.h"
#include "libc_epoll.h"
#include "libc_imports.h"
#include "libc_result.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

/* Each group of calls returns this for a number of another group. No call has this result. */
#define OTHER_GROUP (-2L)

/* ---- files ---- */

static long call_on_descriptor(long number, const union argument a[6]) {
    const int d = a[0].number;
    switch (number) {
    case SYS_close: return close(d);
    case SYS_dup: return dup(d);
    case SYS_dup3: return dup3(d, a[1].number, a[2].number);
    case SYS_fcntl: return fcntl(d, a[1].number, a[2].at);
    case SYS_ioctl: return ioctl(d, a[1].bits, a[2].at);
    case SYS_flock: return flock(d, a[1].number);
    case SYS_read: return read(d, a[1].at, a[2].size);
    case SYS_write: return write(d, a[1].at, a[2].size);
    case SYS_readv: return readv(d, a[1].at, a[2].number);
    case SYS_writev: return writev(d, a[1].at, a[2].number);
    case SYS_pread64: return pread(d, a[1].at, a[2].size, a[3].value);
    case SYS_pwrite64: return pwrite(d, a[1].at, a[2].size, a[3].value);
    case SYS_preadv: return preadv(d, a[1].at, a[2].number, a[3].value);
    case SYS_pwritev: return pwritev(d, a[1].at, a[2].number, a[3].value);
    case SYS_preadv2: return preadv2(d, a[1].at, a[2].number, a[3].value, a[5].number);
    case SYS_pwritev2: return pwritev2(d, a[1].at, a[2].number, a[3].value, a[5].number);
    case SYS_lseek: return lseek(d, a[1].value, a[2].number);
    case SYS_copy_file_range:
        return copy_file_range(d, a[1].at, a[2].number, a[3].at, a[4].size, a[5].bits);
    case SYS_sendfile: return sendfile(d, a[1].number, a[2].at, a[3].size);
    case SYS_ftruncate: return ftruncate(d, a[1].value);
    case SYS_fallocate: return fallocate(d, a[1].number, a[2].value, a[3].value);
    case SYS_fsync:
    case SYS_fdatasync: return fsync(d);
    case SYS_syncfs: return syncfs(d);
    case SYS_sync_file_range: return sync_file_range(d, a[1].value, a[2].value, a[3].bits);
    case SYS_fadvise64: return long_result(-posix_fadvise(d, a[1].value, a[2].value, a[3].number));
    case SYS_readahead: return readahead(d, a[1].value, a[2].size);
    case SYS_fstat: return fstat(d, a[1].at);
    case SYS_fstatfs: return fstatfs(d, a[1].at);
    case SYS_fchmod: return fchmod(d, a[1].bits);
    case SYS_fchown: return fchown(d, a[1].bits, a[2].bits);
    case SYS_fchdir: return fchdir(d);
    case SYS_getdents64: return getdents64(d, a[1].at, a[2].size);
    default: return OTHER_GROUP;
    }
}

static long call_on_name(long number, const union argument a[6]) {
    const int d = a[0].number;
    switch (number) {
    case SYS_openat: return openat(d, a[1].at, a[2].number, 0);
    case SYS_newfstatat: return fstatat(d, a[1].at, a[2].at, a[3].number);
    case SYS_statx: return statx(d, a[1].at, a[2].number, a[3].bits, a[4].at);
    case SYS_faccessat: return faccessat(d, a[1].at, a[2].number, 0);
#ifdef SYS_faccessat2
    case SYS_faccessat2: return faccessat(d, a[1].at, a[2].number, a[3].number);
#endif
    case SYS_readlinkat: return readlinkat(d, a[1].at, a[2].at, a[3].size);
    case SYS_fchmodat: return fchmodat(d, a[1].at, a[2].bits, 0);
    case SYS_fchownat: return fchownat(d, a[1].at, a[2].bits, a[3].bits, a[4].number);
    case SYS_utimensat:
        return a[1].at == NULL ? futimens(d, a[2].at) : utimensat(d, a[1].at, a[2].at, a[3].number);
    case SYS_mkdirat: return mkdirat(d, a[1].at, a[2].bits);
    case SYS_linkat: return linkat(d, a[1].at, a[2].number, a[3].at, a[4].number);
    case SYS_symlinkat: return symlinkat(a[0].at, a[1].number, a[2].at);
    case SYS_sync: sync(); return 0;
    case SYS_renameat: return renameat(d, a[1].at, a[2].number, a[3].at);
    case SYS_renameat2: return renameat2(d, a[1].at, a[2].number, a[3].at, a[4].bits);
    case SYS_unlinkat: return unlinkat(d, a[1].at, a[2].number);
    case SYS_truncate: return truncate(a[0].at, a[1].value);
    case SYS_statfs: return statfs(a[0].at, a[1].at);
    case SYS_chdir: return chdir(a[0].at);
    case SYS_getcwd: return getcwd(a[0].at, a[1].size) != NULL ? (long)strlen(a[0].at) + 1 : -1;
    default: return OTHER_GROUP;
    }
}

/* ---- event loops ---- */

static long call_on_waitable(long number, const union argument a[6]) {
    const int d = a[0].number;
    switch (number) {
    case SYS_ppoll: return ppoll(a[0].at, a[1].bits, a[2].at, NULL);
    case SYS_pselect6: return pselect(a[0].number, a[1].at, a[2].at, a[3].at, a[4].at, NULL);
    case SYS_epoll_create1: return epoll_create1(a[0].number);
    case SYS_epoll_ctl: return epoll_ctl(d, a[1].number, a[2].number, a[3].at);
    case SYS_epoll_pwait: return epoll_wait(d, a[1].at, a[2].number, a[3].number);
#ifdef SYS_epoll_pwait2
    case SYS_epoll_pwait2: return epoll_pwait2(d, a[1].at, a[2].number, a[3].at, NULL);
#endif
    case SYS_eventfd2: return eventfd(a[0].bits, a[1].number);
    case SYS_timerfd_create: return timerfd_create(a[0].number, a[1].number);
    case SYS_timerfd_settime: return timerfd_settime(d, a[1].number, a[2].at, a[3].at);
    case SYS_timerfd_gettime: return timerfd_gettime(d, a[1].at);
    case SYS_pipe2: return pipe2(a[0].at, a[1].number);
    case SYS_socketpair: return socketpair(a[0].number, a[1].number, a[2].number, a[3].at);
    case SYS_shutdown: return shutdown(d, a[1].number);
    case SYS_sendto:
        return sendto(d, a[1].at, a[2].size, a[3].number, (__CONST_SOCKADDR_ARG){a[4].at},
                      a[5].bits);
    case SYS_recvfrom:
        return recvfrom(d, a[1].at, a[2].size, a[3].number, (__SOCKADDR_ARG){a[4].at}, a[5].at);
    case SYS_sendmsg: return sendmsg(d, a[1].at, a[2].number);
    case SYS_recvmsg: return recvmsg(d, a[1].at, a[2].number);
    case SYS_sendmmsg: return sendmmsg(d, a[1].at, a[2].bits, a[3].number);
    case SYS_socket: return socket(a[0].number, a[1].number, a[2].number);
    case SYS_bind: return bind(d, (__CONST_SOCKADDR_ARG){a[1].at}, a[2].bits);
    case SYS_listen: return listen(d, a[1].number);
    case SYS_accept: return accept(d, (__SOCKADDR_ARG){a[1].at}, a[2].at);
    case SYS_accept4: return accept4(d, (__SOCKADDR_ARG){a[1].at}, a[2].at, a[3].number);
    case SYS_connect: return connect(d, (__CONST_SOCKADDR_ARG){a[1].at}, a[2].bits);
    case SYS_getpeername: return getpeername(d, (__SOCKADDR_ARG){a[1].at}, a[2].at);
    case SYS_getsockname: return getsockname(d, (__SOCKADDR_ARG){a[1].at}, a[2].at);
    case SYS_getsockopt: return getsockopt(d, a[1].number, a[2].number, a[3].at, a[4].at);
    case SYS_setsockopt: return setsockopt(d, a[1].number, a[2].number, a[3].at, a[4].bits);
    default: return OTHER_GROUP;
    }
}

/* ---- the process ---- */

/* It describes no vDSO, through which rustix would read the real clocks. */
static long copy_auxiliary_vector(void *out, size_t size) {
    const unsigned long vector[][2] = {{AT_PAGESZ, getauxval(AT_PAGESZ)},
                                       {AT_CLKTCK, (unsigned long)sysconf(_SC_CLK_TCK)},
                                       {AT_HWCAP, getauxval(AT_HWCAP)},
                                       {AT_HWCAP2, getauxval(AT_HWCAP2)},
                                       {AT_NULL, 0}};
    memcpy(out, vector, size < sizeof vector ? size : sizeof vector);
    return sizeof vector;
}

/* A node has only default actions and an empty mask, which the kernel's types show as zeros. */
static long report_zeros(void *out, size_t size) {
    if (out != NULL) memset(out, 0, size);
    return 0;
}

static long call_on_process(long number, const union argument a[6]) {
    enum { GET_AUXILIARY_VECTOR = 0x41555856 /* PR_GET_AUXV */, ACTION_SIZE = 32, MASK_SIZE = 8 };
    switch (number) {
    case SYS_mmap:
        return (long)mmap(a[0].at, a[1].size, a[2].number, a[3].number, a[4].number, a[5].value);
    case SYS_munmap: return munmap(a[0].at, a[1].size);
    case SYS_mremap: return (long)mremap(a[0].at, a[1].size, a[2].size, a[3].number, a[4].at);
    case SYS_mprotect: return mprotect(a[0].at, a[1].size, a[2].number);
    case SYS_msync: return msync(a[0].at, a[1].size, a[2].number);
    case SYS_madvise: return madvise(a[0].at, a[1].size, a[2].number);
    case SYS_mlock:
    case SYS_munlock:
    case SYS_ioprio_set:
    case SYS_sched_setaffinity: return 0;
    case SYS_sched_getaffinity:
        return sched_getaffinity(a[0].number, a[1].size, a[2].at) < 0 ? -1 : (long)sizeof(long);
    case SYS_getpid: return getpid();
    case SYS_getppid: return getppid();
    case SYS_getuid:
    case SYS_geteuid:
    case SYS_getgid:
    case SYS_getegid: return getuid();
    case SYS_umask: return umask(a[0].bits);
    case SYS_uname: return uname(a[0].at);
    case SYS_sysinfo: return sysinfo(a[0].at);
    case SYS_getrusage: return getrusage(a[0].number, a[1].at);
    case SYS_getrlimit: return getrlimit(a[0].bits, a[1].at);
    case SYS_prlimit64: return a[3].at != NULL ? getrlimit(a[1].bits, a[3].at) : 0;
    case SYS_prctl:
        if (a[0].number == GET_AUXILIARY_VECTOR) return copy_auxiliary_vector(a[1].at, a[2].size);
        return prctl(a[0].number, a[1].value, a[2].value, a[3].value, a[4].value);
    case SYS_clock_getres: return clock_getres(a[0].number, a[1].at);
    case SYS_gettimeofday: return gettimeofday(a[0].at, a[1].at);
    case SYS_rt_sigaction: return report_zeros(a[2].at, ACTION_SIZE);
    case SYS_rt_sigprocmask: return report_zeros(a[2].at, MASK_SIZE);
    case SYS_sigaltstack: return sigaltstack(a[0].at, a[1].at);
    case SYS_kill: return kill(a[0].number, a[1].number);
    case SYS_exit_group: exit(a[0].number);
    default: return OTHER_GROUP;
    }
}

/* ---- calls that only some kernels have ---- */

static long call_optional(long number, const union argument a[6]) {
    (void)a;
    switch (number) {
#ifdef __x86_64__
    case SYS_open: return open(a[0].at, a[1].number, 0);
    case SYS_creat: return creat(a[0].at, a[1].bits);
    case SYS_stat:
    case SYS_lstat: return stat(a[0].at, a[1].at);
    case SYS_access: return access(a[0].at, a[1].number);
    case SYS_readlink: return readlink(a[0].at, a[1].at, a[2].size);
    case SYS_chown:
    case SYS_lchown:
    case SYS_utime:
    case SYS_utimes:
    case SYS_chmod: return chmod(a[0].at, a[1].bits);
    case SYS_mkdir: return mkdir(a[0].at, a[1].bits);
    case SYS_link: return link(a[0].at, a[1].at);
    case SYS_symlink: return symlink(a[0].at, a[1].at);
    case SYS_rename: return rename(a[0].at, a[1].at);
    case SYS_unlink: return unlink(a[0].at);
    case SYS_rmdir: return rmdir(a[0].at);
    case SYS_dup2: return dup2(a[0].number, a[1].number);
    case SYS_poll: return poll(a[0].at, a[1].bits, a[2].number);
    case SYS_select: return select(a[0].number, a[1].at, a[2].at, a[3].at, a[4].at);
    case SYS_epoll_create: return epoll_create(a[0].number);
    case SYS_epoll_wait: return epoll_wait(a[0].number, a[1].at, a[2].number, a[3].number);
    case SYS_eventfd: return eventfd(a[0].bits, 0);
    case SYS_pipe: return pipe(a[0].at);
    case SYS_time: return time(a[0].at);
#endif
        /* Kernels and containers often lack these, so their callers have another way. */
#ifdef SYS_openat2
    case SYS_openat2:
    case SYS_io_uring_setup:
#endif
    case SYS_getcpu:
    case SYS_mbind:
    case SYS_membarrier: return long_result(-ENOSYS);
    default: return OTHER_GROUP;
    }
}

/* ---- all calls ---- */

const char *system_call_name(long number) {
#define NAMED(name) {SYS_##name, #name},
    static const struct {
        int number;
        char name[32];
    } names[] = {SYSTEM_CALL_NAMES};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (names[i].number == number) return names[i].name;
    return NULL;
}

_Noreturn static void refuse(long number) {
    if (system_call_name(number) != NULL) imports_refuse(system_call_name(number));
    char name[40];
    snprintf(name, sizeof name, "system call %ld", number);
    imports_refuse(name);
}

static long call(long number, const long values[6]) {
    long result;
    if (runtime_system_call(number, values, &result)) return result;
    union argument a[6];
    memcpy(a, values, sizeof a);
    result = call_on_descriptor(number, a);
    if (result == OTHER_GROUP) result = call_on_name(number, a);
    if (result == OTHER_GROUP) result = call_on_waitable(number, a);
    if (result == OTHER_GROUP) result = call_on_process(number, a);
    if (result == OTHER_GROUP) result = call_optional(number, a);
    if (result == OTHER_GROUP) refuse(number);
    return result == -1 ? -errno : result;
}

long system_call_serve(long number, const long arguments[6]) {
    const int saved_errno = errno;
    const long result = call(number, arguments);
    errno = saved_errno;
    return result;
}

REPLACES long syscall(long number, ...) {
    long values[6];
    va_list list;
    va_start(list, number);
    for (size_t i = 0; i < 6; i++) values[i] = va_arg(list, long);
    va_end(list);
    return long_result(system_call_serve(number, values));
}
