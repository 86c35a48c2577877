/* runtime.c - reads the variables of mutate.py. scratch.py defines MUTATE_RECORD_SIZE, and appends this file to one of the checks. */
#include "runtime.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

static unsigned char private_record[MUTATE_RECORD_SIZE];
unsigned char *mutate_record = private_record;
long mutate_suppressed = -1;

/* All processes of a test share the mapping, so it also has the outcomes of those that crash or are killed. */
__attribute__((constructor)) static void mutate_start(void) {
    const char *suppressed = getenv("MUTATE_SUPPRESSED"), *path = getenv("MUTATE_RECORD");
    if (suppressed != NULL) mutate_suppressed = strtol(suppressed, NULL, 10);
    if (path == NULL) return;
    const int file = open(path, O_RDWR);
    mutate_record = mmap(NULL, MUTATE_RECORD_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mutate_record == MAP_FAILED) abort();
    close(file);
}
