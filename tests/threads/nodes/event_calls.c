/* event_calls.c - prints the results of the calls of event loops, which must be the same on the real
 * kernel and in the simulator. A loaded machine may delay any thread, so durations have only lower
 * bounds, and a timer that must not expire is set to an hour. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { MS = 1000 * 1000, HOUR = 3600, LARGE = 1 << 20 };

static long show(const char *call, long result) {
    if (result < 0) printf("%s: %s\n", call, strerror(errno));
    else printf("%s = %ld\n", call, result);
    return result;
}
#define SHOW(...) show(#__VA_ARGS__, (long)(__VA_ARGS__))

/* Its size is known only at run time, so that _FORTIFY_SOURCE calls the checking variants. */
static volatile size_t text_size = 31;

static void show_received(int descriptor, int flags) {
    char text[32] = "";
    if (SHOW(recv(descriptor, text, text_size, flags)) > 0) puts(text);
}

static int events(int descriptor) {
    struct pollfd item = {descriptor, POLLIN | POLLOUT | POLLRDHUP, 0};
    poll(&item, 1, 0);
    return item.revents;
}

static int readable(int descriptor) {
    int size;
    return ioctl(descriptor, FIONREAD, &size) < 0 ? -1 : size;
}

static int mode(int descriptor) {
    struct stat status;
    return fstat(descriptor, &status) < 0 ? -1 : (int)status.st_mode;
}

static long count(int descriptor) {
    uint64_t value;
    return read(descriptor, &value, sizeof value) < 0 ? -1 : (long)value;
}

static int64_t now_ns(clockid_t clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec * 1000 * MS + now.tv_nsec;
}

static struct timespec from_ns(int64_t ns) {
    return (struct timespec){ns / (1000 * MS), ns % (1000 * MS)};
}

/* ---- another thread ---- */

static pthread_t helper;
static void (*helper_action)(int);

static void *helper_main(void *descriptor) {
    usleep(2000);
    helper_action((int)(intptr_t)descriptor);
    return NULL;
}

/* Makes a call that blocks, while another thread acts on a descriptor after 2 ms. */
#define SHOW_WHILE(action, descriptor, ...)                                                        \
    (helper_action = action,                                                                       \
     pthread_create(&helper, NULL, helper_main, (void *)(intptr_t)(descriptor)),                   \
     show(#__VA_ARGS__, (long)(__VA_ARGS__)), pthread_join(helper, NULL))

static void adding(int descriptor) { eventfd_write(descriptor, 5); }
static void taking(int descriptor) { count(descriptor); }
static void closing(int descriptor) { close(descriptor); }
static void shutting(int descriptor) { shutdown(descriptor, SHUT_RD); }
static void arming(int timer) {
    timerfd_settime(timer, 0, &(struct itimerspec){{0}, {0, MS}}, NULL);
}

static void writing_twice(int descriptor) {
    write(descriptor, "ab", 2);
    usleep(1000);
    write(descriptor, "cd", 2);
}

static void draining(int descriptor) {
    unsigned char bytes[5000];
    for (long done = 0, size; done < LARGE; done += size) {
        size = read(descriptor, bytes, sizeof bytes);
        for (long i = 0; i < size; i++)
            if (bytes[i] != (done + i) % 251) abort();
    }
}

/* ---- each type ---- */

static void use_eventfd(void) {
    const int plain = eventfd(2, EFD_NONBLOCK | EFD_CLOEXEC), blocking = eventfd(0, 0);
    const int semaphore = eventfd(2, EFD_SEMAPHORE | EFD_NONBLOCK);
    char bytes[8];
    SHOW(eventfd(0, 4));
    SHOW(fcntl(plain, F_GETFL) + fcntl(plain, F_GETFD) * 100000);
    SHOW(mode(plain) & 0777);
    SHOW(events(plain));
    SHOW(eventfd_write(plain, 3));
    SHOW(read(plain, bytes, 7));
    SHOW(count(plain));
    SHOW(count(plain));
    SHOW(events(plain));
    SHOW(eventfd_write(plain, UINT64_MAX));
    SHOW(eventfd_write(plain, UINT64_MAX - 1));
    SHOW(eventfd_write(plain, 1));
    SHOW(events(plain));
    SHOW(ioctl(plain, FIONBIO, &(int){0}));
    SHOW_WHILE(taking, plain, eventfd_write(plain, 1));
    for (int i = 0; i < 3; i++) SHOW(count(semaphore));
    SHOW_WHILE(adding, blocking, count(blocking));
    SHOW(fsync(plain));
    SHOW(pread(plain, bytes, 8, 0));
}

static void use_timerfd(clockid_t clock) {
    const int timer = timerfd_create(clock, 0);
    struct itimerspec setting;
    SHOW(timerfd_create(CLOCK_PROCESS_CPUTIME_ID, 0));
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){{0}, {0, 1000 * MS}}, NULL));
    SHOW(timerfd_gettime(STDOUT_FILENO, &setting));
    SHOW(write(timer, &setting, 8));
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){{7, 0}, {HOUR, 0}}, NULL));
    SHOW(events(timer));
    int64_t start = now_ns(clock);
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){{0}, {0, 3 * MS}}, &setting));
    SHOW(setting.it_interval.tv_sec == 7 && setting.it_value.tv_sec > HOUR / 2);
    SHOW(count(timer));
    SHOW(now_ns(clock) - start >= 3 * MS);
    SHOW(timerfd_gettime(timer, &setting) + setting.it_value.tv_sec + setting.it_value.tv_nsec);

    start = now_ns(clock);
    setting = (struct itimerspec){{0, MS}, from_ns(start + 2 * MS)};
    SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, &setting, NULL));
    usleep(6000);
    const long first = count(timer), total = first + count(timer);
    SHOW(first >= 5 && total > first && total < (now_ns(clock) - start) / MS);

    /* A time in the past expires at once. */
    setting = (struct itimerspec){{1, 0}, {0, 1}};
    SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, &setting, NULL));
    SHOW(poll(&(struct pollfd){timer, POLLIN, 0}, 1, -1));
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){0}, NULL));
    SHOW(events(timer));
    SHOW_WHILE(arming, timer, count(timer));
    SHOW(fcntl(timer, F_SETFL, O_NONBLOCK));
    SHOW(count(timer));
    close(timer);
}

