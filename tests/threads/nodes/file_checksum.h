/* file_checksum.h - an invariant() that prints a checksum of the names and bytes of a store's files.
 * The digest of a run covers only the cluster, so this shows whether the store repeats itself, too. */
#ifndef FILE_CHECKSUM_H
#define FILE_CHECKSUM_H

#include <dirent.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* FNV-1a. */
static uint64_t add_bytes(uint64_t sum, const char *bytes, size_t size) {
    for (size_t i = 0; i < size; i++) sum = (sum ^ (unsigned char)bytes[i]) * 0x100000001b3;
    return sum;
}

/* RocksDB's LOG has the addresses of its code, and LMDB's lock file is shared memory. */
static uint64_t add_directory(uint64_t sum, const char *path) {
    DIR *directory = opendir(path);
    for (const struct dirent *e; directory != NULL && (e = readdir(directory)) != NULL;) {
        if (e->d_type != DT_REG || strstr(e->d_name, "LOG") || strstr(e->d_name, "-lock")) continue;
        char bytes[4096];
        const int file = openat(dirfd(directory), e->d_name, O_RDONLY);
        sum = add_bytes(sum, e->d_name, strlen(e->d_name));
        for (ssize_t size; (size = read(file, bytes, sizeof bytes)) > 0;)
            sum = add_bytes(sum, bytes, (size_t)size);
        close(file);
    }
    if (directory != NULL) closedir(directory);
    return sum;
}

static size_t print_checksum(void *machine, char *text, size_t max) {
    (void)machine, (void)text, (void)max;
    fprintf(stderr, "files %016llx\n",
            (unsigned long long)add_directory(add_directory(1, "."), "db"));
    return 0;
}

#endif
