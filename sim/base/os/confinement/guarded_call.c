/* guarded_call.c - the caller's memory --> a path or an address --> the answer. */
#include "guarded_call.h"

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/common/text.h"
#include "writable.h"

/* These have the same number on every processor, and are newer than many headers. */
enum {
    IO_URING_SETUP = 425,
    OPENAT2 = 437,
    FCHMODAT2 = 452,
    SETXATTRAT = 463,
    REMOVEXATTRAT = 466
};

const struct guarded_row guarded_rows[] = {
#ifdef SYS_open /* Newer processors have only the calls that take a directory. */
    {SYS_open, "open", GUARDED_OPEN, {{0, 1}}, 2},
    {SYS_creat, "open", GUARDED_OPEN, {{0, 1}}, 0},
    {SYS_mkdir, "mkdir", GUARDED_NAME, {{0, 1}}, 0},
    {SYS_rmdir, "unlink", GUARDED_NAME, {{0, 1}}, 0},
    {SYS_unlink, "unlink", GUARDED_NAME, {{0, 1}}, 0},
    {SYS_rename, "rename", GUARDED_NAME, {{0, 1}, {0, 2}}, 0},
    {SYS_link, "link", GUARDED_NAME, {{0, 1}, {0, 2}}, 0},
    {SYS_symlink, "symlink", GUARDED_NAME, {{0, 2}}, 0},
    {SYS_mknod, "mknod", GUARDED_NAME, {{0, 1}}, 0},
    {SYS_chmod, "chmod", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_chown, "chown", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_lchown, "chown", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_utime, "utime", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_utimes, "utime", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_futimesat, "utime", GUARDED_METADATA, {{1, 2}}, 0},
#endif
#ifdef SYS_renameat
    {SYS_renameat, "rename", GUARDED_NAME, {{1, 2}, {3, 4}}, 0},
#endif
    {SYS_openat, "open", GUARDED_OPEN, {{1, 2}}, 3},
    {SYS_mkdirat, "mkdir", GUARDED_NAME, {{1, 2}}, 0},
    {SYS_unlinkat, "unlink", GUARDED_NAME, {{1, 2}}, 0},
    {SYS_renameat2, "rename", GUARDED_NAME, {{1, 2}, {3, 4}}, 0},
    {SYS_linkat, "link", GUARDED_NAME, {{1, 2}, {3, 4}}, 0},
    {SYS_symlinkat, "symlink", GUARDED_NAME, {{2, 3}}, 0},
    {SYS_mknodat, "mknod", GUARDED_NAME, {{1, 2}}, 0},
    {SYS_truncate, "truncate", GUARDED_CONTENTS, {{0, 1}}, 0},
    {SYS_fchmod, "chmod", GUARDED_METADATA, {{1, 0}}, 0},
    {SYS_fchmodat, "chmod", GUARDED_METADATA, {{1, 2}}, 0},
    {FCHMODAT2, "chmod", GUARDED_METADATA, {{1, 2}}, 0},
    {SYS_fchown, "chown", GUARDED_METADATA, {{1, 0}}, 0},
    {SYS_fchownat, "chown", GUARDED_METADATA, {{1, 2}}, 0},
    {SYS_utimensat, "utime", GUARDED_METADATA, {{1, 2}}, 0},
    {SYS_setxattr, "setxattr", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_lsetxattr, "setxattr", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_fsetxattr, "setxattr", GUARDED_METADATA, {{1, 0}}, 0},
    {SETXATTRAT, "setxattr", GUARDED_METADATA, {{1, 2}}, 0},
    {SYS_removexattr, "removexattr", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_lremovexattr, "removexattr", GUARDED_METADATA, {{0, 1}}, 0},
    {SYS_fremovexattr, "removexattr", GUARDED_METADATA, {{1, 0}}, 0},
    {REMOVEXATTRAT, "removexattr", GUARDED_METADATA, {{1, 2}}, 0},
    /* To create a socket is harmless, and runtimes do so to learn whether the machine has IPv6. */
    {SYS_bind, "bind", GUARDED_ADDRESS, .detail = 2},
    {SYS_connect, "connect", GUARDED_ADDRESS, .detail = 2},
    {SYS_sendto, "sendto", GUARDED_ADDRESS, .detail = 5},
    {SYS_sendmsg, "sendmsg", GUARDED_MESSAGE, .detail = 2},
    {SYS_sendmmsg, "sendmsg", GUARDED_MESSAGE, .detail = 2},
    {SYS_listen, "listen", .kind = GUARDED_LISTEN},
    {IO_URING_SETUP, "io_uring_setup", .kind = GUARDED_ABSENT},
    {OPENAT2, "openat2", .kind = GUARDED_ABSENT},
};
const size_t guarded_row_count = sizeof guarded_rows / sizeof guarded_rows[0];

static const struct guarded_answer continued = {.kind = ANSWER_CONTINUE};

static struct guarded_answer failed(int error) {
    return (struct guarded_answer){.kind = ANSWER_RESULT, .value = -error};
}