static void send_large(int reader, int writer) {
    unsigned char *bytes = malloc(LARGE);
    for (long i = 0; i < LARGE; i++) bytes[i] = i % 251;
    SHOW_WHILE(draining, reader, write(writer, bytes, LARGE));
    free(bytes);
}

static void use_pipe(void) {
    static char page[PIPE_BUF];
    char text[8] = "";
    int ends[2], pages = 0;
    SHOW(pipe2(ends, O_NONBLOCK));
    SHOW(mode(ends[0]));
    SHOW(fcntl(ends[1], F_GETFL));
    SHOW(read(ends[0], text, 1));
    SHOW(read(ends[0], text, 0));
    SHOW(read(ends[1], text, 1));
    SHOW(write(ends[0], "x", 1));
    SHOW(lseek(ends[0], 0, SEEK_CUR));
    SHOW(send(ends[1], "x", 1, 0));
    SHOW(writev(ends[1], (struct iovec[]){{"ab", 2}, {"cde", 3}}, 2));
    SHOW(readable(ends[0]) * 100 + events(ends[0]) * 10 + events(ends[1]));
    SHOW(readv(ends[0], (struct iovec[]){{text, 1}, {text + 1, 6}}, 2));
    puts(text);
    SHOW(fcntl(ends[1], F_SETPIPE_SZ, 65535));
    while (write(ends[1], page, sizeof page) > 0) pages++;
    SHOW(pages * PIPE_BUF == fcntl(ends[0], F_GETPIPE_SZ));
    SHOW(events(ends[1]));
    SHOW(read(ends[0], page, 100));
    SHOW(write(ends[1], page, 200)); /* It is atomic. */
    const int copy = dup(ends[1]);
    close(ends[1]);
    SHOW(events(ends[0]));
    close(copy);
    SHOW(events(ends[0]));
    while (read(ends[0], page, sizeof page) > 0) continue;
    SHOW(read(ends[0], text, 1));
    SHOW(events(ends[0]));

    SHOW(pipe(ends));
    send_large(ends[0], ends[1]);
    SHOW_WHILE(closing, ends[1], read(ends[0], text, 1));
    SHOW(pipe(ends));
    close(ends[0]);
    SHOW(events(ends[1]));
    SHOW(write(ends[1], "x", 1));
}

