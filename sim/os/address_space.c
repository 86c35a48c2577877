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
    AMPLE_MIB = 3072, /* Twice what Go reserves. */
    MARGIN_MIB = 256  /* For a simulator, and for further threads and heap arenas of a runtime. */
};

static void *reserve(size_t mib) {
    return mmap(NULL, mib << 20, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
}

static bool has_room(size_t mib) {
    void *room = reserve(mib);
    return room != MAP_FAILED && munmap(room, mib << 20) == 0;
}

struct trial {
    const char *path;
    int output;
};

/* A library without a runtime needs little room, so the margin never takes the last of it. */
static void load(void *context) {
    const struct trial *trial = context;
    dup2(trial->output, STDERR_FILENO);
    if (has_room(2 * (size_t)MARGIN_MIB)) reserve(MARGIN_MIB);
    if (dlopen(trial->path, RTLD_NOW | RTLD_LOCAL) != NULL) return;
    fprintf(stderr, "%s\n", dlerror());
    _exit(1);
}

/* These are the words of Go's runtime, of cgo, and of the dynamic loader. */
static bool mentions_memory(int output) {
    static const char *const signs[] = {"fatal error: out of memory",
                                        "runtime: out of memory",
                                        "runtime: cannot allocate memory",
                                        "fatal error: failed to reserve",
                                        "runtime/cgo: pthread_create failed",
                                        "runtime/cgo: out of memory",
                                        "failed to map segment",
                                        "cannot map zero-fill pages"};
    char text[4096] = {0};
    if (pread(output, text, sizeof text - 1, 0) <= 0) return false;
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (strstr(text, signs[i]) != NULL) return true;
    return false;
}

bool address_space_fits(const char *path) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) return true;
#ifdef M_ARENA_MAX
    /* Otherwise each thread takes 64 MiB if it can, and a trial would predict nothing. */
    mallopt(M_ARENA_MAX, 1);
#endif
    if (has_room(AMPLE_MIB)) return true;
    struct trial trial = {path, memfd_create("output", MFD_CLOEXEC)};
    struct subprocess child = {.work = load,
                               .context = &trial,
                               .progress = shared_memory_new(sizeof *child.progress),
                               .is_quiet = true};
    const bool is_started = trial.output >= 0 && child.progress != NULL && subprocess_start(&child);
    const bool has_died = is_started && subprocess_supervise(&child) == SUBPROCESS_DIED;
    const bool fits = !has_died || !mentions_memory(trial.output);
    shared_memory_free(child.progress, sizeof *child.progress);
    if (trial.output >= 0) close(trial.output);
    return fits;
}
