/* machine.c CASE [ARGUMENT]... - asks of its machine what a server might, and waits. A failed check ends it with its line. */
#define _GNU_SOURCE
#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

static struct stat status_of(const char *name) {
    struct stat status;
    assert(stat(name, &status) == 0);
    return status;
}

/* These hold on Linux, too. */
static void check_files(void) {
    const struct sockaddr_un name = {AF_UNIX, "socket"};
    umask(022);
    const int file = open("key", O_CREAT | O_WRONLY, 0600);
    assert(status_of("key").st_mode == (S_IFREG | 0600));
    assert(labs(status_of("key").st_mtime - time(NULL)) <= 1);
    assert(mkdir("private", 0707) == 0 && status_of("private").st_mode == (S_IFDIR | 0705));
    assert(fchmod(file, 0755) == 0 && access("key", X_OK) == 0);
    assert(chmod("key", 0) == 0 && status_of("key").st_mode == S_IFREG);
    assert(futimens(file, (struct timespec[]){{0, UTIME_OMIT}, {7, 8}}) == 0);
    assert(status_of("key").st_mtime == 7 && status_of("key").st_mtim.tv_nsec == 8);
    assert(utimensat(AT_FDCWD, "private", (struct timespec[]){{1}, {1}}, 0) == 0);
    assert(write(file, "x", 1) == 1 && rename("key", "private/key") == 0);
    assert(status_of("private/key").st_mtime > 7 && status_of("private").st_mtime > 1);
    assert(bind(socket(AF_UNIX, SOCK_STREAM, 0), (const void *)&name, sizeof name) == 0);
    assert(S_ISSOCK(status_of("socket").st_mode));
    assert(mkdir("/tmp", 0777) < 0 && errno == EEXIST && S_ISDIR(status_of("/var/tmp").st_mode));
}

static int count_descriptors(void) {
    int count = 0;
    DIR *directory = opendir("/proc/self/fd");
    while (readdir(directory) != NULL) count++;
    closedir(directory);
    return count;
}

static void check_system(void) {
    char own[40], *const hint = (char *)0x2f1100000000;
    const char *const names[] = {"/proc/cpuinfo", "/proc/stat", "/proc/loadavg", "/proc/mounts", "/proc/self/stat",
        "/proc/self/statm", "/proc/self/status", "/proc/sys/kernel/random/boot_id", own};
    sprintf(own, "/proc/%d/stat", getpid());
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) assert(fgetc(fopen(names[i], "r")) != EOF);
    assert(opendir("/sys/devices/system/cpu") == NULL || access("/sys/devices/system/cpu/cpu0", F_OK) == 0);
    struct stat link;
    assert(lstat("/proc/self/exe", &link) == 0 && S_ISLNK(link.st_mode) && S_ISREG(status_of("/proc/self/exe").st_mode));
    assert(lstat("/proc/stat", &link) == 0 && S_ISREG(link.st_mode));
    assert(lstat("/proc/self/fd/1", &link) == 0 && S_ISLNK(link.st_mode));
    assert(lstat("/proc/self/fd/999", &link) < 0 && lstat("/proc/self/fd/1x", &link) < 0);
    const int count = count_descriptors();
    assert(dup(0) > 0 && count_descriptors() == count + 1);
    assert(mmap(hint, 1 << 30, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) == hint);
    assert(mprotect(hint, 4096, PROT_WRITE) == 0);
    *hint = 1;
    assert(madvise(hint, 4096, 999) < 0 && errno == EINVAL);
    const clock_t used = clock();
    usleep(200 * 1000);
    assert(clock() > used && clock() < used + CLOCKS_PER_SEC / 10);
    struct tcp_info info;
    socklen_t size = sizeof info;
    assert(getsockopt(socket(AF_INET, SOCK_STREAM, 0), IPPROTO_TCP, TCP_INFO, &info, &size) == 0);
    assert(size == sizeof info && info.tcpi_state == TCP_CLOSE);
}

static void watch_files(void) {
    char events[256];
    const int watcher = inotify_init1(IN_NONBLOCK), first = inotify_add_watch(watcher, ".", IN_MODIFY);
    assert(first > 0 && inotify_add_watch(watcher, "/usr", IN_MODIFY) > first);
    assert(inotify_add_watch(watcher, "absent", IN_MODIFY) < 0 && errno == ENOENT);
    assert(read(watcher, events, sizeof events) < 0 && errno == EAGAIN);
    assert(inotify_rm_watch(watcher, first) == 0 && close(inotify_init()) == 0);
}

enum { PAGE = 4096, ACCESS = PROT_READ | PROT_WRITE, ANONYMOUS = MAP_PRIVATE | MAP_ANONYMOUS };