static int option(int descriptor, int name) {
    int value;
    return getsockopt(descriptor, SOL_SOCKET, name, &value, &(socklen_t){sizeof value}) + value;
}

static void use_socketpair(int type) {
    int ends[2];
    char text[8];
    struct sockaddr_un address;
    socklen_t size = sizeof address;
    struct msghdr header = {.msg_iov = (struct iovec[]){{text, 1}, {text + 1, 1}}, .msg_iovlen = 2};
    SHOW(socketpair(AF_UNIX, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends));
    SHOW(mode(ends[0]));
    SHOW(option(ends[0], SO_TYPE) * 10 + option(ends[0], SO_DOMAIN));
    SHOW(getpeername(ends[0], (struct sockaddr *)&address, &size));
    SHOW(size * 10 + address.sun_family);
    SHOW(setsockopt(ends[0], IPPROTO_TCP, 1, &type, sizeof type));
    show_received(ends[0], 0);
    SHOW(send(ends[1], "one", 3, 0) + write(ends[1], "two", 3) + write(ends[1], "three", 5));
    SHOW(readable(ends[0]) * 100 + events(ends[0]));
    show_received(ends[0], MSG_PEEK);
    SHOW(recvmsg(ends[0], &header, 0));
    SHOW(header.msg_flags);
    SHOW(recvfrom(ends[0], text, 1, MSG_TRUNC, (struct sockaddr *)&address, &size));
    SHOW(sendmsg(ends[0], &header, 0));
    show_received(ends[1], 0);
    SHOW(shutdown(ends[1], SHUT_WR));
    SHOW(events(ends[0]) * 100000 + events(ends[1]));
    SHOW(send(ends[1], "x", 1, MSG_NOSIGNAL));
    show_received(ends[0], 0);
    show_received(ends[0], 0);
    SHOW(write(ends[0], "unread", 6));
    close(ends[1]);
    SHOW(events(ends[0]));
    show_received(ends[0], 0);
    show_received(ends[0], 0);
    SHOW(write(ends[0], "x", 1));
    close(ends[0]);

    SHOW(socketpair(AF_UNIX, type, 0, ends));
    show_received(ends[0], MSG_DONTWAIT);
    SHOW_WHILE(writing_twice, ends[1], recv(ends[0], text, 4, MSG_WAITALL));
    show_received(ends[0], MSG_DONTWAIT);
    if (type == SOCK_STREAM) send_large(ends[0], ends[1]);
    SHOW(setsockopt(ends[1], SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000}, 16));
    show_received(ends[1], 0);
    SHOW_WHILE(shutting, ends[0], read(ends[0], text, 1));
    SHOW(write(ends[1], "x", 1));
}

/* ---- waiting for several ---- */

static int watch(int instance, int operation, int descriptor, uint32_t wanted, uint64_t label) {
    return epoll_ctl(instance, operation, descriptor,
                     &(struct epoll_event){wanted, {.u64 = label}});
}

/* Returns the number of events, after it has printed them. */
static int harvest(int instance, int count_max, int timeout_ms) {
    struct epoll_event found[8];
    const int ready = epoll_wait(instance, found, count_max, timeout_ms);
    for (int i = 0; i < ready; i++) printf("%d:%#x ", (int)found[i].data.u64, found[i].events);
    return ready;
}

