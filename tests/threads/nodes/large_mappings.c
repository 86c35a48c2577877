/* large_mappings.c - maps 1 TiB of a file of 1 GiB. With the variable GROWS, the file gets that size only after it is mapped. */
#include <assert.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

void exercise(void) {
    const long size = 1L << 30;
    const int file = open("sparse", O_RDWR | O_CREAT, 0600);
    char last = 0;
    assert(getenv("GROWS") != NULL || ftruncate(file, size) == 0);
    char *bytes = mmap(NULL, size << 10, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    assert(bytes != MAP_FAILED && ftruncate(file, size) == 0);
    bytes[size - 1] = 'x';
    assert(msync(bytes, size << 10, MS_SYNC) == 0 && pread(file, &last, 1, size - 1) == 1 &&
           last == 'x');
    assert(munmap(bytes, size << 10) == 0 && ftruncate(file, 2 * size) == 0);
}