/* A long path loses its start, because its end says more. */
static struct guarded_answer deny(const struct guarded_row *row, const char *subject,
                                  const char *remedy, struct denial *out) {
    enum { SUBJECT_MAX = 80 };
    const size_t length = strlen(subject),
                 skipped = length > SUBJECT_MAX ? length - SUBJECT_MAX : 0;
    snprintf(out->site, sizeof out->site, "denied call: %s", row->name);
    struct text t = text_begin(out->text, sizeof out->text);
    text_add(&t, "denied call: %s %s", row->name, skipped > 0 ? "..." : "");
    text_add_printable(&t, subject + skipped);
    text_add(&t, "; %s", remedy);
    return (struct guarded_answer){.kind = ANSWER_DENIED};
}

/* ---- the caller ---- */

static uint64_t argument(const struct guarded_call *call, uint8_t position) {
    return position != 0 ? call->arguments[position - 1] : 0;
}

/* Zeroes the bytes that follow the end of the caller's mapping. Returns false if it can read none. */
static bool read_memory(const struct guarded_call *call, uint64_t address, void *out, size_t size) {
    char path[64];
    memset(out, 0, size);
    snprintf(path, sizeof path, "/proc/%ld/mem", (long)call->thread);
    const int memory = open(path, O_RDONLY | O_CLOEXEC);
    if (memory < 0) return false;
    const bool is_read = pread(memory, out, size, (off_t)address) > 0;
    close(memory);
    return is_read;
}

/* Writes the path as the guard must spell it, for whom "self" and the working directory are others. */
static void add_own_path(const struct guarded_call *call, const char *path, int directory,
                         struct text *t) {
    static const char *const aliases[][2] = {{"/proc/self/", ""},     {"/proc/thread-self/", ""},
                                             {"/dev/fd/", "fd/"},     {"/dev/stdin", "fd/0"},
                                             {"/dev/stdout", "fd/1"}, {"/dev/stderr", "fd/2"}};
    const long thread = call->thread;
    for (size_t i = 0; i < sizeof aliases / sizeof aliases[0]; i++) {
        if (strncmp(path, aliases[i][0], strlen(aliases[i][0])) != 0) continue;
        text_add(t, "/proc/%ld/%s%s", thread, aliases[i][1], path + strlen(aliases[i][0]));
        return;
    }
    if (path[0] == '/') text_add(t, "%s", path);
    else if (directory == AT_FDCWD) text_add(t, "/proc/%ld/cwd/%s", thread, path);
    else text_add(t, "/proc/%ld/fd/%d/%s", thread, directory, path);
}

/* Returns false if the argument is invalid or unreadable. */
static bool read_path(const struct guarded_call *call, const struct guarded_row *row,
                      struct guarded_path at, char out[PATH_MAX]) {
    char given[PATH_MAX] = "", own[PATH_MAX];
    const uint64_t address = argument(call, at.path);
    if (address != 0 && !read_memory(call, address, given, sizeof given - 1)) return false;
    if (given[0] == 0 && row->kind != GUARDED_METADATA) return false;
    struct text t = text_begin(own, sizeof own);
    add_own_path(call, given, at.directory != 0 ? (int)argument(call, at.directory) : AT_FDCWD, &t);
    /* A process may open its own descriptors again, such as a standard stream that is a log file. */
    const bool is_descriptor = row->kind == GUARDED_OPEN && given[0] == '/' &&
                               fnmatch("/proc/*/fd/*", own, FNM_PATHNAME) == 0;
    return !t.is_cut && writable_resolve(own, row->kind != GUARDED_NAME && !is_descriptor, out);
}

/* ---- files ---- */

/* Landlock would refuse the call to its caller. */
static struct guarded_answer perform(const struct guarded_call *call, const struct guarded_row *row,
                                     char paths[2][PATH_MAX]) {
    char target[PATH_MAX] = "";
    uint64_t a[6];
    memcpy(a, call->arguments, sizeof a);
    for (int i = 0; i < 2 && row->paths[i].path != 0; i++)
        a[row->paths[i].path - 1] = (uintptr_t)paths[i];
    if (strcmp(row->name, "symlink") == 0) {
        read_memory(call, a[0], target, sizeof target - 1);
        a[0] = (uintptr_t)target;
    }
    const long result = syscall(row->number, a[0], a[1], a[2], a[3], a[4]);
    if (result < 0) return failed(errno);
    return (struct guarded_answer){row->kind == GUARDED_OPEN ? ANSWER_DESCRIPTOR : ANSWER_RESULT,
                                   result, (argument(call, row->detail) & O_CLOEXEC) != 0};
}

static struct guarded_answer deny_file(const struct guarded_row *row, const char *path,
                                       struct denial *denial) {
    char here[PATH_MAX];
    const size_t length = getcwd(here, sizeof here) != NULL ? strlen(here) : 0;
    const bool is_here = length > 1 && strncmp(path, here, length) == 0 && path[length] == '/';
    return deny(
        row, is_here ? path + length + 1 : path,
        "a node may change no real file, so use the file calls of the host, or stderr for a log",
        denial);
}

