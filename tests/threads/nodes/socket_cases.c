/* socket_cases.c - prints the results of calls on sockets that it creates itself, for comparison with Linux. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/un.h>
#include <unistd.h>

#define SHOW(call) show(#call, call)

static char buffer[1 << 16];
static struct sockaddr_in address;

/* The pause lets Linux deliver what the call has sent. */
static void show(const char *call, long result) {
    printf("%s = %ld %s\n", call, result, result < 0 ? strerror(errno) : "");
    usleep(2000);
}

static int events(int descriptor) {
    struct pollfd item = {descriptor, POLLIN | POLLOUT | POLLRDHUP};
    poll(&item, 1, 0);
    return item.revents;
}

static int await(int descriptor, short wanted) {
    return poll(&(struct pollfd){descriptor, wanted}, 1, 2000);
}

static int error_of(int descriptor) {
    int error;
    getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
    return error;
}

static int bound(int type) {
    const int descriptor = socket(AF_INET, type, 0);
    address = (struct sockaddr_in){AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
    bind(descriptor, &address, sizeof address);
    getsockname(descriptor, &address, &(socklen_t){sizeof address});
    return descriptor;
}

static int dial(int type) {
    const int descriptor = socket(AF_INET, type, 0);
    SHOW(connect(descriptor, &address, sizeof address));
    return descriptor;
}

static void close_in_order(int a, int b) {
    SHOW(recv(b, buffer, 9, MSG_DONTWAIT));
    SHOW(write(a, "hello", 5));
    SHOW(recv(b, buffer, 2, MSG_PEEK));
    SHOW(shutdown(a, SHUT_WR));
    SHOW(events(b));
    SHOW(recv(b, buffer, 9, MSG_WAITALL));
    SHOW(read(b, buffer, 9));
    SHOW(send(a, "x", 1, MSG_NOSIGNAL));
    SHOW(write(b, "reply", 5));
    SHOW(close(b));
    SHOW(events(a));
    SHOW(read(a, buffer, 9));
    SHOW(read(a, buffer, 9));
}

static void close_unread(int a, int b) {
    SHOW(write(a, "x", 1));
    SHOW(close(b));
    SHOW(events(a));
    SHOW(read(a, buffer, 9));
    SHOW(send(a, "x", 1, MSG_NOSIGNAL));
}

static void write_after_close(int a, int b) {
    SHOW(close(b));
    SHOW(send(a, "x", 1, MSG_NOSIGNAL));
    SHOW(send(a, "x", 1, MSG_NOSIGNAL));
    SHOW(read(a, buffer, 9));
}

static void fill(int a, int b) {
    long unread = 0;
    for (long size; (size = send(a, buffer, sizeof buffer, MSG_DONTWAIT)) > 0;) unread += size;
    SHOW(errno == EAGAIN);
    while (unread > 0) unread -= read(b, buffer, sizeof buffer);
    SHOW(await(a, POLLOUT));
}

static void use_tcp(void) {
    void (*const cases[])(int, int) = {close_in_order, close_unread, write_after_close, fill};
    const int listener = bound(SOCK_STREAM | SOCK_NONBLOCK);
    dial(SOCK_STREAM);
    const int refused = dial(SOCK_STREAM | SOCK_NONBLOCK);
    SHOW(events(refused));
    SHOW(error_of(refused));
    SHOW(accept(listener, NULL, NULL));
    SHOW(listen(listener, 4));
    SHOW(accept(listener, NULL, NULL));
    SHOW(bind(socket(AF_INET, SOCK_STREAM, 0), &address, sizeof address));
    for (int i = 0; i < 4; i++) {
        const int a = dial(SOCK_STREAM);
        SHOW(await(listener, POLLIN));
        cases[i](a, accept(listener, NULL, NULL));
    }
    const int unaccepted = dial(SOCK_STREAM);
    SHOW(close(listener));
    SHOW(read(unaccepted, buffer, 9));
}

static void use_udp(void) {
    const int b = bound(SOCK_DGRAM), a = dial(SOCK_DGRAM);
    struct sockaddr_in source;
    SHOW(write(b, "x", 1));
    SHOW(write(a, buffer, sizeof buffer));
    SHOW(write(a, "first", 5));
    SHOW(write(a, "second", 6));
    SHOW(read(b, buffer, 2));
    SHOW(recvfrom(b, buffer, 2, MSG_TRUNC, &source, &(socklen_t){sizeof source}));
    SHOW(sendto(b, "", 0, 0, &source, sizeof source));
    SHOW(read(a, buffer, 9));
}

static void use_unix(void) {
    const struct sockaddr_un name = {AF_UNIX, "listener"};
    const int listener = socket(AF_UNIX, SOCK_STREAM, 0), a = socket(AF_UNIX, SOCK_STREAM, 0);
    SHOW(connect(a, &name, sizeof name));
    SHOW(bind(listener, &name, sizeof name));
    SHOW(connect(a, &name, sizeof name));
    SHOW(listen(listener, 4));
    SHOW(connect(a, &name, sizeof name));
    close_in_order(a, accept(listener, NULL, NULL));
    SHOW(close(listener));
    SHOW(bind(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name));
    SHOW(unlink("listener"));
    SHOW(bind(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name));
}

void exercise(void) {
    use_tcp();
    use_udp();
    use_unix();
}
