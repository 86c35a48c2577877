/* short_writes.c - linked into the server of cases.sh. With SHORT_WRITES in the environment, pwrite()
 * writes at most 1,000 bytes at a time, as POSIX allows. */
#include <stdlib.h>
#include <unistd.h>

ssize_t pwrite(int file, const void *bytes, size_t size, off_t offset) {
    if (getenv("SHORT_WRITES") != NULL && size > 1000) size = 1000;
    return lseek(file, offset, SEEK_SET) < 0 ? -1 : write(file, bytes, size);
}