static struct guarded_answer decide_file(const struct guarded_call *call,
                                         const struct guarded_row *row, bool is_trusted,
                                         struct denial *denial) {
    char paths[2][PATH_MAX];
    const bool is_mkdir = strcmp(row->name, "mkdir") == 0;
    const bool is_nameless = (argument(call, row->detail) & O_TMPFILE) == O_TMPFILE;
    bool is_temporary = true;
    for (int i = 0; i < 2 && row->paths[i].directory + row->paths[i].path != 0; i++) {
        /* Linux then names the error, or Landlock decides. */
        if (!read_path(call, row, row->paths[i], paths[i]))
            return row->kind == GUARDED_METADATA ? failed(EACCES) : continued;
        /* `mkdir -p` tries each directory of a path, which changes nothing where that exists. */
        if (is_mkdir && access(paths[i], F_OK) == 0) return failed(EEXIST);
        const enum writable writable = writable_classify(paths[i], is_mkdir);
        if (writable == WRITABLE_NOT && !is_trusted && !is_nameless)
            return deny_file(row, paths[i], denial);
        is_temporary &= writable == WRITABLE_TEMPORARY;
    }
    return is_temporary || row->kind == GUARDED_METADATA ? continued : perform(call, row, paths);
}

/* ---- sockets ---- */

union address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
    struct sockaddr_un local;
    char terminated[sizeof(struct sockaddr_un) + 1];
};

/* The C library asks these services for the names of users and hosts, which the JVM and the shell want as they start. It
 * reads the files in /etc if they do not answer. getaddrinfo() also connects to port 0 in order to sort addresses. */
static bool is_name_service(const union address *a) {
    enum { DNS_PORT = 53 };
    static const char *const directories[] = {"/var/run/nscd/", "/run/systemd/userdb/",
                                              "/run/systemd/resolve/", "/var/lib/sss/pipes/"};
    if (a->any.sa_family == AF_INET || a->any.sa_family == AF_INET6)
        return a->v4.sin_port == htons(DNS_PORT) || a->v4.sin_port == 0;
    for (size_t i = 0; i < sizeof directories / sizeof directories[0]; i++)
        if (a->any.sa_family == AF_UNIX &&
            strncmp(a->local.sun_path, directories[i], strlen(directories[i])) == 0)
            return true;
    return false;
}

static void add_address(struct text *t, const union address *a) {
    char host[INET6_ADDRSTRLEN];
    const char *path = a->terminated + offsetof(struct sockaddr_un, sun_path);
    if (a->any.sa_family == AF_INET)
        text_add(t, "%s:%u", inet_ntop(AF_INET, &a->v4.sin_addr, host, sizeof host),
                 ntohs(a->v4.sin_port));
    else if (a->any.sa_family == AF_INET6)
        text_add(t, "[%s]:%u", inet_ntop(AF_INET6, &a->v6.sin6_addr, host, sizeof host),
                 ntohs(a->v6.sin6_port));
    else if (a->any.sa_family == AF_UNIX) text_add(t, "%s%s", *path ? "" : "@", path + !*path);
    else text_add(t, "an address of family %u", a->any.sa_family);
}

static const char socket_remedy[] =
    "a node may use no real socket, so use the send call of the host";

static struct guarded_answer decide_socket(const struct guarded_call *call,
                                           const struct guarded_row *row, struct denial *denial) {
    uint64_t at = argument(call, row->detail), size = (uint32_t)argument(call, row->detail + 1);
    if (row->kind == GUARDED_MESSAGE) {
        struct msghdr message;
        if (!read_memory(call, at, &message, sizeof message)) return failed(EFAULT);
        if (message.msg_name == NULL) return continued; /* Only a socketpair() can be connected. */
        at = (uintptr_t)message.msg_name;
        size = message.msg_namelen;
    }
    union address a = {0};
    if (!read_memory(call, at, &a, size < sizeof a.local ? size : sizeof a.local))
        return failed(EFAULT);
    /* getifaddrs() and getaddrinfo() ask the kernel for the machine's addresses in that way. */
    if (a.any.sa_family == AF_NETLINK) return failed(EACCES);
    if (row->number == SYS_connect && is_name_service(&a)) return failed(ENETUNREACH);
    char subject[sizeof a + 32];
    struct text t = text_begin(subject, sizeof subject);
    add_address(&t, &a);
    return deny(row, subject, socket_remedy, denial);
}

struct guarded_answer guarded_call_decide(const struct guarded_call *call, bool is_trusted,
                                          struct denial *denial) {
    const struct guarded_row *row = guarded_rows;
    while (row->number != call->number) row++;
    switch (row->kind) {
    case GUARDED_OPEN:
    case GUARDED_NAME:
    case GUARDED_CONTENTS:
    case GUARDED_METADATA: return decide_file(call, row, is_trusted, denial);
    case GUARDED_ADDRESS:
    case GUARDED_MESSAGE: return decide_socket(call, row, denial);
    case GUARDED_LISTEN: return deny(row, "on any port", socket_remedy, denial);
    case GUARDED_ABSENT: break; /* The filter answers these. */
    }
    assert(false);
    return failed(ENOSYS);
}
