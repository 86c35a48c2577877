/* real_machine.c CASE [ARGUMENT]... - prints what a program could learn about the real machine, and waits. */
#define _GNU_SOURCE
#include <dirent.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

struct answer {
    unsigned a, b, c, d;
};

/* After INT 4, Linux sends the SIGSEGV that a trapped CPUID would cause, with the address of the next instruction. So
 * raftsim sees that trap on every processor. */
static struct answer identify(unsigned leaf, int traps) {
    struct answer r = {.a = leaf};
    if (traps) __asm__ volatile("int $4; cpuid" : "+a"(r.a), "=b"(r.b), "+c"(r.c), "=d"(r.d));
    else __asm__ volatile("cpuid" : "+a"(r.a), "=b"(r.b), "+c"(r.c), "=d"(r.d));
    return r;
}

static long now_ns(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000000 + now.tv_nsec;
}

static volatile int flag;

static void *raise_flag(void *unused) {
    usleep(1000);
    flag = 1;
    return NULL;
}

/* So many polls would let time pass. */
static void time_cpuid(int traps) {
    enum { POLLS = 20000 };
    pthread_t thread;
    const long start_ns = now_ns();
    for (int i = 0; i < POLLS; i++) identify(0, traps);
    printf("cpuid takes %ld ns\n", now_ns() - start_ns);
    pthread_create(&thread, NULL, raise_flag, NULL);
    while (!flag) identify(0, traps);
    printf("the loop ends at %ld ns\n", now_ns());
}

static void print_core(void) {
    static const unsigned leaves[] = {1, 0xb, 0x1a, 0x1f, 0x8000001e, 0x80000026};
    unsigned core;
    __rdtscp(&core);
    printf("core %d %u, rdrand %u\n", sched_getcpu(), core, identify(1, 1).c >> 30 & 1);
    for (size_t i = 0; i < sizeof leaves / sizeof leaves[0]; i++) {
        const int exists = leaves[i] <= identify(leaves[i] & 0x80000000, 1).a;
        const struct answer r = exists ? identify(leaves[i], 1) : (struct answer){0};
        printf("leaf %x: %x %x %x %x\n", leaves[i], r.a, r.b, r.c, r.d);
    }
}

static void print_file(const char *path) {
    struct stat s;
    stat(path, &s);
    printf("%s: inode %lu, mode %o, device %lx, times %ld %ld %ld, %lu links, %ld blocks, size %ld\n", path, s.st_ino,
           s.st_mode, s.st_dev, s.st_mtime, s.st_atime, s.st_ctime, s.st_nlink, s.st_blocks, s.st_size);
    DIR *directory = opendir(path);
    for (const struct dirent *e; directory != NULL && (e = readdir(directory)) != NULL;)
        printf("entry %s: type %d, inode %lu, offset %ld\n", e->d_name, e->d_type, e->d_ino, e->d_off);
}

/* The heap grows by brk() and by mmap(). The last loop waits for another thread, and only allocates. */
static void time_listing(void) {
    DIR *directory = opendir("/project");
    pthread_t thread;
    readdir(directory);
    const long start_ns = now_ns();
    for (int i = 0; readdir(directory) != NULL; i++)
        if (malloc(i % 100 == 0 ? 1 << 20 : 1000) == NULL) abort();
    printf("the listing takes %ld ns\n", now_ns() - start_ns);
    pthread_create(&thread, NULL, raise_flag, NULL);
    while (!flag) free(malloc(64 << 20));
    printf("the loop ends at %ld ns\n", now_ns());
}

int main(int count, char **words) {
    setlinebuf(stdout);
    if (strcmp(words[1], "cpuid") == 0) time_cpuid(words[2][0] == '1');
    if (strcmp(words[1], "core") == 0) print_core();
    if (strcmp(words[1], "list") == 0) time_listing();
    for (int i = 2; strcmp(words[1], "files") == 0 && i < count; i++) print_file(words[i]);
    pause();
}
