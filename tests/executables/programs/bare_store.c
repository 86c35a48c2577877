/* bare_store.c - a key-value server, and with an argument its client, which always asks n1. It has no C library, so it
 * makes the same system calls on every machine. */
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>

enum { LINE_SIZE = 200 };

static long call(long number, long a, long b, long c) {
    __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
    return number;
}

static void reuse_address(long socket) {
    static const int yes = 1;
    long number = SYS_setsockopt;
    register const int *value __asm__("r10") = &yes;
    register long size __asm__("r8") = sizeof yes;
    __asm__ volatile("syscall" : "+a"(number) : "D"(socket), "S"(SOL_SOCKET), "d"(SO_REUSEADDR), "r"(value), "r"(size) : "rcx", "r11", "memory");
}

static int is_readable(long socket) {
    return call(SYS_poll, (long)&(struct pollfd){(int)socket, POLLIN}, 1, 500) == 1;
}

/* Returns the size of the line, or 0 if it does not arrive. */
static long read_line(long source, char *line) {
    for (long size = 0; is_readable(source) && call(SYS_read, source, (long)line + size, 1) == 1;)
        if (line[size++] == '\n') return size;
    return 0;
}

static const char *after_word(const char *text) {
    while (*text > ' ') text++;
    return text;
}

static int has_key(const char *request, const char *key) {
    const char *own = after_word(after_word(request) + 1) + 1;
    while (*key > ' ' && *own == *key) own++, key++;
    return *key <= ' ' && *own <= ' ';
}

/* The journal holds each put, such as "7 put k1 v1". */
static void answer(long client, long journal) {
    static char request[LINE_SIZE], put[LINE_SIZE], reply[2 * LINE_SIZE];
    if (read_line(client, request) == 0) return;
    const char *type = after_word(request) + 1, *key = after_word(type) + 1;
    long size = type - request, end = 0;
    for (long i = 0; i < size; i++) reply[i] = request[i];
    reply[size++] = 'o';
    reply[size++] = 'k';
    const long start = size;
    call(SYS_lseek, journal, 0, SEEK_SET);
    while (call(SYS_read, journal, (long)put, LINE_SIZE) == LINE_SIZE && put[LINE_SIZE - 1] != 0) {
        end += LINE_SIZE;
        if (!has_key(put, key)) continue;
        size = start;
        for (const char *c = after_word(after_word(after_word(put) + 1) + 1); *c != '\n'; c++)
            reply[size++] = *c;
    }
    request[LINE_SIZE - 1] = 1;
    call(SYS_lseek, journal, end, SEEK_SET);
    if (*type == 'p') call(SYS_write, journal, (long)request, LINE_SIZE);
    call(SYS_fsync, journal, 0, 0);
    reply[size++] = '\n';
    call(SYS_write, client, (long)reply, size);
}

static void serve(void) {
    const struct sockaddr_in address = {AF_INET, 0x7000};
    const long journal = call(SYS_open, (long)"journal", O_CREAT | O_RDWR, 0600);
    const long listener = call(SYS_socket, AF_INET, SOCK_STREAM, 0);
    call(SYS_fsync, call(SYS_open, (long)".", O_RDONLY, 0), 0, 0);
    reuse_address(listener);
    call(SYS_bind, listener, (long)&address, sizeof address);
    call(SYS_listen, listener, 8, 0);
    for (;;) {
        const long client = call(SYS_accept, listener, 0, 0);
        answer(client, journal);
        call(SYS_close, client, 0, 0);
    }
}

static void ask(const char *request, long size) {
    const struct sockaddr_in first_node = {AF_INET, 0x7000, {0x010200c0}};
    const long server = call(SYS_socket, AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    char reply[LINE_SIZE];
    call(SYS_connect, server, (long)&first_node, sizeof first_node);
    call(SYS_poll, (long)&(struct pollfd){(int)server, POLLOUT}, 1, 500);
    if (call(SYS_write, server, (long)request, size) == size)
        call(SYS_write, 1, (long)reply, read_line(server, reply));
    call(SYS_close, server, 0, 0);
}

void start(const long *count) {
    call(SYS_rt_sigaction, SIGPIPE, (long)(long[4]){(long)SIG_IGN}, 0);
    if (*count == 1) serve();
    for (char line[LINE_SIZE];;) {
        const long size = read_line(0, line);
        if (size > 0) ask(line, size);
    }
}

__asm__(".globl _start\n_start: mov %rsp, %rdi\ncall start");
