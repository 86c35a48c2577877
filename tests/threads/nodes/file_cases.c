/* file_cases.c - interprets the statements of ../file_cases: in the timer event of a
 * node, or as a program if AS_PROGRAM is defined. */
#define _GNU_SOURCE
#include <assert.h>
#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

static void send_packet(void);
static void await_kill(void);

static char *mappings[128];
static int held;

static int open_file(const char *name, int flags) {
    return open(name, O_RDWR | O_CREAT | flags, 0644);
}

static void show(const char *line, const char *page, size_t size) {
    const char first = page[0], last = page[size - 1];
    printf("= %s: %c%c\n", line, first != 0 ? first : '.', last != 0 ? last : '.');
    fflush(stdout);
}

static void show_success(const char *line, int result) {
    dprintf(STDOUT_FILENO, "= %s: %s\n", line, result == 0 ? "true" : "false");
}

static void list(const char *line, DIR *directory) {
    printf("= %s:", line);
    for (const struct dirent *e; (e = readdir(directory)) != NULL;)
        if (e->d_name[0] != '.') printf(" %s", e->d_name);
    printf("\n");
    fflush(stdout);
}

static int protection_of(const char *mode) {
    return strcmp(mode, "r") == 0 ? PROT_READ : PROT_READ | PROT_WRITE;
}

static void execute(const char *line) {
    const size_t page = (size_t)getpagesize();
    char verb[16], name[16] = "", other[16] = "", words[3][16] = {0}, buffer[page];
    sscanf(line, "%s %s %s %s %s %s", verb, name, other, words[0], words[1], words[2]);
    const size_t offset = (size_t)atoi(other) * page, size = (size_t)atoi(words[0]) * page;
    char **mapping = &mappings[(int)name[0]];
#define IS(text) (strcmp(verb, text) == 0)
    if (IS("map")) {
        const int type = strcmp(words[2], "private") == 0 ? MAP_PRIVATE : MAP_SHARED;
        const int file = open_file(words[1], 0);
        *mapping = mmap(NULL, size, protection_of(words[2]), type, file, offset);
        close(file);
    }
    if (IS("store")) memset(*mapping + offset, words[0][0], page);
    if (IS("last")) (*mapping)[offset + page - 1] = words[0][0];
    if (IS("msync")) assert(msync(*mapping + offset, size, MS_SYNC) == 0);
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
    if (IS("append")) write(open_file(name, O_APPEND), memset(buffer, words[0][0], page), page);
    if (IS("length"))
        dprintf(STDOUT_FILENO, "= %s: %zu\n", line, lseek(open_file(name, 0), 0, SEEK_END) / page);
    if (IS("sync")) assert(fsync(open_file(name, 0)) == 0);
    if (IS("mkdir")) show_success(line, mkdir(name, 0755));
    if (IS("remove")) show_success(line, remove(name));
    if (IS("rename")) show_success(line, rename(name, other));
    if (IS("link")) show_success(line, link(name, other));
    if (IS("list")) list(line, opendir(name));
    if (IS("hold")) held = open(name, O_RDONLY);
    if (IS("sync-held")) assert(fsync(held) == 0);
    if (IS("try-sync")) show_success(line, fsync(open_file(name, 0)));
    if (IS("try-sync-held")) show_success(line, fsync(held));
    if (IS("sync-disk")) sync();
    if (IS("try-syncfs-held")) show_success(line, syncfs(held));
    if (IS("send")) send_packet();
    if (IS("kill")) await_kill();
}

static void run(void) {
    const int starts = open("s", O_WRONLY | O_CREAT | O_APPEND, 0644);
    long kills_left = lseek(starts, 0, SEEK_END);
    write(starts, "1", 1);
    for (char *line = strtok(strdup(getenv("STATEMENTS")), "\n"); line != NULL && kills_left >= 0;
         line = strtok(NULL, "\n")) {
        if (kills_left == 0) execute(line);
        kills_left -= strcmp(line, "kill") == 0;
    }
}

#ifdef AS_SERVER
#include <netinet/in.h>

static void send_packet(void) {
    const struct sockaddr_in second_node = {AF_INET, htons(1), {htonl(0xc0000202)}};
    sendto(socket(AF_INET, SOCK_DGRAM, 0), "", 1, 0, (const void *)&second_node,
           sizeof second_node);
}
static void await_kill(void) {}

int main(void) {
    static char statements[1 << 14];
    read(open("/project/statements", O_RDONLY), statements, sizeof statements - 1);
    setenv("STATEMENTS", statements, 1);
    run();
    pause();
}
#elif defined(AS_PROGRAM)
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
