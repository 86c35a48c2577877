/* restriction.c - see landlock(7) and seccomp(2). */
#include "restriction.h"

#include <argz.h>
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/fs.h>
#include <linux/landlock.h>
#include <linux/netlink.h>
#include <linux/seccomp.h>
#include <stdint.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/common/shortage.h"

static struct os_error failure_of(const char *operation) {
    struct os_error error = {.number = errno};
    strcpy(error.operation, operation);
    return error;
}

/* ---- Landlock ---- */

static char *allowed; /* See argz(3). */
static size_t allowed_size;

void restriction_allow(const char *path) {
    if (argz_add(&allowed, &allowed_size, path) != 0) shortage_exit("confine the node");
}

/* Versions 2 and 3 of Landlock have added these rights, which older headers lack. */
constexpr int ACCESS_REFER = 1 << 13;
constexpr int ACCESS_TRUNCATE = 1 << 14;

/* A path that is missing, or that leads to a pipe, needs no rule. Only a directory can have the rights to change names. */
static void add_rule(int ruleset, const char *path, uint64_t rights) {
    struct landlock_path_beneath_attr rule = {rights, open(path, O_PATH | O_CLOEXEC | O_DIRECTORY)};
    if (rule.parent_fd < 0) {
        rule.allowed_access &= LANDLOCK_ACCESS_FS_WRITE_FILE | ACCESS_TRUNCATE;
        rule.parent_fd = open(path, O_PATH | O_CLOEXEC);
    }
    syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
    close(rule.parent_fd);
}

static struct os_error apply_landlock(long version, bool is_jvm) {
    const uint64_t reading =
        LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
    const uint64_t changes = ((ACCESS_REFER - 1) & ~reading) | (version >= 2 ? ACCESS_REFER : 0) |
                             (version >= 3 ? ACCESS_TRUNCATE : 0);
    const int ruleset = (int)syscall(SYS_landlock_create_ruleset, &changes, sizeof changes, 0);
    if (ruleset < 0) return failure_of("landlock_create_ruleset");
    for (const char *path = nullptr; (path = argz_next(allowed, allowed_size, path)) != nullptr;)
        add_rule(ruleset, path, changes);
    if (is_jvm) add_rule(ruleset, "/tmp", LANDLOCK_ACCESS_FS_MAKE_SOCK);
    struct os_error error = {0};
    if (syscall(SYS_landlock_restrict_self, ruleset, 0) != 0)
        error = failure_of("landlock_restrict_self");
    close(ruleset);
    return error;
}

/* ---- seccomp ---- */

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define ARCHITECTURE 0
#endif

/* These have the same number on every processor, and are newer than many headers. */
constexpr int FCHMODAT2 = 452;
constexpr int SETXATTRAT = 463;
constexpr int REMOVEXATTRAT = 466;
constexpr int FILE_SETATTR = 469;

enum {
    ALLOW = SECCOMP_RET_ALLOW,
    /* A filter cannot read a path, so it cannot tell a temporary file from a real one. A library that copies or unpacks
     * a file would not survive an error here. */
    IGNORE = SECCOMP_RET_ERRNO,
    NO_FILE = SECCOMP_RET_ERRNO | EACCES,
    NO_ATTRIBUTE = SECCOMP_RET_ERRNO | ENOTSUP,
    NO_NETWORK = SECCOMP_RET_ERRNO | ENETUNREACH,
    NO_CALL = SECCOMP_RET_ERRNO | ENOSYS
};

