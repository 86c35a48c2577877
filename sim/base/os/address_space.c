/* address_space.c - a trial load in a child, whose last words show why it has failed. */
#include "address_space.h"

#include <dlfcn.h>
#include <malloc.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "shared_memory.h"
#include "subprocess.h"

enum {
    AMPLE_MIB = 1600, /* Go reserves about 1,250 MiB; the rest is for its heap and the simulator. */
    RUNTIME_MIB = 512, /* Only a runtime reserves this much as it is loaded. */
    STEP_MIB = 64
};

/* The free address space, rounded down, and at most AMPLE_MIB. */
static size_t room_mib(void) {
    for (size_t mib = AMPLE_MIB; mib > 0; mib -= STEP_MIB) {
        void *room = mmap(nullptr, mib << 20, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        if (room != MAP_FAILED && munmap(room, mib << 20) == 0) return mib;
    }
    return 0;
}

struct trial {
    const char *path;
    int output;
};

/* Go ignores the failure of one of its reservations, so a runtime that survives a load without ample
 * room would still die in a run. */
static void load_into_space(void *context) {
    const struct trial *trial = context;
    const size_t before_mib = room_mib();
    dup2(trial->output, STDERR_FILENO);
    if (dlopen(trial->path, RTLD_NOW | RTLD_LOCAL) == nullptr) fprintf(stderr, "%s\n", dlerror());
    else if (room_mib() + RUNTIME_MIB <= before_mib) fputs("out of memory\n", stderr);
    else return;
    _exit(1);
}

/* These are the words of Go's runtime, of cgo, and of the dynamic loader. */
static bool mentions_memory(int output) {
    static const char *const signs[] = {"out of memory",         "cannot allocate memory",
                                        "failed to reserve",     "pthread_create failed",
                                        "failed to map segment", "cannot map zero-fill pages"};
    char text[4096] = {0};
    if (pread(output, text, sizeof text - 1, 0) <= 0) return false;
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (strstr(text, signs[i]) != nullptr) return true;
    return false;
}

static bool is_limited(void) {
    struct rlimit limit;
    return getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
}

void address_space_share_heap(void) {
#ifdef M_ARENA_MAX
    if (is_limited()) mallopt(M_ARENA_MAX, 1);
#endif
}

void address_space_keep_heap(void) {
#ifdef M_TRIM_THRESHOLD
    /* This holds a few of the largest snapshots. More would save no further faults. */
    constexpr int KEPT_BYTES = 16 << 20;
    if (is_limited()) return;
    mallopt(M_MMAP_THRESHOLD, KEPT_BYTES);
    mallopt(M_TRIM_THRESHOLD, KEPT_BYTES);
#endif
}

bool address_space_fits(const char *path) {
    if (!is_limited()) return true;
    if (room_mib() == AMPLE_MIB) return true;
    struct trial trial = {path, memfd_create("output", MFD_CLOEXEC)};
    struct subprocess child = {.work = load_into_space,
                               .context = &trial,
                               .progress = shared_memory_new(sizeof *child.progress),
                               .is_quiet = true};
    const bool is_started =
        trial.output >= 0 && child.progress != nullptr && subprocess_start(&child);
    const bool has_died = is_started && subprocess_supervise(&child) == SUBPROCESS_DIED;
    const bool fits = !has_died || !mentions_memory(trial.output);
    shared_memory_free(child.progress, sizeof *child.progress);
    if (trial.output >= 0) close(trial.output);
    return fits;
}
