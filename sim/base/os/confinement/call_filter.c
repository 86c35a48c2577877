/* call_filter.c - see seccomp_unotify(2) and landlock(7). */
#include "call_filter.h"

#include <errno.h>

#include "base/os/os_error.h"

#if !__has_include(<linux/landlock.h>) || !(defined(__x86_64__) || defined(__aarch64__))

int call_filter_install(const char *writable, bool has_landlock) {
    (void)writable, (void)has_landlock;
    errno = ENOSYS;
    os_fail("this build of raftsim");
    return -1;
}

bool call_filter_receive(int listener, struct guarded_call *out) {
    (void)listener, (void)out;
    return false;
}

bool call_filter_is_waiting(int listener, const struct guarded_call *call) {
    (void)listener, (void)call;
    return false;
}

void call_filter_answer(int listener, const struct guarded_call *call,
                        struct guarded_answer answer) {
    (void)listener, (void)call, (void)answer;
}

#else

#include <assert.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

/* ---- Landlock ---- */

/* Returns -1 if Linux has no Landlock. */
static int make_ruleset(const char *writable) {
    enum { REFER = 1 << 13, TRUNCATE = 1 << 14 }; /* Versions 2 and 3 have added these. */
    const long version =
        syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
    if (version < 0) return -1;
    const struct landlock_ruleset_attr changes = {
        .handled_access_fs = LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR |
                             LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_CHAR |
                             LANDLOCK_ACCESS_FS_MAKE_DIR | LANDLOCK_ACCESS_FS_MAKE_REG |
                             LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_MAKE_FIFO |
                             LANDLOCK_ACCESS_FS_MAKE_BLOCK | LANDLOCK_ACCESS_FS_MAKE_SYM |
                             (version >= 2 ? REFER : 0) | (version >= 3 ? TRUNCATE : 0)};
    const int ruleset = (int)syscall(SYS_landlock_create_ruleset, &changes, sizeof changes, 0);
    const struct landlock_path_beneath_attr rule = {
        .allowed_access = changes.handled_access_fs,
        .parent_fd = ruleset >= 0 ? open(writable, O_PATH | O_CLOEXEC) : -1};
    if (rule.parent_fd < 0) return ruleset;
    syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
    close(rule.parent_fd);
    return ruleset;
}

/* ---- seccomp ---- */

enum { INSTRUCTIONS_MAX = 160 };

struct filter {
    struct sock_filter code[INSTRUCTIONS_MAX];
    unsigned short count;
};

/* A jump skips `if_true` or `if_false` instructions. */
static void add(struct filter *f, uint16_t code, uint32_t operand, uint8_t if_true,
                uint8_t if_false) {
    assert(f->count < INSTRUCTIONS_MAX);
    f->code[f->count++] = (struct sock_filter){code, if_true, if_false, operand};
}

static void load(struct filter *f, size_t offset) {
    add(f, BPF_LD | BPF_W | BPF_ABS, (uint32_t)offset, 0, 0);
}

static void finish(struct filter *f, uint32_t action) { add(f, BPF_RET | BPF_K, action, 0, 0); }

/* Both processors are little-endian. Reads and the sends on a socketpair() do not wait for the guard. */
static void add_action(struct filter *f, const struct guarded_row *row) {
    const size_t detail =
        offsetof(struct seccomp_data, args) + (row->detail - 1u) * sizeof(uint64_t);
    if (row->kind == GUARDED_OPEN && row->detail != 0) {
        load(f, detail);
        add(f, BPF_JMP | BPF_JSET | BPF_K, O_WRONLY | O_RDWR | O_CREAT | O_TRUNC, 1, 0);
        finish(f, SECCOMP_RET_ALLOW);
    } else if (row->kind == GUARDED_ADDRESS) {
        load(f, detail);
        add(f, BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 3);
        load(f, detail + sizeof(uint32_t));
        add(f, BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 1);
        finish(f, SECCOMP_RET_ALLOW);
    }
    finish(f, row->kind == GUARDED_ABSENT ? SECCOMP_RET_ERRNO | ENOSYS : SECCOMP_RET_USER_NOTIF);
}

/* The calls of a 32-bit program have other numbers, and are left to Landlock. */
static int install_filter(void) {
#ifdef __x86_64__
    const uint32_t architecture = AUDIT_ARCH_X86_64;
#else
    const uint32_t architecture = AUDIT_ARCH_AARCH64;
#endif
    struct filter f = {.count = 0};
    load(&f, offsetof(struct seccomp_data, arch));
    add(&f, BPF_JMP | BPF_JEQ | BPF_K, architecture, 1, 0);
    finish(&f, SECCOMP_RET_ALLOW);
    load(&f, offsetof(struct seccomp_data, nr));
    for (size_t i = 0; i < guarded_row_count; i++) {
        const unsigned short jump = f.count;
        add(&f, BPF_JMP | BPF_JEQ | BPF_K, (uint32_t)guarded_rows[i].number, 0, 0);
        add_action(&f, &guarded_rows[i]);
        f.code[jump].jf = (uint8_t)(f.count - jump - 1);
    }
    finish(&f, SECCOMP_RET_ALLOW);
    /* Without the second flag, older kernels turn off speculation, which slows every step. */
    return (int)syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                        SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                        &(struct sock_fprog){f.count, f.code});
}

/* Landlock comes last, because without a guard it would also refuse the files of tools, and in silence. */
int call_filter_install(const char *writable, bool has_landlock) {
    const int ruleset = make_ruleset(writable);
    if (ruleset < 0 && !os_fail("landlock_create_ruleset")) return -1;
    const int listener = prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 ? install_filter() : -1;
    if (listener < 0) os_fail("seccomp");
    else if (has_landlock) syscall(SYS_landlock_restrict_self, ruleset, 0);
    close(ruleset);
    return listener;
}

/* ---- the listener ---- */

bool call_filter_receive(int listener, struct guarded_call *out) {
    for (;;) {
        struct pollfd ready = {listener, POLLIN, 0};
        struct seccomp_notif n = {0};
        if (poll(&ready, 1, -1) < 0) continue;
        if (!(ready.revents & POLLIN)) return false;
        if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &n) != 0) continue; /* The caller has gone. */
        *out = (struct guarded_call){n.id, (pid_t)n.pid, n.data.nr, {0}};
        memcpy(out->arguments, n.data.args, sizeof out->arguments);
        return true;
    }
}

bool call_filter_is_waiting(int listener, const struct guarded_call *call) {
    return ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, &(uint64_t){call->id}) == 0;
}

void call_filter_answer(int listener, const struct guarded_call *call,
                        struct guarded_answer answer) {
    long value = answer.kind == ANSWER_DENIED ? -EACCES : answer.value;
    if (answer.kind == ANSWER_DESCRIPTOR) {
        struct seccomp_notif_addfd copy = {.id = call->id,
                                           .srcfd = (uint32_t)answer.value,
                                           .newfd_flags = answer.closes_on_exec ? O_CLOEXEC : 0};
        value = ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, &copy);
        if (value < 0) value = -errno;
        close((int)answer.value);
    }
    struct seccomp_notif_resp response = {
        .id = call->id,
        .val = value < 0 ? 0 : value,
        .error = value < 0 ? (int32_t)value : 0,
        .flags = answer.kind == ANSWER_CONTINUE ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0};
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}

#endif