static void use_epoll(void) {
    const int instance = epoll_create1(EPOLL_CLOEXEC), file = open("file", O_RDWR | O_CREAT, 0644);
    const int level = eventfd(1, 0), edge = eventfd(1, 0), once = eventfd(1, 0);
    SHOW(epoll_create(0));
    SHOW(watch(instance, EPOLL_CTL_ADD, file, EPOLLIN, 0));
    SHOW(watch(instance, EPOLL_CTL_ADD, instance, EPOLLIN, 0));
    SHOW(watch(level, EPOLL_CTL_ADD, edge, EPOLLIN, 0));
    SHOW(watch(instance, EPOLL_CTL_MOD, level, EPOLLIN, 0));
    SHOW(watch(instance, EPOLL_CTL_ADD, -1, EPOLLIN, 0));
    SHOW(harvest(instance, 0, 0));
    SHOW(watch(instance, EPOLL_CTL_ADD, level, EPOLLIN, 1));
    SHOW(watch(instance, EPOLL_CTL_ADD, level, EPOLLIN, 1));
    SHOW(watch(instance, EPOLL_CTL_ADD, edge, EPOLLIN | EPOLLET, 2));
    SHOW(watch(instance, EPOLL_CTL_ADD, once, EPOLLIN | EPOLLONESHOT, 3));
    SHOW(harvest(instance, 1, 0)); /* The others are not starved. */
    SHOW(harvest(instance, 8, 0));
    SHOW(harvest(instance, 8, 0));
    adding(once), adding(edge);
    SHOW(harvest(instance, 8, 0));
    SHOW(watch(instance, EPOLL_CTL_MOD, once, EPOLLIN | EPOLLOUT | EPOLLONESHOT, 4));
    adding(edge), taking(edge), taking(level);
    SHOW(harvest(instance, 8, 0));
    const int64_t start = now_ns(CLOCK_MONOTONIC);
    SHOW(harvest(instance, 8, 2));
    SHOW(now_ns(CLOCK_MONOTONIC) - start >= 2 * MS);
    SHOW_WHILE(adding, edge, harvest(instance, 8, -1));

    /* A watch lasts until the last duplicate is closed. */
    const int copy = dup(level);
    adding(level), close(level);
    SHOW(harvest(instance, 8, 0));
    SHOW(epoll_ctl(instance, EPOLL_CTL_DEL, copy, NULL));
    close(copy);
    SHOW(harvest(instance, 8, 0));

    const int outer = epoll_create(1), timer = timerfd_create(CLOCK_MONOTONIC, 0);
    SHOW(watch(instance, EPOLL_CTL_ADD, timer, EPOLLIN, 5));
    SHOW(watch(outer, EPOLL_CTL_ADD, instance, EPOLLIN | EPOLLET, 6));
    SHOW(watch(instance, EPOLL_CTL_ADD, outer, EPOLLIN, 7));
    SHOW(events(instance));
    SHOW_WHILE(arming, timer, harvest(outer, 8, -1));
    SHOW(harvest(outer, 8, 0));
    SHOW(events(instance));
    SHOW(epoll_ctl(instance, EPOLL_CTL_DEL, timer, NULL));
    SHOW(events(instance));
    close(instance);
    SHOW(harvest(outer, 8, 0));
}

/* tokio and asio rely on these edges. */
static void watch_channel(bool is_pipe) {
    static char page[PIPE_BUF];
    const int instance = epoll_create1(0);
    const uint32_t all = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET;
    int ends[2];
    SHOW(is_pipe ? pipe2(ends, O_NONBLOCK)
                 : socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends));
    SHOW(watch(instance, EPOLL_CTL_ADD, ends[0], all, 0) +
         watch(instance, EPOLL_CTL_ADD, ends[1], all, 1));
    SHOW(harvest(instance, 8, 0));
    for (int i = 0; i < 2; i++) {
        write(ends[1], page, sizeof page);
        SHOW(harvest(instance, 8, 0));
    }
    while (write(ends[1], page, sizeof page) > 0) continue;
    SHOW(harvest(instance, 8, 0));
    SHOW(harvest(instance, 8, 0));
    while (read(ends[0], page, sizeof page) > 0) continue;
    SHOW(harvest(instance, 8, 0));
    SHOW_WHILE(closing, ends[1], harvest(instance, 8, -1));
}

