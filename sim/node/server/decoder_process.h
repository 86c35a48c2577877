/* decoder_process.h - the Python process that runs a decoder (sdk/server/decoders/decoder_host.py).
 *
 * It runs outside the simulation. Any failure of it is an error of the description, and ends this process. */
#ifndef DECODER_PROCESS_H
#define DECODER_PROCESS_H

#include <limits.h>

#include "base/common/wire/wire_log.h"
#include "base/os/process_group.h"

struct decoder_process {
    char path[PATH_MAX]; /* The decoder's Python file. */
    uint32_t line;       /* The line of the description that names it. */
    pid_t owner;         /* The process that has started it. A forked one needs its own. */
    uint32_t tls_port;   /* Unless it is 0, a failure is blamed on TLS at this port. */
    struct process_group group;
};

enum decoder_command {
    DECODER_RESET, /* It forgets all connections. */
    DECODER_DATAGRAM,
    DECODER_DIALER, /* These are the next bytes from that end of a connection. */
    DECODER_LISTENER
};

struct decoder_request {
    uint32_t command, connection, source, target, port, size; /* So many bytes follow. */
};

/* Starts the process if it does not run, and adds the messages that the bytes complete. */
void decoder_process_ask(struct decoder_process *p, struct decoder_request request,
                         const void *bytes, struct wire_log *log, struct wire_message route);
/* `details` are lines that precede the error. */
[[noreturn]] void decoder_process_fail(struct decoder_process *p, const char *reason,
                                       char *details);

#endif
