#include "libc_system_calls.h"

#include "libc_imports.h"
#include "libc_result.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/* ---- names ---- */

#define NAMED(name) {SYS_##name, #name}
static const struct {
    short number;
    char name[16];
} names[] = {
    NAMED(accept),        NAMED(accept4),        NAMED(bind),      NAMED(chdir),
    NAMED(clock_gettime), NAMED(clone),          NAMED(close),     NAMED(connect),
    NAMED(epoll_create1), NAMED(eventfd2),       NAMED(execve),    NAMED(exit),
    NAMED(exit_group),    NAMED(faccessat),      NAMED(fallocate), NAMED(fcntl),
    NAMED(fdatasync),     NAMED(flock),          NAMED(fstat),     NAMED(fsync),
    NAMED(ftruncate),     NAMED(futex),          NAMED(getcwd),    NAMED(getdents64),
    NAMED(getpid),        NAMED(getrandom),      NAMED(gettid),    NAMED(io_setup),
    NAMED(ioctl),         NAMED(kill),           NAMED(linkat),    NAMED(listen),
    NAMED(lseek),         NAMED(memfd_create),   NAMED(mkdirat),   NAMED(mmap),
    NAMED(newfstatat),    NAMED(openat),         NAMED(pipe2),     NAMED(pread64),
    NAMED(pwrite64),      NAMED(read),           NAMED(renameat2), NAMED(socket),
    NAMED(socketpair),    NAMED(statx),          NAMED(symlinkat), NAMED(sync),
    NAMED(tgkill),        NAMED(timerfd_create), NAMED(unlinkat),  NAMED(write),
#ifdef SYS_clone3
    NAMED(clone3),
#endif
#ifdef __x86_64__
    NAMED(fork),          NAMED(mkdir),          NAMED(open),      NAMED(rename),
    NAMED(stat),          NAMED(unlink),         NAMED(vfork),
#endif
};

void system_call_name(long number, char *out, size_t size) {
    snprintf(out, size, "system call %ld", number);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (names[i].number == number) snprintf(out, size, "%s", names[i].name);
}

/* ---- calls ---- */

/* Both architectures are little-endian, so each member reads the low bytes of the register. */
union argument {
    long value;
    int number;
    unsigned bits;
    size_t size;
    void *at;
};

static long call(long number, const union argument a[6]) {
    switch (number) {
    case SYS_openat: return openat(a[0].number, a[1].at, a[2].number, 0);
    case SYS_close: return close(a[0].number);
    case SYS_fcntl: return fcntl(a[0].number, a[1].number, a[2].at);
    case SYS_flock: return flock(a[0].number, a[1].number);
    case SYS_read: return read(a[0].number, a[1].at, a[2].size);
    case SYS_write: return write(a[0].number, a[1].at, a[2].size);
    case SYS_readv: return readv(a[0].number, a[1].at, a[2].number);
    case SYS_writev: return writev(a[0].number, a[1].at, a[2].number);
    case SYS_pread64: return pread(a[0].number, a[1].at, a[2].size, a[3].value);
    case SYS_pwrite64: return pwrite(a[0].number, a[1].at, a[2].size, a[3].value);
    case SYS_lseek: return lseek(a[0].number, a[1].value, a[2].number);
    case SYS_copy_file_range:
        return copy_file_range(a[0].number, a[1].at, a[2].number, a[3].at, a[4].size, a[5].bits);
    case SYS_ftruncate: return ftruncate(a[0].number, a[1].value);
    case SYS_fallocate: return fallocate(a[0].number, a[1].number, a[2].value, a[3].value);
    case SYS_fsync:
    case SYS_fdatasync: return fsync(a[0].number);
    case SYS_sync_file_range:
        return sync_file_range(a[0].number, a[1].value, a[2].value, a[3].bits);
    case SYS_fstat: return fstat(a[0].number, a[1].at);
    case SYS_newfstatat: return fstatat(a[0].number, a[1].at, a[2].at, a[3].number);
    case SYS_statx: return statx(a[0].number, a[1].at, a[2].number, a[3].bits, a[4].at);
    case SYS_getdents64: return getdents64(a[0].number, a[1].at, a[2].size);
    case SYS_mkdirat: return mkdirat(a[0].number, a[1].at, a[2].bits);
    case SYS_linkat: return linkat(a[0].number, a[1].at, a[2].number, a[3].at, a[4].number);
    case SYS_renameat2: return renameat2(a[0].number, a[1].at, a[2].number, a[3].at, a[4].bits);
    case SYS_unlinkat: return unlinkat(a[0].number, a[1].at, a[2].number);
    case SYS_mmap:
        return (long)mmap(a[0].at, a[1].size, a[2].number, a[3].number, a[4].number, a[5].value);
    case SYS_munmap: return munmap(a[0].at, a[1].size);
    case SYS_getpid: return getpid();
    case SYS_ioprio_set: return 0;
#ifdef __x86_64__
    case SYS_open: return open(a[0].at, a[1].number, 0);
#endif
        /* Kernels and containers often lack these, so their callers have another way. */
#ifdef SYS_openat2
    case SYS_openat2:
    case SYS_io_uring_setup:
#endif
    case SYS_membarrier: return long_result(-ENOSYS);
    default: {
        char name[40];
        system_call_name(number, name, sizeof name);
        imports_refuse(name);
    }
    }
}

REPLACES long syscall(long number, ...) {
    long values[6], result;
    va_list list;
    va_start(list, number);
    for (size_t i = 0; i < 6; i++) values[i] = va_arg(list, long);
    va_end(list);
    if (runtime_system_call(number, values, &result)) return long_result(result);
    union argument arguments[6];
    memcpy(arguments, values, sizeof values);
    return call(number, arguments);
}