static void map_at(char *at, int protection, int flags, int file) { assert(mmap(at, PAGE, protection, flags, file, 0) == at); }

/* A file keeps its lock for as long as it is mapped. */
static void map_locked(char *at) {
    const int file = open("locked", O_CREAT | O_RDWR, 0600);
    assert(flock(file, LOCK_EX | LOCK_NB) == 0);
    map_at(at, PROT_READ, MAP_SHARED | MAP_FIXED, file);
    close(file);
}

/* Each call covers a file and the reserved pages around it. The second start prints what is durable. */
static void map_over_reservation(void) {
    char *const area = mmap(NULL, 3 * PAGE, PROT_NONE, ANONYMOUS, -1, 0), *const middle = area + PAGE;
    const int file = open("store", O_CREAT | O_RDWR, 0600);
    assert(ftruncate(file, 2 * PAGE) == 0 && fsync(file) == 0);
    assert(mmap(middle, PAGE, PROT_READ, MAP_SHARED | MAP_FIXED_NOREPLACE, file, 0) == MAP_FAILED && errno == EEXIST);
    map_at(middle, PROT_READ, MAP_SHARED | MAP_FIXED, file);
    printf("the store holds %d\n", *middle);
    assert(mprotect(area, 3 * PAGE, ACCESS) == 0);
    memset(area, 7, 3 * PAGE);
    assert(msync(area, 3 * PAGE, MS_SYNC) == 0 && madvise(area, 3 * PAGE, MADV_DONTNEED) == 0);
    assert(*area == 0 && *middle == 7 && middle[PAGE] == 0);
    char *const moved = mremap(middle, PAGE, 2 * PAGE, MREMAP_MAYMOVE);
    moved[0] = 8;
    assert(msync(moved, PAGE, MS_SYNC) == 0);
    moved[0] = 9;

    map_locked(middle);
    map_at(middle, PROT_NONE, ANONYMOUS | MAP_FIXED, -1);
    map_locked(middle);
    map_at(middle, PROT_READ, MAP_SHARED | MAP_FIXED, file);
    map_locked(middle);
    assert(mremap(area, PAGE, PAGE, MREMAP_MAYMOVE | MREMAP_FIXED, middle) == middle);
    map_locked(middle);
    assert(munmap(area, 3 * PAGE) == 0);
    map_locked(area);
    map_at(middle + PAGE, PROT_READ, MAP_SHARED | MAP_FIXED_NOREPLACE, file);

    char *const large = mmap(NULL, 1 << 30, PROT_NONE, ANONYMOUS, -1, 0);
    assert(mmap(large, 1 << 30, PROT_NONE, MAP_SHARED | MAP_FIXED, -1, 0) == MAP_FAILED && mprotect(large, PAGE, PROT_READ) == 0);
    assert(mmap(large, 1 << 30, PROT_NONE, MAP_SHARED | MAP_FIXED, file, 0) == large);
    assert(mprotect(large, 1 << 30, PROT_READ) == 0 && *large == 9);
}

/* A compiler writes its code through one mapping, and runs it through another. */
static void compile_in_memory(void) {
    const int file = memfd_create("code", MFD_CLOEXEC), mounted = open("/proc/self/stat", O_RDONLY);
    assert(fcntl(file, F_GETFD) == FD_CLOEXEC && write(file, "\xb8", 1) == 1 && write(file, "\1", 1) == 1);
    assert(pwrite(file, "\xc3", 1, 5) == 1 && lseek(file, 0, SEEK_END) == 6);
    assert(ftruncate(file, PAGE) == 0 && lseek(file, 0, SEEK_END) == PAGE);
    assert(posix_fallocate(file, 0, 2 * PAGE) == 0 && lseek(file, 0, SEEK_END) == 2 * PAGE);
    char *const code = mmap(NULL, PAGE, ACCESS, MAP_SHARED, file, 0);
    int (*const function)(void) = mmap(NULL, PAGE, PROT_READ | PROT_EXEC, MAP_SHARED, file, 0);
    assert(close(file) == 0 && function() == 1);
    code[1] = 2;
    assert(function() == 2);
    assert(write(mounted, "x", 1) < 0 && pwrite(mounted, "x", 1, 0) < 0 && ftruncate(mounted, 0) < 0);
}

/* The second start prints the time of what the first one has left. */
static void write_twice(void) {
    const int file = open("log", O_CREAT | O_WRONLY | O_APPEND, 0600);
    const struct stat found = status_of("log");
    if (found.st_size > 0) {
        printf("size %ld, age %ld, mode %o\n", found.st_size, time(NULL) - found.st_mtime, found.st_mode);
        return;
    }
    assert(write(file, "a", 1) == 1 && fsync(file) == 0);
    sleep(3);
    assert(write(file, "b", 1) == 1);
}