static void use_poll_and_select(void) {
    const int counter = eventfd(0, 0), closed = dup(counter);
    struct pollfd items[] = {{counter, POLLIN, 0}, {-1, POLLIN, 0}, {closed, POLLIN, 0}};
    struct timeval timeout = {0, 1000};
    fd_set reads, writes;
    close(closed);
    SHOW(poll(items, 3, -1));
    SHOW(items[2].revents);
    SHOW(ppoll(items, text_size / 15, &(struct timespec){0, MS}, NULL));
    SHOW(ppoll(items, 2, &(struct timespec){0, -1}, NULL));
    SHOW_WHILE(adding, counter, poll(items, text_size / 15, -1));
    taking(counter);
    FD_ZERO(&reads);
    FD_SET(counter, &reads);
    writes = reads;
    SHOW(select(counter + 1, &reads, &writes, NULL, NULL));
    SHOW(FD_ISSET(counter, &reads) * 10 + FD_ISSET(counter, &writes));
    SHOW(select(counter + 1, &writes, NULL, NULL, &timeout));
    SHOW(FD_ISSET(counter, &writes) + timeout.tv_usec);
    FD_SET(counter, &reads);
    timeout.tv_sec = HOUR;
    SHOW_WHILE(adding, counter, select(counter + 1, &reads, NULL, NULL, &timeout));
    SHOW(timeout.tv_sec > HOUR / 2 && timeout.tv_sec < HOUR);
    FD_SET(closed, &reads);
    SHOW(pselect(closed + 1, &reads, NULL, NULL, NULL, NULL));

    /* Time passes for a loop that never blocks. */
    const int timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
    arming(timer);
    while (events(timer) == 0) continue;
    arming(timer);
    while (count(timer) < 0) continue;
}

static void use_numbers(void) {
    const int instance = syscall(SYS_epoll_create1, 0), counter = syscall(SYS_eventfd2, 0, 0);
    struct epoll_event event = {.events = EPOLLIN};
    int ends[2];
    char text[8];
    SHOW(syscall(SYS_epoll_ctl, instance, EPOLL_CTL_ADD, counter, &event));
    SHOW_WHILE(adding, counter, syscall(SYS_epoll_pwait, instance, &event, 1, -1, NULL, 8L));
    SHOW(syscall(SYS_ppoll, &(struct pollfd){counter, POLLIN, 0}, 1, NULL, NULL, 8L));
    SHOW(syscall(SYS_socketpair, AF_UNIX, SOCK_DGRAM, 0, ends));
    SHOW(syscall(SYS_sendto, ends[0], "raw", 3L, 0, NULL, 0));
    SHOW(syscall(SYS_recvfrom, ends[1], text, sizeof text, 0, NULL, NULL));
}

/* ---- descriptors of files ---- */

static void misuse_files(void) {
    const int file = open("file", O_RDWR), path = open("file", O_PATH);
    const int log = open("log", O_WRONLY | O_CREAT | O_APPEND, 0644);
    char byte;
    SHOW(write(file, "0123456789", 10));
    SHOW(read(path, &byte, 1));
    SHOW(lseek(path, 0, SEEK_SET));
    SHOW(events(path) * 100 + events(file));
    SHOW(copy_file_range(file, &(off64_t){0}, file, &(off64_t){3}, 4, 0));
    SHOW(copy_file_range(file, &(off64_t){0}, file, &(off64_t){4}, 4, 0));
    SHOW(copy_file_range(file, &(off64_t){8}, file, &(off64_t){10}, 100, 0));
    SHOW(copy_file_range(file, &(off64_t){0}, log, NULL, 4, 0));
    SHOW(copy_file_range(file, &(off64_t){0}, eventfd(0, 0), NULL, 8, 0));
}

static void exhaust_descriptors(void) {
    struct rlimit limit;
    int highest = 0;
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){200, 200}); /* The simulator keeps its own. */
    getrlimit(RLIMIT_NOFILE, &limit);
    for (int descriptor; (descriptor = eventfd(0, 0)) >= 0;) highest = descriptor;
    SHOW(errno == EMFILE && highest + 1 == limit.rlim_cur && highest < FD_SETSIZE);
    close(highest);
    SHOW(pipe((int[2]){0}));
    SHOW(dup(STDOUT_FILENO) == highest);
}

void exercise(void) {
    signal(SIGPIPE, SIG_IGN);
    use_eventfd();
    use_timerfd(CLOCK_MONOTONIC);
    use_timerfd(CLOCK_REALTIME);
    use_pipe();
    use_socketpair(SOCK_STREAM);
    use_socketpair(SOCK_SEQPACKET);
    use_socketpair(SOCK_DGRAM);
    use_epoll();
    watch_channel(true);
    watch_channel(false);
    use_poll_and_select();
    use_numbers();
    misuse_files();
    exhaust_descriptors();
}
