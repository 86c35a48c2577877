/* real_metadata.h - what a program learns about a real file beside its name and its contents. That must be the same
 * on every machine, and after every checkout. */
#ifndef REAL_METADATA_H
#define REAL_METADATA_H

#include <stdint.h>
#include <sys/stat.h>

/* Returns 0, or a negated errno. Opening a device or a FIFO could have an effect, so those are absent. */
long real_metadata_stat(const char *path, struct stat *out);
/* Returns DT_REG, DT_DIR, or DT_UNKNOWN if the file is absent. */
unsigned char real_metadata_type(const char *path);

/* A file of Python's bytecode has the time of its source in the four bytes at this offset. */
constexpr int SOURCE_TIME_OFFSET = 8;
/* Returns the value that the program must read there, so that the bytecode is valid only if it really is. Returns 0
 * for any other file. */
uint32_t real_metadata_source_time(const char *path, int real_file);

#endif
