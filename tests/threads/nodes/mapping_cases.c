/* mapping_cases.c - interprets the statements of ../mappings/cases.txt: in the timer event of a
 * node, or as a program if AS_PROGRAM is defined. */
#define _GNU_SOURCE
#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static void send_packet(void);
static void await_kill(void);

static char *mappings[128];

static int open_file(char name, int flags) {
    return open((char[]){name, 0}, O_RDWR | O_CREAT | flags, 0644);
}

static void show(const char *line, const char *page, size_t size) {
    const char first = page[0], last = page[size - 1];
    printf("%s: %c%c\n", line, first != 0 ? first : '.', last != 0 ? last : '.');
    fflush(stdout);
}

static int protection_of(const char *mode) {
    return strcmp(mode, "r") == 0 ? PROT_READ : PROT_READ | PROT_WRITE;
}

static void execute(const char *line) {
    const size_t page = (size_t)getpagesize();
    char verb[16], name = 0, words[3][16] = {0}, buffer[page];
    size_t first = 0;
    sscanf(line, "%s %c %zu %s %s %s", verb, &name, &first, words[0], words[1], words[2]);
    const size_t offset = first * page, size = (size_t)atoi(words[0]) * page;
    char **mapping = &mappings[(int)name];
#define IS(text) (strcmp(verb, text) == 0)
    if (IS("map")) {
        const int type = strcmp(words[2], "private") == 0 ? MAP_PRIVATE : MAP_SHARED;
        const int file = open_file(words[1][0], 0);
        *mapping = mmap(NULL, size, protection_of(words[2]), type, file, offset);
        close(file);
    }
    if (IS("store")) memset(*mapping + offset, words[0][0], page);
    if (IS("load")) show(line, *mapping + offset, page);
    if (IS("remap")) *mapping = mremap(*mapping, offset, size, MREMAP_MAYMOVE);
    if (IS("unmap")) assert(munmap(*mapping + offset, size) == 0);
    if (IS("protect")) assert(mprotect(*mapping + offset, size, protection_of(words[1])) == 0);
    if (IS("discard")) assert(madvise(*mapping + offset, size, MADV_DONTNEED) == 0);
    if (IS("size")) assert(ftruncate(open_file(name, 0), offset) == 0);
    if (IS("allocate")) assert(posix_fallocate(open_file(name, 0), 0, offset) == 0);
    if (IS("empty")) open_file(name, O_TRUNC);
    if (IS("write")) pwrite(open_file(name, 0), memset(buffer, words[0][0], page), page, offset);
    if (IS("read") && pread(open_file(name, 0), buffer, page, offset) > 0) show(line, buffer, page);
    if (IS("send")) send_packet();
    if (IS("kill")) await_kill();
}

static void run(void) {
    const int starts = open("starts", O_WRONLY | O_CREAT | O_APPEND, 0644);
    long kills_left = lseek(starts, 0, SEEK_END);
    write(starts, "1", 1);
    for (char *line = strtok(strdup(getenv("MAPPINGS")), "\n"); line != NULL && kills_left >= 0;
         line = strtok(NULL, "\n")) {
        if (kills_left == 0) execute(line);
        kills_left -= strcmp(line, "kill") == 0;
    }
}

#ifdef AS_PROGRAM
static void send_packet(void) {}
static void await_kill(void) { raise(SIGKILL); }
int main(void) { run(); }
#else
#include <raftsim/host.h>
#include <raftsim/threaded.h>

static struct host *host;

static void send_packet(void) { host->send(host, 2, "", 1, NULL, NULL); }
static void await_kill(void) {}

static void *start(struct host *given, const struct host_config *config) {
    host = given;
    host->set_timer(host, 0, 1000);
    return host;
}

static void stop(void *node) {}
static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) { run(); }
static void propose(void *node, uint64_t request, const void *command, size_t size) {}

const struct host_impl raftsim_host = {.version = HOST_VERSION,
                                       .start = start,
                                       .stop = stop,
                                       .receive = receive,
                                       .timer = timer,
                                       .propose = propose};
THREADED_LIBRARY;
#endif
