/* starting CASE - does what some large server does as it starts. Most cases also hold on Linux, with ONCE set. */
#define _GNU_SOURCE
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define GIB (1L << 30)
#define MS (1000L * 1000)

static long now_ns(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000 * MS + t.tv_nsec;
}

/* ---- files ---- */

static char *map_file(const char *name, long size) {
    const int file = open(name, O_CREAT | O_RDWR, 0600);
    assert(ftruncate(file, size) == 0 && lseek(file, 0, SEEK_END) == size && fsync(file) == 0);
    char *bytes = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    assert(bytes != MAP_FAILED && close(file) == 0);
    return bytes;
}

/* Each start adds one to a synced byte and to an unsynced one, which both lie beyond 4 GiB. */
static void use_sparse_files(void) {
    char *log = map_file("log", 40 * GIB), *table = map_file("table", 6 * GIB);
    printf("synced %d, unsynced %d, hole %d\n", log[39 * GIB], table[5 * GIB], log[7 * GIB]);
    log[39 * GIB]++;
    assert(msync(log + 39 * GIB, 1, MS_SYNC) == 0);
    table[5 * GIB]++;
}

/* Together they are larger than all addresses for files. The first one stays. */
static void map_repeatedly(void) {
    char *kept = map_file("kept", 64 * GIB);
    kept[0] = 1;
    for (int i = 0; i < 70; i++) {
        char *other = map_file("other", 64 * GIB);
        assert(other[0] == 0 && munmap(other, 64 * GIB) == 0);
    }
    assert(kept[0] == 1);
}

static long size_of(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 ? status.st_size : -1;
}

/* No sync saves a file in memory. A relative directory with the name of such a file system is on the disk. */
static void use_memory(const char *directory) {
    char first[64], second[64];
    sprintf(first, "%s/new", directory);
    sprintf(second, "%s/state", directory);
    printf("the size is %ld\n", size_of(second));
    mkdir(directory, 0700);
    const int file = open(first, O_CREAT | O_WRONLY, 0600);
    assert(write(file, "abc", 3) == 3 && rename(first, second) == 0);
    if (link(second, "linked") < 0 && errno == EXDEV) puts("it is another file system");
    sync();
}

static void *write_to_fifo(void *unused) {
    static char bytes[100 * 1000];
    usleep(2000);
    const int end = open("pipe", O_WRONLY);
    assert(write(end, bytes, sizeof bytes) == sizeof bytes && close(end) == 0);
    return unused;
}

static void use_fifo(void) {
    char bytes[4096];
    struct stat status;
    assert(mkfifo("pipe", 0600) == 0 && mkfifo("pipe", 0600) < 0 && errno == EEXIST);
    assert(stat("pipe", &status) == 0 && status.st_mode == (S_IFIFO | 0600));
    assert(open("pipe", O_WRONLY | O_NONBLOCK) < 0 && errno == ENXIO);
    struct pollfd early = {open("pipe", O_RDONLY | O_NONBLOCK), POLLIN};
    assert(poll(&early, 1, 0) == 0 && read(early.fd, bytes, 1) == 0 && close(early.fd) == 0);
    const long start = now_ns();
    pthread_create(&(pthread_t){0}, NULL, write_to_fifo, NULL);
    struct pollfd end = {open("pipe", O_RDONLY), POLLIN};
    assert(now_ns() - start >= 2 * MS);
    long total = 0;
    for (long size; (size = read(end.fd, bytes, sizeof bytes)) > 0;) total += size;
    assert(total == 100 * 1000 && poll(&end, 1, 0) == 1 && end.revents == POLLHUP);
    const int writer = open("pipe", O_WRONLY);
    signal(SIGPIPE, SIG_IGN);
    assert(close(end.fd) == 0 && write(writer, bytes, 1) < 0 && errno == EPIPE);
    assert(unlink("pipe") == 0);
}

/* ---- time ---- */

/* Like .NET, it starts a loop without calls at the length of one with calls. An earlier reading decides whether the odd or
 * the even ones end that loop. */
