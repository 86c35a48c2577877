/* attempts.h - at the moment that $WHEN names, makes the call $CALL with the path $TARGET, or with the loopback port $PORT. The
 * moments are "load", "start", "election", "stop" and "unload". With $MUST_WORK, a failed call aborts; otherwise it is ignored. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

static void *remove_target(void *path) { return (void *)(long)unlink(path); }

static int in_thread(char *path) {
    pthread_t thread;
    pthread_create(&thread, NULL, remove_target, path);
    return pthread_join(thread, NULL);
}

static int append_line(const char *path) {
    FILE *file = fopen(path, "a");
    return file == NULL || fputs("appended\n", file) < 0 || fclose(file) != 0 ? -1 : 0;
}

static int through_link(const char *path) {
    char link[4096], *real = realpath(path, NULL);
    snprintf(link, sizeof link, "%s/link", getenv("TMPDIR"));
    unlink(link);
    return symlink(real, link) != 0 ? -1 : append_line(link);
}

static int use_pair(void) {
    int ends[2];
    struct msghdr message = {.msg_iov = &(struct iovec){"x", 1}, .msg_iovlen = 1};
    socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
    const int sent = send(ends[0], "x", 1, 0) + sendmsg(ends[0], &message, 0);
    return close(ends[0]) + close(ends[1]) + sent - 2;
}

/* The error of a call that the guard makes must reach the caller. */
static int without_descriptors(void) {
    int status;
    if (fork() == 0) {
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){0, 0});
        _exit(open("/dev/null", O_WRONLY) < 0 && errno == EMFILE ? 0 : 1);
    }
    return wait(&status) > 0 && status == 0 ? 0 : -1;
}

static int look_up_names(void) {
    struct addrinfo *found;
    getpwuid(getuid());
    return getaddrinfo("localhost", NULL, NULL, &found);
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
    CASE("truncate", truncate(path, 0));
    CASE("mkdir", mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : -1);
    CASE("rmdir", rmdir(path));
    CASE("unlink", unlink(path));
    CASE("unlinkat", unlinkat(open("data", O_RDONLY), path, 0));
    CASE("replace", append_line("counts.gcda") + rename("counts.gcda", path));
    CASE("link", link(path, "counts.gcda"));
    CASE("symlink", symlink("precious", path));
    CASE("mkfifo", mkfifo(path, 0600));
    CASE("chmod", chmod(path, 0));
    CASE("fchmod", fchmod(open(path, O_RDONLY), 0));
    CASE("chown", chown(path, getuid(), -1));
    CASE("utime", utimensat(AT_FDCWD, path, NULL, 0));
    CASE("setxattr", setxattr(path, "user.x", "x", 1, 0));
    CASE("through-link", through_link(path));
    CASE("thread", in_thread(path));
    CASE("as-loader", pthread_equal(pthread_self(), loader) ? unlink(path) : (abort(), 0));
    CASE("shell", system(path) == 0 ? 0 : -1);
    CASE("tmpfile", tmpfile() != NULL ? 0 : -1);
    CASE("io_uring", syscall(425, 1, (char[256]){0}) < 0 && errno == ENOSYS ? 0 : -1);
    CASE("sendto", sendto(socket(AF_INET, SOCK_DGRAM, 0), "x", 1, 0, (void *)&to, sizeof to));
    CASE("sendmsg", sendmsg(socket(AF_INET, SOCK_DGRAM, 0), &message, 0));
    CASE("connect", connect(socket(AF_INET, SOCK_DGRAM, 0), (void *)&to, sizeof to));
    CASE("connect6", connect(socket(AF_INET6, SOCK_DGRAM, 0), (void *)&to6, sizeof to6));
    CASE("bind", bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&local, sizeof local));
    CASE("listen", listen(socket(AF_UNIX, SOCK_STREAM, 0), 1));
    CASE("socketpair", use_pair());
    CASE("no-descriptor", without_descriptors());
    CASE("names", look_up_names());
    abort();
}

static void attempt(const char *moment) {
    if (strcmp(getenv("WHEN"), moment) != 0) return;
    if (make_call(getenv("CALL"), getenv("TARGET")) < 0 && getenv("MUST_WORK") != NULL) abort();
}

__attribute__((constructor)) static void on_load(void) {
    loader = pthread_self();
    attempt("load");
}

__attribute__((destructor)) static void on_unload(void) { attempt("unload"); }
