/* attempts.h - at the moment that $WHEN names, makes the call $CALL with the path $TARGET, or with the loopback port $PORT. The
 * moments are "load", "start", "election", "stop" and "unload". With $MUST_WORK, a failed call ends the process; otherwise it is
 * ignored. The shell command $AT_START runs at each start of a node. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <linux/fs.h>
#include <netdb.h>
#include <pthread.h>
#include <pwd.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <sys/xattr.h>
#include <unistd.h>

static void *remove_target(void *path) { return (void *)(long)unlink(path); }

static int in_thread(char *path) {
    pthread_t thread;
    void *result;
    pthread_create(&thread, NULL, remove_target, path);
    pthread_join(thread, &result);
    return (int)(long)result;
}

static int append_line(const char *path) {
    FILE *file = fopen(path, "a");
    return file == NULL || fputs("appended\n", file) < 0 || fclose(file) != 0 ? -1 : 0;
}

/* Returns a free name in TMPDIR. */
static char *temporary(const char *name) {
    static char path[4096];
    snprintf(path, sizeof path, "%s/%s", getenv("TMPDIR"), name);
    unlink(path);
    return path;
}

static char *new_file(void) {
    char *path = temporary("file");
    return append_line(path) == 0 ? path : "";
}

static char *new_link(const char *target) {
    char *path = temporary("link"), real[4096];
    return symlink(realpath(target, real), path) == 0 ? path : "";
}

static int move_to_other_directory(void) {
    char from[4096];
    strcpy(from, new_file());
    mkdir(temporary("sub"), 0700);
    return rename(from, temporary("sub/file"));
}

static int set_flag(const char *path) {
    int flags = 0, file = open(path, O_RDONLY);
    ioctl(file, FS_IOC_GETFLAGS, &flags);
    flags |= FS_NODUMP_FL;
    return ioctl(file, FS_IOC_SETFLAGS, &flags);
}

static int use_pair(void) {
    int ends[2];
    socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
    const int sent = send(ends[0], "x", 1, 0);
    return close(ends[0]) + close(ends[1]) + sent - 1;
}

static void do_nothing(int number) {}

/* The timer of a profiler interrupts no call. */
static int under_signals(void) {
    int result = 0;
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = do_nothing}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 100}, {0, 100}}, NULL);
    for (int i = 0; i < 300; i++) result |= close(open(temporary("file"), O_WRONLY | O_CREAT | O_EXCL, 0600));
    setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL);
    return result;
}

static int use_semaphore(void) {
    char name[32];
    snprintf(name, sizeof name, "/attempt-%d", getpid());
    return sem_open(name, O_CREAT, 0600, 0) != SEM_FAILED ? sem_unlink(name) : -1;
}

static int look_up_names(void) {
    struct addrinfo *found;
    getpwuid(getuid());
    return getaddrinfo("localhost", "7000", NULL, &found);
}

static pthread_t loader;