static void calibrate(void) {
    for (int earlier = 0; earlier < 2; earlier++) {
        long rounds = 8;
        for (long took = 0; took <= 1000; rounds *= 2) {
            const long start = now_ns();
            for (long i = 0; i < rounds; i++) syscall(SYS_getcpu, NULL, NULL, NULL);
            took = now_ns() - start;
        }
        assert(rounds <= 256);
        getppid();
        if (earlier) now_ns();
        for (long took = 0; took <= 1000; rounds *= 2) {
            const long start = now_ns();
            for (volatile long i = 0; i < rounds; i++) continue;
            took = now_ns() - start;
        }
    }
}

static volatile int signal_count, thread_calls[2];
static void count_signal(int number) { signal_count++; }
static void count_call(union sigval value) { thread_calls[value.sival_int]++; }

static void use_interval_timer(void) {
    struct itimerval left;
    int ends[2];
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = count_signal}, NULL);
    assert(alarm(7) == 0 && alarm(0) == 7);
    const long start = now_ns();
    assert(setitimer(ITIMER_REAL, &(struct itimerval){{0, 10000}, {0, 20000}}, NULL) == 0);
    assert(pipe(ends) == 0 && read(ends[0], &left, 1) < 0 && errno == EINTR);
    while (signal_count < 3) continue;
    assert(now_ns() - start >= 40 * MS);
    assert(getitimer(ITIMER_REAL, &left) == 0 && left.it_interval.tv_usec == 10000);
    assert(setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL) == 0 && usleep(30000) == 0);
}

static timer_t start_timer(clockid_t clock, struct sigevent event, int flags,
                           struct itimerspec setting) {
    timer_t timer;
    assert(timer_create(clock, &event, &timer) == 0 &&
           timer_settime(timer, flags, &setting, NULL) == 0);
    return timer;
}

static void use_posix_timers(void) {
    sigset_t set;
    siginfo_t info;
    struct signalfd_siginfo record;
    struct itimerspec left, at = {0};
    sigemptyset(&set), sigaddset(&set, SIGRTMIN), sigprocmask(SIG_BLOCK, &set, NULL);
    struct sigevent event = {
        .sigev_value.sival_int = 7, .sigev_signo = SIGRTMIN, .sigev_notify = SIGEV_SIGNAL};
    const timer_t periodic =
        start_timer(CLOCK_MONOTONIC, event, 0, (struct itimerspec){{0, MS}, {0, MS}});
    usleep(10500);
    assert(sigwaitinfo(&set, &info) == SIGRTMIN && info.si_code == SI_TIMER && info.si_int == 7);
    assert(info.si_overrun >= 9 && timer_getoverrun(periodic) == info.si_overrun);
    assert(timer_delete(periodic) == 0 && timer_gettime(periodic, &left) < 0 && errno == EINVAL);
    sigtimedwait(&set, NULL, &(struct timespec){0});

    clock_gettime(CLOCK_REALTIME, &at.it_value);
    at.it_value.tv_sec++;
    const timer_t absolute = start_timer(CLOCK_REALTIME, event, TIMER_ABSTIME, at);
    assert(timer_gettime(absolute, &left) == 0 &&
           (left.it_value.tv_sec > 0 || left.it_value.tv_nsec > 0));
    assert(read(signalfd(-1, &set, 0), &record, sizeof record) > 0 && record.ssi_int == 7);
    assert(time(NULL) >= at.it_value.tv_sec - 1);

    const timer_t silent =
        start_timer(CLOCK_MONOTONIC, (struct sigevent){.sigev_notify = SIGEV_NONE}, 0,
                    (struct itimerspec){{0}, {0, MS}});
    assert(usleep(2000) == 0 && timer_gettime(silent, &left) == 0 && left.it_value.tv_nsec == 0);

    /* The C library serves both with one signal. */
    for (int i = 0; i < 2; i++) {
        event = (struct sigevent){.sigev_value.sival_int = i, .sigev_notify = SIGEV_THREAD};
        event.sigev_notify_function = count_call;
        start_timer(CLOCK_REALTIME, event, TIMER_ABSTIME, at);
    }
    while (thread_calls[0] == 0 || thread_calls[1] == 0) usleep(1000);
}

