/* asynchronous_io.h - io_submit() and its relatives. A thread of the scheduler carries out each request. */
#ifndef ASYNCHRONOUS_IO_H
#define ASYNCHRONOUS_IO_H

#include <linux/aio_abi.h>
#include <time.h>

long aio_create(long *out);
long aio_submit(long context, long count, struct iocb *const *controls);
long aio_collect(long context, long least, long most, struct io_event *out,
                 const struct timespec *timeout);
long aio_destroy(long context);

#endif