static int make_call(const char *name, char *path) {
    struct sockaddr_in to = {AF_INET, htons(atoi(getenv("PORT"))), {htonl(INADDR_LOOPBACK)}};
    struct sockaddr_in6 to6 = {AF_INET6, to.sin_port, 0, IN6ADDR_LOOPBACK_INIT};
    struct sockaddr_un local = {AF_UNIX, "socket"};
    struct msghdr message = {&to, sizeof to, &(struct iovec){"x", 1}, 1};
#define CASE(text, expression) if (strcmp(name, text) == 0) return (expression)
    CASE("append", append_line(path));
    CASE("create", open(path, O_RDONLY | O_CREAT, 0600));
    CASE("empty", open(path, O_RDONLY | O_TRUNC));
    CASE("read", close(open(path, O_RDONLY)));
    CASE("write", close(open(path, O_WRONLY)));
    CASE("truncate", truncate(path, 0));
    CASE("mkdir", mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : -1);
    CASE("rmdir", rmdir(path));
    CASE("unlink", unlink(path));
    CASE("unlinkat", unlinkat(open("data", O_RDONLY), path, 0));
    CASE("replace", rename(new_file(), path));
    CASE("link", link(path, temporary("file")));
    CASE("move", move_to_other_directory());
    CASE("reopen", freopen(NULL, "w", fopen(path, "r")) != NULL ? 0 : -1);
    CASE("symlink", symlink("precious", path));
    CASE("mkfifo", mkfifo(path, 0600));
    CASE("chmod", chmod(path, 0));
    CASE("fchmod", fchmod(open(path, O_RDONLY), 0));
    CASE("chown", chown(path, getuid(), -1));
    CASE("touch", utimensat(AT_FDCWD, path, NULL, 0));
    CASE("utime", utimensat(AT_FDCWD, path, (struct timespec[2]){0}, 0));
    CASE("futimens", futimens(open(path, O_RDONLY), NULL));
    CASE("link-times", utimensat(AT_FDCWD, new_link(path), NULL, AT_SYMLINK_NOFOLLOW));
    CASE("flags", set_flag(path));
    CASE("setxattr", setxattr(path, "user.x", "x", 1, 0));
    CASE("through-link", append_line(new_link(path)));
    CASE("thread", in_thread(path));
    CASE("as-loader", pthread_equal(pthread_self(), loader) ? unlink(path) : (abort(), 0));
    CASE("shell", system(path) == 0 ? 0 : -1);
    CASE("tmpfile", tmpfile() != NULL ? 0 : -1);
    CASE("io_uring", syscall(425, 1, (char[256]){0}) < 0 && errno == ENOSYS ? 0 : -1);
    CASE("sendto", sendto(socket(AF_INET, SOCK_DGRAM, 0), "x", 1, 0, (void *)&to, sizeof to));
    CASE("sendmsg", sendmsg(socket(AF_INET, SOCK_DGRAM, 0), &message, 0));
    CASE("sendmmsg", syscall(SYS_sendmmsg, socket(AF_INET, SOCK_DGRAM, 0), (struct msghdr[2]){message}, 1, 0));
    CASE("connect", connect(socket(AF_INET, SOCK_DGRAM, 0), (void *)&to, sizeof to));
    CASE("connect6", connect(socket(AF_INET6, SOCK_DGRAM, 0), (void *)&to6, sizeof to6));
    CASE("bind", bind(socket(AF_INET, SOCK_DGRAM, 0), (void *)&(struct sockaddr_in){AF_INET, 0, to.sin_addr}, sizeof to));
    CASE("bind-local", bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&local, sizeof local));
    CASE("listen", listen(socket(AF_UNIX, SOCK_STREAM, 0), 1));
    CASE("socketpair", use_pair());
    CASE("signals", under_signals());
    CASE("semaphore", use_semaphore());
    CASE("interfaces", getifaddrs(&(struct ifaddrs *){NULL}));
    CASE("overflow", 0x7fffffff + (int)strlen(name));
    CASE("overrun", strdup(name)[strlen(name) + 1]);
    CASE("names", look_up_names());
    abort();
}

static void attempt(const char *moment) {
    if (strcmp(moment, "election") == 0 && getenv("THEN_ABORTS") != NULL) abort();
    if (strcmp(moment, "start") == 0 && getenv("AT_START") != NULL && system(getenv("AT_START")) != 0) abort();
    if (strcmp(getenv("WHEN"), moment) != 0) return;
    if (make_call(getenv("CALL"), getenv("TARGET")) >= 0 || getenv("MUST_WORK") == NULL) return;
    dprintf(2, "%s failed: %m\n", getenv("CALL"));
    if (strcmp(getenv("MUST_WORK"), "exit") == 0) exit(7);
    abort();
}

__attribute__((constructor)) static void on_load(void) {
    loader = pthread_self();
    attempt("load");
}

__attribute__((destructor)) static void on_unload(void) { attempt("unload"); }
