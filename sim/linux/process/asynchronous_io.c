#include "asynchronous_io.h"

#include <limits.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/uio.h>

#include "linux/kernel/system_calls.h"
#include "linux/kernel/threads/clocks.h"
#include "process_hooks.h"
#include "program_memory.h"

/* The oldest comes first. */
static struct request {
    long context;
    struct iocb control;
    struct io_event event;
    bool is_complete;
    struct request *next;
} *requests;

static long perform(const struct iocb *c) {
    const int code = c->aio_lio_opcode;
    const bool is_vector = code == IOCB_CMD_PREADV || code == IOCB_CMD_PWRITEV;
    struct iovec whole = {(void *)c->aio_buf, c->aio_nbytes};
    const union argument a[6] = {{c->aio_fildes},
                                 {.at = is_vector ? whole.iov_base : &whole},
                                 {.size = is_vector ? whole.iov_len : 1},
                                 {c->aio_offset},
                                 {0},
                                 {c->aio_rw_flags & ~RWF_NOWAIT}};
    if (code == IOCB_CMD_PREAD || code == IOCB_CMD_PREADV) return system_call_serve(SYS_preadv2, a);
    if (code == IOCB_CMD_PWRITE || code == IOCB_CMD_PWRITEV)
        return system_call_serve(SYS_pwritev2, a);
    if (code == IOCB_CMD_FSYNC || code == IOCB_CMD_FDSYNC) return system_call_serve(SYS_fsync, a);
    kernel_unsupported("io_submit", "only reads, writes and syncs are simulated");
}

static void *carry_out(void *argument) {
    struct request *request = argument;
    request->event.res = perform(&request->control);
    request->is_complete = true;
    scheduler_wake((const void *)&requests, INT_MAX);
    if (request->control.aio_flags & IOCB_FLAG_RESFD)
        eventfd_write((int)request->control.aio_resfd, 1);
    return nullptr;
}

long aio_submit(long context, long count, struct iocb *const *controls) {
    struct request **end = &requests;
    for (long i = 0; i < count; i++) {
        while (*end != nullptr) end = &(*end)->next;
        *end = process_allocate(sizeof **end);
        **end = (struct request){
            context, *controls[i],
            .event = {.data = controls[i]->aio_data, .obj = (uint64_t)controls[i]}};
        scheduler_spawn(carry_out, *end, 0)->is_detached = true;
    }
    return count;
}

/* `out` may be nullptr. */
static long collect(long context, long least, long most, struct io_event *out,
                    uint64_t deadline_us) {
    const struct wait wait = {WAIT_SYNC, (const void *)&requests, deadline_us, nullptr};
    long count = 0;
    do {
        for (struct request **link = &requests, *r; (r = *link) != nullptr && count < most;) {
            if (r->context != context || !r->is_complete) {
                link = &r->next;
                continue;
            }
            if (out != nullptr) out[count] = r->event;
            count++;
            *link = r->next;
            free(r);
        }
    } while (count < least && clocks_wait(wait));
    return count;
}

long aio_collect(long context, long least, long most, struct io_event *out,
                 const struct timespec *timeout) {
    return collect(context, least, most, out, clocks_deadline_after(timeout));
}

/* A context is the address of a ring of events. Libraries that find zeros there make the system call. */
long aio_create(long *out) {
    const long ring = memory_map(0, PAGE_BYTES, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (ring < 0) return ring;
    *out = ring;
    return 0;
}

long aio_destroy(long context) {
    long count = 0;
    for (const struct request *r = requests; r != nullptr; r = r->next)
        count += r->context == context;
    collect(context, count, count, nullptr, DEADLINE_NEVER);
    return 0;
}
