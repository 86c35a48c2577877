/* space.c CASE - uses the blocks of files in one way, and prints its results. A scenario fills the disk after a second. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define BLOCK 4096L
#define MIB (1L << 20)

static char bytes[4 * BLOCK] = "data";
static int file;

static void show(long result) {
    if (result < 0) printf(" %s", strerrorname_np(errno));
    else printf(" %ld", result);
}

static long used_blocks(void) {
    struct stat status;
    return fstat(file, &status) < 0 ? -1 : status.st_blocks * 512 / BLOCK;
}

static long free_blocks(void) {
    struct statvfs status;
    return statvfs(".", &status) < 0 ? -1 : (long)status.f_bavail;
}

static void await_full_disk(void) { sleep(2); }

static void holes(void) {
    const long before = free_blocks();
    ftruncate(file, 2048 * MIB);
    pwrite(file, bytes, BLOCK + 1, MIB);
    show(used_blocks());
    show(before - free_blocks());
    show(lseek(file, 0, SEEK_DATA));
    show(lseek(file, 7, SEEK_HOLE));
    show(lseek(file, MIB, SEEK_HOLE));
    show(lseek(file, 2 * MIB, SEEK_DATA));
}

static void mapped(void) {
    ftruncate(file, MIB);
    char *memory = mmap(NULL, MIB, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    await_full_disk();
    memory[BLOCK] = 1;
    show(lseek(file, 0, SEEK_DATA));
}

static void grow(void) {
    write(file, bytes, 1);
    await_full_disk();
    show(free_blocks());
    show(ftruncate(file, MIB));
    show(pwrite(file, bytes, 2 * BLOCK, 1));
    show(pwrite(file, bytes, 1, 8 * BLOCK));
    show(fallocate(file, 0, 0, MIB));
}

static void reserve(void) {
    fallocate(file, FALLOC_FL_KEEP_SIZE, 0, BLOCK);
    fallocate(file, 0, 2 * BLOCK, BLOCK);
    show(used_blocks());
    show(lseek(file, 0, SEEK_END));
    await_full_disk();
    show(fallocate(file, 0, 0, BLOCK));
    show(pwrite(file, bytes, 3 * BLOCK, 0));
    show(pwrite(file, bytes, 3 * BLOCK, 2 * BLOCK));
}

static void release(void) {
    const int other = open("other", O_RDWR | O_CREAT, 0600);
    write(other, bytes, 2 * BLOCK);
    await_full_disk();
    unlink("other");
    show(write(file, bytes, 1));
    close(other);
    show(free_blocks());
    show(write(file, bytes, 3 * BLOCK));
}

int main(int count, char **words) {
    static const struct {
        const char *name;
        void (*run)(void);
    } cases[] = {{"holes", holes}, {"mapped", mapped}, {"grow", grow}, {"reserve", reserve}, {"release", release}};
    file = open("file", O_RDWR | O_CREAT, 0600);
    printf("results:");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (count > 1 && strcmp(words[1], cases[i].name) == 0) cases[i].run();
    puts(".");
    fflush(stdout);
    return pause();
}
