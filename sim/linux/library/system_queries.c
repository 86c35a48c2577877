/* system_queries.c - the user, the host and the limits of a node, as the C library reports them. */
#include <execinfo.h>
#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include "linux/kernel/call_result.h"
#include "linux/kernel/files/descriptors.h"
#include "linux/kernel/identity.h"

/* ---- the only user and group ---- */

static char user_name[] = "raftsim", root_directory[] = "/", shell[] = "/bin/sh", empty[] = "";
static char *no_members[] = {nullptr};
static struct passwd user = {user_name, empty,          IDENTITY_USER, IDENTITY_USER,
                             empty,     root_directory, shell};
static struct group group = {user_name, empty, IDENTITY_USER, no_members};

REPLACES struct passwd *getpwuid(uid_t id) { return id == IDENTITY_USER ? &user : nullptr; }

REPLACES struct passwd *getpwnam(const char *name) {
    return strcmp(name, user_name) == 0 ? &user : nullptr;
}

REPLACES struct group *getgrgid(gid_t id) { return id == IDENTITY_USER ? &group : nullptr; }

REPLACES struct group *getgrnam(const char *name) {
    return strcmp(name, user_name) == 0 ? &group : nullptr;
}

/* The strings of a record never change, so they need not be copied to the buffer. */
#define DEFINE_REENTRANT(name, key_type, record)                                                   \
    REPLACES int name##_r(key_type key, struct record *out, char *buffer, size_t size,             \
                          struct record **found) {                                                 \
        (void)buffer, (void)size;                                                                  \
        *found = name(key) != nullptr ? memcpy(out, name(key), sizeof *out) : nullptr;             \
        return 0;                                                                                  \
    }
DEFINE_REENTRANT(getpwuid, uid_t, passwd)
DEFINE_REENTRANT(getpwnam, const char *, passwd)
DEFINE_REENTRANT(getgrgid, gid_t, group)
DEFINE_REENTRANT(getgrnam, const char *, group)

REPLACES char *getlogin(void) { return user_name; }

REPLACES int getlogin_r(char *out, size_t size) {
    if (size < sizeof user_name) return ERANGE;
    memcpy(out, user_name, sizeof user_name);
    return 0;
}

/* ---- the machine ---- */

constexpr int PROCESSORS = 2;

REPLACES int gethostname(char *out, size_t size) {
    const size_t needed = strlen(IDENTITY_HOST) + 1;
    memcpy(out, IDENTITY_HOST, size < needed ? size : needed);
    return int_result(size < needed ? -ENAMETOOLONG : 0);
}

REPLACES_UNDECLARED(int, __gethostname_chk, (char *out, size_t size, size_t room)) {
    require_room(size, room, "gethostname() is given a size beyond its buffer");
    return gethostname(out, size);
}

REPLACES long gethostid(void) { return 1; }

REPLACES int get_nprocs(void) { return PROCESSORS; }
REPLACES_ALSO(get_nprocs, get_nprocs_conf);

REPLACES long get_phys_pages(void) { return THREADED_HEAP_SIZE / getpagesize(); }
REPLACES_ALSO(get_phys_pages, get_avphys_pages);

REPLACES int getloadavg(double loads[], int count) {
    constexpr int LOADS_MAX = 3;
    if (count > LOADS_MAX) count = LOADS_MAX;
    for (int i = 0; i < count; i++) loads[i] = 0;
    return count;
}

/* The others have no definite limit. */
REPLACES long sysconf(int name) {
    switch (name) {
    case _SC_PAGESIZE: return getpagesize();
    case _SC_NPROCESSORS_CONF:
    case _SC_NPROCESSORS_ONLN: return PROCESSORS;
    case _SC_PHYS_PAGES:
    case _SC_AVPHYS_PAGES: return get_phys_pages();
    case _SC_OPEN_MAX: return descriptor_range.limit;
    case _SC_IOV_MAX: return IOV_MAX;
    case _SC_CLK_TCK: return 100;
    case _SC_HOST_NAME_MAX:
    case _SC_LEVEL1_DCACHE_LINESIZE: return 64;
    case _SC_THREAD_STACK_MIN: return 128 << 10; /* pthread_attr_setstacksize() accepts it. */
    case _SC_GETPW_R_SIZE_MAX:
    case _SC_GETGR_R_SIZE_MAX: return 1024;
    case _SC_LOGIN_NAME_MAX: return LOGIN_NAME_MAX;
    case _SC_LINE_MAX: return LINE_MAX;
    case _SC_THREAD_KEYS_MAX: return PTHREAD_KEYS_MAX;
    case _SC_THREAD_DESTRUCTOR_ITERATIONS: return PTHREAD_DESTRUCTOR_ITERATIONS;
    case _SC_SEM_VALUE_MAX: return SEM_VALUE_MAX;
    case _SC_VERSION: /* The options of POSIX that the runtime has. */
    case _SC_BARRIERS:
    case _SC_CLOCK_SELECTION:
    case _SC_CPUTIME:
    case _SC_FSYNC:
    case _SC_MAPPED_FILES:
    case _SC_MONOTONIC_CLOCK:
    case _SC_READER_WRITER_LOCKS:
    case _SC_SEMAPHORES:
    case _SC_SPIN_LOCKS:
    case _SC_SYNCHRONIZED_IO:
    case _SC_THREADS:
    case _SC_THREAD_CPUTIME:
    case _SC_THREAD_SAFE_FUNCTIONS:
    case _SC_TIMEOUTS:
    case _SC_TIMERS: return _POSIX_VERSION;
    default: return name < 0 ? long_result(-EINVAL) : -1;
    }
}
REPLACES_ALSO(sysconf, __sysconf);

REPLACES int getdtablesize(void) { return (int)sysconf(_SC_OPEN_MAX); }

/* The real function loads a library. The panics of the SDKs call it, and get the stacks of all
 * threads from the runtime instead. */
REPLACES int backtrace(void **frames, int size) {
    (void)frames, (void)size;
    return 0;
}
