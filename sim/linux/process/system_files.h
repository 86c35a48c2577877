/* system_files.h - what a program finds in /etc, /proc and /sys, and as its standard streams. */
#ifndef SYSTEM_FILES_H
#define SYSTEM_FILES_H

#include <stddef.h>

void system_files_create(void);
/* Adds /proc/self/environ. Each variable has the form NAME=VALUE. */
void system_files_add_environment(const char *const *variables, size_t count);
void system_files_add_input(const void *bytes, size_t size);

#endif
