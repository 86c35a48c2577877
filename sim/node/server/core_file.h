/* core_file.h - writes an ELF core file of a simulated process. That of Linux would lack the program's threads. */
#ifndef CORE_FILE_H
#define CORE_FILE_H

#include "server_process.h"

/* Returns false with errno set. */
[[nodiscard]] bool core_file_write(struct server_process *, int out);

#endif
