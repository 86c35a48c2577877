#include "libc_identity.h"

#include "libc_descriptors.h"
#include "libc_result.h"

#include <execinfo.h>
#include <limits.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <unistd.h>

enum { PROCESSORS = 2 };

REPLACES pid_t getpid(void) { return 1; }

REPLACES pid_t getppid(void) { return 0; }

REPLACES uid_t getuid(void) { return IDENTITY_USER; }
REPLACES_ALSO(getuid, geteuid);
REPLACES_ALSO(getuid, getgid);
REPLACES_ALSO(getuid, getegid);

static const struct utsname machine = {.sysname = "Linux",
                                       .nodename = "raftsim",
                                       .release = "6.1.0",
                                       .version = "raftsim",
                                       .machine = "raftsim"};

REPLACES int uname(struct utsname *out) {
    *out = machine;
    return 0;
}

REPLACES int gethostname(char *out, size_t size) {
    const size_t needed = strlen(machine.nodename) + 1;
    memcpy(out, machine.nodename, size < needed ? size : needed);
    return int_result(size < needed ? -ENAMETOOLONG : 0);
}

REPLACES_UNDECLARED(int, __gethostname_chk, (char *out, size_t size, size_t room)) {
    require_room(size, room, "gethostname() is given a size beyond its buffer");
    return gethostname(out, size);
}

REPLACES int get_nprocs(void) { return PROCESSORS; }
REPLACES_ALSO(get_nprocs, get_nprocs_conf);

/* The others have no definite limit. */
REPLACES long sysconf(int name) {
    switch (name) {
    case _SC_PAGESIZE: return getpagesize();
    case _SC_NPROCESSORS_CONF:
    case _SC_NPROCESSORS_ONLN: return PROCESSORS;
    case _SC_PHYS_PAGES:
    case _SC_AVPHYS_PAGES: return THREADED_HEAP_SIZE / getpagesize();
    case _SC_OPEN_MAX: return DESCRIPTOR_LIMIT;
    case _SC_IOV_MAX: return IOV_MAX;
    case _SC_CLK_TCK: return 100;
    case _SC_HOST_NAME_MAX:
    case _SC_LEVEL1_DCACHE_LINESIZE: return 64;
    case _SC_THREAD_STACK_MIN: return 128 << 10; /* pthread_attr_setstacksize() accepts it. */
    default: return -1;
    }
}
REPLACES_ALSO(sysconf, __sysconf);

REPLACES int getrlimit(__rlimit_resource_t resource, struct rlimit *out) {
    rlim_t limit = RLIM_INFINITY;
    if (resource == RLIMIT_NOFILE) limit = DESCRIPTOR_LIMIT;
    if (resource == RLIMIT_STACK) limit = THREADED_STACK_SIZE;
    *out = (struct rlimit){limit, limit};
    return 0;
}
REPLACES_ALSO(getrlimit, getrlimit64);

REPLACES int setrlimit(__rlimit_resource_t resource, const struct rlimit *limit) {
    (void)resource, (void)limit;
    return 0;
}
REPLACES_ALSO(setrlimit, setrlimit64);

REPLACES int getrusage(__rusage_who_t who, struct rusage *out) {
    (void)who;
    *out = (struct rusage){0};
    return 0;
}

REPLACES int prctl(int option, ...) {
    if (option != PR_SET_NAME && option != PR_SET_TIMERSLACK)
        runtime_unsupported("prctl", "only PR_SET_NAME and PR_SET_TIMERSLACK are accepted");
    return 0;
}

/* The real function loads a library. The panics of the SDKs call it, and get the stacks of all
 * threads from the runtime instead. */
REPLACES int backtrace(void **frames, int size) {
    (void)frames, (void)size;
    return 0;
}
