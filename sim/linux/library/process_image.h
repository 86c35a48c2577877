/* process_image.h - gives each process its own copy of the libraries' global variables.
 *
 * The code refers to its globals by address, so they are copied in and out whenever another process
 * runs. Most of them never change, and are only compared with their first values. */
#ifndef PROCESS_IMAGE_H
#define PROCESS_IMAGE_H

#include "linux/kernel/kernel.h"

/* These say which memory belongs to the image. */
void image_add_libraries(void);
void image_add(void *begin, size_t size);
void image_exclude(const void *begin, size_t size);
bool image_excludes(const void *address);
/* Takes the present values as those with which each process starts. */
void image_freeze(void);

/* Room for the globals of one process. It is never freed. */
struct image *image_new(void);

/* Saves the globals in `out`, and replaces them by those of `in`. With nullptr, they are dropped, or
 * get their first values. */
void image_swap(struct image *out, const struct image *in);

#endif
