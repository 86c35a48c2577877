#include "system_calls.h"

#include "identity.h"
#include "linux/kernel/events/epoll.h"
#include "linux/kernel/threads/futex.h"
#include "random_bytes.h"
#include "system_call_names.h"

#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/auxv.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>
#include <utime.h>

/* With _GNU_SOURCE, glibc declares each address of a socket as a union of pointers. */
#define ADDRESS(i) ((__SOCKADDR_ARG){P(i)})
#define TARGET(i) ((__CONST_SOCKADDR_ARG){P(i)})

/* A library has only default actions and an empty mask, which the types of Linux show as zeros. */
constexpr int SIGNAL_ACTION_SIZE = 32;
constexpr int SIGNAL_MASK_SIZE = 8;

static long report_no_signal_stack(stack_t *out) {
    if (out != nullptr) *out = (stack_t){.ss_flags = SS_DISABLE};
    return 0;
}

/* It describes no vDSO, through which rustix would read the real clocks. */
static long copy_auxiliary_vector(void *out, size_t size) {
    const unsigned long vector[][2] = {{AT_PAGESZ, getauxval(AT_PAGESZ)},
                                       {AT_CLKTCK, 100},
                                       {AT_HWCAP, getauxval(AT_HWCAP)},
                                       {AT_HWCAP2, getauxval(AT_HWCAP2)},
                                       {AT_NULL, 0}};
    memcpy(out, vector, size < sizeof vector ? size : sizeof vector);
    return sizeof vector;
}

static long control_process(int option, void *out, size_t size) {
    enum { GET_AUXILIARY_VECTOR = 0x41555856 /* PR_GET_AUXV */ };
    return option == GET_AUXILIARY_VECTOR ? copy_auxiliary_vector(out, size) : prctl(option);
}

const char *system_call_name(long number) {
#define NAMED(name) {SYS_##name, #name},
    static const struct {
        int number;
        char name[32];
    } names[] = {SYSTEM_CALL_NAMES};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (names[i].number == number) return names[i].name;
    return nullptr;
}

long system_call_refuse(long number) {
    char name[40];
    snprintf(name, sizeof name, "system call %ld", number);
    kernel_unsupported(system_call_name(number) != nullptr ? system_call_name(number) : name,
                       nullptr);
}

/* Every function that a row calls must be one that the kernel replaces. That of the C library would make the same
 * system call again. */
long system_call_serve(long number, const union argument a[6]) {
    switch (number) { /* NOLINTBEGIN(bugprone-branch-clone) */
#define ANY(name, stall, handler, executable)                                                      \
    case SYS_##name: return handler;
#include "linux/system_call_table.h"
    default: return UNSUPPORTED;
    } /* NOLINTEND(bugprone-branch-clone) */
}
