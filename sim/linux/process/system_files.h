/* system_files.h - what a program finds in /etc, /proc and /sys, and as its standard streams. */
#ifndef SYSTEM_FILES_H
#define SYSTEM_FILES_H

#include <stddef.h>

void system_files_create(void);
void system_files_add_input(const void *bytes, size_t size);

#endif