/* ---- threads ---- */

static volatile int is_done;
static sem_t request, answer;

static void *finish_later(void *unused) {
    usleep(5000);
    is_done = 1;
    return unused;
}

static void *collect_garbage(void *unused) {
    for (;; sem_post(&answer)) sem_wait(&request);
}

static void poll_with_waits(void) {
    pthread_create(&(pthread_t){0}, NULL, finish_later, NULL);
    pthread_create(&(pthread_t){0}, NULL, collect_garbage, NULL);
    while (!is_done) {
        sem_post(&request);
        sem_wait(&answer);
    }
}

static void poll_under_lock(void) {
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    long laps = 0;
    pthread_create(&(pthread_t){0}, NULL, finish_later, NULL);
    for (; !is_done; laps++) assert(pthread_mutex_lock(&mutex) == 0 && pthread_mutex_unlock(&mutex) == 0);
    printf("%ld laps\n", laps);
}

static void *wake_with_negative_count(void *unused) {
    while (syscall(SYS_futex, &is_done, FUTEX_WAKE, -1) == 0) usleep(5000);
    return unused;
}

static void await_wake(void) {
    pthread_create(&(pthread_t){0}, NULL, wake_with_negative_count, NULL);
    syscall(SYS_futex, &is_done, FUTEX_WAIT, 0, NULL);
}

static void compute_slowly(void) {
    for (;; getppid())
        for (volatile int i = 0; i < 10 * 1000 * 1000; i++) continue;
}

static void *purge(void *unused) {
    for (;; usleep(5000)) {
        close(open("snapshot", O_CREAT | O_WRONLY, 0644));
        usleep(5000);
        unlink("snapshot");
    }
}

static void race_for_file(void) {
    pthread_create(&(pthread_t){0}, NULL, purge, NULL);
    for (;; usleep(5000))
        if (access("snapshot", R_OK) == 0) assert(close(open("snapshot", O_RDONLY)) == 0);
}

int main(int count, char **words) {
#define IS(name) (strcmp(words[1], name) == 0)
    setlinebuf(stdout);
    if (IS("files")) check_files();
    if (IS("system")) check_system();
    if (IS("reservation")) map_over_reservation();
    if (IS("compiler")) compile_in_memory();
    if (IS("watch") || IS("helper")) watch_files();
    if (IS("twice")) write_twice();
    if (IS("poll")) poll_with_waits();
    if (IS("locks")) poll_under_lock();
    if (IS("futex")) await_wake();
    if (IS("slow")) compute_slowly();
    for (int i = 0; IS("lines") && i < 1100; i++) puts("a line");
    if (IS("race")) race_for_file();
    if (IS("create")) assert(mkdir(words[2], 0700) == 0);
    if (IS("read")) assert(access(words[2], R_OK) == 0);
    if (IS("fixed")) mmap((void *)0x600000000000, 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    if (IS("beyond")) /* These addresses are the runtime's. */
        assert(mmap((void *)0x600000000000, PAGE, PROT_READ, MAP_SHARED | MAP_FIXED_NOREPLACE, open("file", O_CREAT, 0600), 0) == MAP_FAILED);
    if (IS("code")) { /* It calls getppid(), to which only the simulated kernel answers 1. */
        char *const hint = (char *)strtoul(words[2], NULL, 16);
        char *code = mmap(hint, 4096, PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        memcpy(code, "\xb8\x6e\0\0\0\x0f\x05\xc3", 8);
        assert((code == hint) == (count == 3) && ((long (*)(void))code)() == 1);
    }
    if (IS("lack")) {
        (void)access("/sys/class/net", F_OK), (void)fork(), (void)symlink("a", "b");
        (void)socket(AF_INET6, SOCK_STREAM, 0);
        sleep(2);
        if (count > 2) abort();
    }
    if (IS("helper")) { /* Like Erlang, it ignores a failed fork(), and passes descriptors to that child. */
        int ends[2];
        (void)fork(), (void)syscall(SYS_io_uring_setup, 0, NULL), (void)socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
        (void)recvmmsg(ends[0], NULL, 0, 0, NULL), (void)ioctl(ends[0], TIOCOUTQ, &count);
        (void)fallocate(creat("file", 0600), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, 1);
        (void)memfd_create("sealed", MFD_ALLOW_SEALING), (void)isatty(1), (void)ioctl(1, TIOCGWINSZ, &(struct winsize){0});
        sendmsg(ends[0], &(struct msghdr){.msg_control = ends, .msg_controllen = sizeof ends}, 0);
    }
    puts("it has worked");
    while (getenv("ONCE") == NULL) pause();
}