/* The first row that matches a call decides, and a call without a row is allowed. */
static const struct row {
    uint32_t call, action;
    enum { ALWAYS, IN_JVM, WITHOUT_TRUNCATE_RIGHT } when;
    struct {
        uint32_t position /* From 1; 0: the row has no condition. */, mask, value;
    } argument;
} rows[] = {
#define IS(position, value) .argument = {position, UINT32_MAX, value}
#ifdef SYS_open /* Newer processors have only the calls that take a directory. */
    {SYS_open, NO_FILE, WITHOUT_TRUNCATE_RIGHT, {2, O_ACCMODE | O_TRUNC, O_RDONLY | O_TRUNC}},
    {SYS_chmod, .action = IGNORE},
    {SYS_chown, .action = IGNORE},
    {SYS_lchown, .action = IGNORE},
    {SYS_utime, .action = IGNORE},
    {SYS_utimes, .action = IGNORE},
    {SYS_futimesat, .action = IGNORE},
#endif
    {SYS_openat, NO_FILE, WITHOUT_TRUNCATE_RIGHT, {3, O_ACCMODE | O_TRUNC, O_RDONLY | O_TRUNC}},
    {SYS_truncate, NO_FILE, .when = WITHOUT_TRUNCATE_RIGHT},
    {SYS_fchmod, .action = IGNORE},
    {SYS_fchmodat, .action = IGNORE},
    {FCHMODAT2, .action = IGNORE},
    {SYS_fchown, .action = IGNORE},
    {SYS_fchownat, .action = IGNORE},
    /* Python's Path.touch() sets the current time by path, and creates the file only if that fails. */
    {SYS_utimensat, IGNORE, IS(2, 0)},
    {SYS_utimensat, IGNORE, IS(4, AT_SYMLINK_NOFOLLOW)},
    {SYS_utimensat, NO_FILE, IS(3, 0)},
    {SYS_utimensat, .action = IGNORE},
    {SYS_setxattr, .action = NO_ATTRIBUTE},
    {SYS_removexattr, .action = NO_ATTRIBUTE},
    {SYS_lsetxattr, .action = NO_ATTRIBUTE},
    {SYS_lremovexattr, .action = NO_ATTRIBUTE},
    {SYS_fsetxattr, .action = NO_ATTRIBUTE},
    {SYS_fremovexattr, .action = NO_ATTRIBUTE},
    {SETXATTRAT, .action = NO_ATTRIBUTE},
    {REMOVEXATTRAT, .action = NO_ATTRIBUTE},
    {SYS_ioctl, NO_ATTRIBUTE, IS(2, FS_IOC_SETFLAGS)},
    {SYS_ioctl, NO_ATTRIBUTE, IS(2, FS_IOC_FSSETXATTR)},
    {SYS_ioctl, NO_ATTRIBUTE, IS(2, FS_IOC_SETVERSION)},
    {FILE_SETATTR, .action = NO_ATTRIBUTE},
    /* A socket may be created, but gets no peer. The size of an address shows its family, and netlink only lists the
     * machine's interfaces. The address of sendmsg() is out of a filter's sight. */
    {SYS_bind, ALLOW, IS(3, sizeof(struct sockaddr_nl))},
    {SYS_bind, ALLOW, IN_JVM, IS(3, sizeof(struct sockaddr_un))},
    {SYS_listen, ALLOW, .when = IN_JVM},
    {SYS_sendto, ALLOW, IS(6, sizeof(struct sockaddr_nl))},
    {SYS_sendto, ALLOW, IS(6, 0)},
    {SYS_bind, .action = NO_NETWORK},
    {SYS_listen, .action = NO_NETWORK},
    {SYS_connect, .action = NO_NETWORK},
    {SYS_sendto, .action = NO_NETWORK},
    {SYS_sendmsg, .action = NO_NETWORK},
    {SYS_sendmmsg, .action = NO_NETWORK},
    {SYS_io_uring_setup, .action = NO_CALL}, /* Its operations would bypass the filter. */
};

/* Writes "if the masked word at this offset differs from the value, skip some instructions". */
static struct sock_filter *put_test(struct sock_filter *at, size_t offset, uint32_t mask,
                                    uint32_t value, uint8_t skipped) {
    *at++ = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)offset);
    *at++ = (struct sock_filter)BPF_STMT(BPF_ALU | BPF_AND | BPF_K, mask);
    *at++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, skipped);
    return at;
}

/* Only the lower half of an argument is tested, which comes first on both processors. The calls of a 32-bit program
 * have other numbers, and are left to Landlock. */
static struct os_error apply_filter(bool has_truncate_right, bool is_jvm) {
    constexpr int TEST_SIZE = 3;
    constexpr int ROW_COUNT = sizeof rows / sizeof rows[0];
    struct sock_filter code[(ROW_COUNT + 1) * (2 * TEST_SIZE + 1)], *at = code;
    const struct sock_filter allow = BPF_STMT(BPF_RET | BPF_K, ALLOW);
    at = put_test(at, offsetof(struct seccomp_data, arch), UINT32_MAX, ARCHITECTURE, 0);
    at[-1].jt = 1;
    *at++ = allow;
    for (const struct row *row = rows; row < rows + ROW_COUNT; row++) {
        if (row->when == IN_JVM && !is_jvm) continue;
        if (row->when == WITHOUT_TRUNCATE_RIGHT && has_truncate_right) continue;
        const uint32_t position = row->argument.position;
        at = put_test(at, offsetof(struct seccomp_data, nr), UINT32_MAX, row->call,
                      position != 0 ? TEST_SIZE + 1 : 1);
        if (position != 0)
            at = put_test(at,
                          offsetof(struct seccomp_data, args) + (position - 1) * sizeof(uint64_t),
                          row->argument.mask, row->argument.value, 1);
        *at++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, row->action);
    }
    *at++ = allow;
    errno = ENOSYS;
    /* Without the flag, older kernels turn off speculation, which slows every step. */
    if (ARCHITECTURE == 0 ||
        syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                &(struct sock_fprog){(unsigned short)(at - code), code}) != 0)
        return failure_of("seccomp");
    return (struct os_error){0};
}

struct restriction restriction_apply(bool is_jvm) {
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
        return (struct restriction){failure_of("prctl"), failure_of("prctl")};
    const long version =
        syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION);
    const struct os_error landlock = apply_landlock(version, is_jvm);
    return (struct restriction){landlock, apply_filter(version >= 3, is_jvm)};
}
