/* asynchronous_io.c - io_submit() and its relatives. A thread of the scheduler carries out each request. */
#include <linux/aio_abi.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/uio.h>

#include "program_calls.h"
#include "program_memory.h"
#include "threads/process_clocks.h"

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
    if (code == IOCB_CMD_PREAD || code == IOCB_CMD_PREADV) return simulated_call(SYS_preadv2, a);
    if (code == IOCB_CMD_PWRITE || code == IOCB_CMD_PWRITEV) return simulated_call(SYS_pwritev2, a);
    if (code == IOCB_CMD_FSYNC || code == IOCB_CMD_FDSYNC) return simulated_call(SYS_fsync, a);
    runtime_unsupported("io_submit", "only reads, writes and syncs are simulated");
}

static void *carry_out(void *argument) {
    struct request *request = argument;
    request->event.res = perform(&request->control);
    request->is_complete = true;
    scheduler_wake((const void *)&requests, INT_MAX);
    if (request->control.aio_flags & IOCB_FLAG_RESFD)
        eventfd_write((int)request->control.aio_resfd, 1);
    return NULL;
}

static long submit(long context, long count, struct iocb *const *controls) {
    struct request **end = &requests;
    for (long i = 0; i < count; i++) {
        while (*end != NULL) end = &(*end)->next;
        *end = runtime_allocate(sizeof **end);
        **end = (struct request){
            context, *controls[i],
            .event = {.data = controls[i]->aio_data, .obj = (uint64_t)controls[i]}};
        scheduler_spawn(carry_out, *end, 0)->is_detached = true;
    }
    return count;
}

/* `out` may be NULL. */
static long collect(long context, long least, long most, struct io_event *out,
                    uint64_t deadline_us) {
    const struct wait wait = {WAIT_SYNC, (const void *)&requests, deadline_us, NULL};
    long count = 0;
    do {
        for (struct request **link = &requests, *r; (r = *link) != NULL && count < most;) {
            if (r->context != context || !r->is_complete) {
                link = &r->next;
                continue;
            }
            if (out != NULL) out[count] = r->event;
            count++;
            *link = r->next;
            free(r);
        }
    } while (count < least && clocks_wait(wait));
    return count;
}

/* A context is the address of a ring of events. Libraries that find zeros there make the system call. */
static long create_context(long *out) {
    const long ring = memory_map(0, PAGE_BYTES, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (ring < 0) return ring;
    *out = ring;
    return 0;
}

static long destroy_context(long context) {
    long count = 0;
    for (const struct request *r = requests; r != NULL; r = r->next) count += r->context == context;
    collect(context, count, count, NULL, DEADLINE_NEVER);
    return 0;
}

long asynchronous_io_call(long number, const union argument a[6]) {
    switch (number) {
    case SYS_io_setup: return create_context(a[1].at);
    case SYS_io_destroy: return destroy_context(a[0].value);
    case SYS_io_submit: return submit(a[0].value, a[1].value, (struct iocb *const *)a[2].at);
    case SYS_io_getevents:
        return collect(a[0].value, a[1].value, a[2].value, a[3].at, clocks_deadline_after(a[4].at));
    default: return CALL_DECLINED;
    }
}