static void create_all_timers(void) {
    for (timer_t timer; timer_create(CLOCK_MONOTONIC, NULL, &timer) == 0;) continue;
    abort();
}

/* ---- locks ---- */

static volatile int is_done;

static void *finish_later(void *unused) {
    usleep(5000);
    is_done = 1;
    return unused;
}

/* With PROLOGUE, the program has a mutex function of its own, which begins with those instructions, and returns 0. */
#ifdef PROLOGUE
__asm__(".text\n.type pthread_mutex_lock, @function\npthread_mutex_lock: " PROLOGUE
        "\n.size pthread_mutex_lock, . - pthread_mutex_lock");
#endif

static void poll_under_lock(void) {
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_create(&(pthread_t){0}, NULL, finish_later, NULL);
    long laps = 0;
    for (; !is_done; laps++) {
        assert(pthread_mutex_lock(&mutex) == 0);
        mutex = (pthread_mutex_t)PTHREAD_MUTEX_INITIALIZER;
    }
    printf("%ld laps\n", laps);
}

static void count_and_sync(void) {
    int count = 0;
    assert(mkfifo("counted", 0600) == 0);
    const int fifo = open("counted", O_RDWR);
    assert(write(fifo, "abc", 3) == 3 && ioctl(fifo, FIONREAD, &count) == 0 && count == 3);
    assert(fsync(memfd_create("memory", 0)) == 0);
}

static int alarms, pair[2];

static void write_at_third_alarm(int number) {
    if (++alarms % 3 == 0) write(pair[1], "x", 1);
}

/* Only the timeout of its own direction keeps a call from being restarted. */
static void interrupt_socket(void) {
    const struct timeval timeout = {.tv_sec = 9}, period = {.tv_usec = 50000};
    char byte;
    socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = write_at_third_alarm, .sa_flags = SA_RESTART}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){period, period}, NULL);
    setsockopt(pair[0], SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    assert(recv(pair[0], &byte, 1, 0) == 1);
    setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    assert(recv(pair[0], &byte, 1, 0) == -1 && errno == EINTR);
    setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL);
}

/* Linux has dropped such a signal since version 6.13. That of another timer stays. */
static void delete_timers(void) {
    sigset_t set, pending;
    timer_t timers[2];
    sigemptyset(&set);
    sigaddset(&set, SIGRTMIN);
    sigprocmask(SIG_BLOCK, &set, NULL);
    for (int i = 0; i < 2; i++) {
        timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_signo = SIGRTMIN}, &timers[i]);
        timer_settime(timers[i], 0, &(struct itimerspec){.it_value.tv_nsec = MS}, NULL);
    }
    usleep(5000);
    for (int i = 0; i < 2; i++)
        assert(timer_delete(timers[i]) == 0 && sigpending(&pending) == 0 && sigismember(&pending, SIGRTMIN) == (i == 0));
}

int main(int count, char **words) {
#define IS(name) (strcmp(words[1], name) == 0)
    setlinebuf(stdout);
    if (IS("sparse")) use_sparse_files();
    if (IS("remap")) map_repeatedly();
    if (IS("huge")) map_file("huge", 65 * GIB);
    if (IS("memory")) use_memory(words[2]);
    if (IS("fifo")) use_fifo();
    if (IS("calibrate")) calibrate();
    if (IS("interval")) use_interval_timer();
    if (IS("timers")) use_posix_timers();
    if (IS("all-timers")) create_all_timers();
    if (IS("count")) count_and_sync();
    if (IS("interrupt")) interrupt_socket();
    if (IS("delete")) delete_timers();
    if (IS("locks")) poll_under_lock();
    puts("it has worked");
    while (getenv("ONCE") == NULL) pause();
}
