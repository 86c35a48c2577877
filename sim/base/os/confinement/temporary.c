/* temporary.c - creates the directory, and the child that removes it. */
#include "temporary.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/os/shared_memory.h"
#include "base/os/subprocess.h"
#include "restriction.h"
#include "temporary_state.h"
#include "temporary_stream.h"

static char root[PATH_MAX], outbox[PATH_MAX + 8], own_directory[PATH_MAX + 16];
static pid_t creator;
static struct subprocess cleaner;

/* ---- the environment ---- */

static char **first_environment;

__attribute__((constructor)) static void note_first_environment(void) {
    first_environment = environ;
}

/* Go reads the array with which the process began. That cannot grow, so a new TMPDIR takes the place of the shell's PWD. */
void temporary_set_variable(const char *name, const char *value) {
    const bool is_new_tmpdir = strcmp(name, "TMPDIR") == 0 && getenv(name) == nullptr;
    const char *displaced = is_new_tmpdir ? "PWD" : name;
    setenv(name, value, true);
    for (char **at = first_environment; *at != nullptr; at++)
        if (strncmp(*at, displaced, strlen(displaced)) == 0 && (*at)[strlen(displaced)] == '=')
            *at = getenv(name) - strlen(name) - 1;
}

/* ---- the end ---- */

/* The target may be a device, so it is written and not replaced. */
static int deliver(const char *path, const struct stat *status, int type, struct FTW *place) {
    char target[PATH_MAX];
    struct stat former;
    (void)place;
    if (type != FTW_F) return 0;
    snprintf(target, sizeof target, "%s", path + strlen(outbox));
    if (status->st_size == 0) {
        if (lstat(target, &former) == 0 && former.st_size == 0 &&
            (S_ISREG(former.st_mode) || S_ISSOCK(former.st_mode)))
            unlink(target);
        return 0;
    }
    const int from = open(path, O_RDONLY);
    const int to = store_make_directories(target) ? creat(target, 0666) : -1;
    ssize_t copied = -1;
    while (to >= 0 && (copied = sendfile(to, from, nullptr, INT_MAX)) > 0) continue;
    if (copied < 0) fprintf(stderr, "raftsim: cannot write %s: %s\n", target, strerror(errno));
    close(from);
    close(to);
    return 0;
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status, (void)type, (void)place;
    remove(path);
    return 0;
}

/* A signal to the command's process group must spare this child. Dying nodes may still create files for a moment. */
static void clean(void *unused) {
    constexpr int DESCRIPTORS_MAX = 8;
    constexpr int TRIALS_MAX = 100;
    constexpr int PAUSE_US = 5000;
    sigset_t ends;
    (void)unused;
    sigemptyset(&ends);
    sigaddset(&ends, SIGUSR1);
    sigaddset(&ends, SIGUSR2);
    setsid();
    prctl(PR_SET_PDEATHSIG, SIGUSR2);
    while (getppid() == creator && sigwaitinfo(&ends, nullptr) != SIGUSR1) continue;
    nftw(outbox, deliver, DESCRIPTORS_MAX, FTW_PHYS);
    for (int i = 0; i < TRIALS_MAX && access(root, F_OK) == 0; i++) {
        if (i > 0) usleep(PAUSE_US);
        nftw(root, remove_entry, DESCRIPTORS_MAX, FTW_DEPTH | FTW_PHYS);
    }
}

void temporary_end(void) {
    if (creator != getpid() || cleaner.state != SUBPROCESS_RUNNING) return;
    kill(cleaner.pid, SIGUSR1);
    subprocess_wait(&cleaner);
}

/* ---- the beginning ---- */

static bool make_root(const char *parent) {
    char name[PATH_MAX];
    return parent != nullptr && parent[0] != 0 &&
           snprintf(name, sizeof name, "%s/raftsim-XXXXXX", parent) < PATH_MAX &&
           mkdtemp(name) != nullptr && realpath(name, root) != nullptr;
}

/* The child begins with all signals blocked, so that it loses none. */
void temporary_begin(void) {
    sigset_t all, blocked;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &blocked);
    if (make_root(getenv("TMPDIR")) || make_root(P_tmpdir)) {
        creator = getpid();
        snprintf(outbox, sizeof outbox, "%s/outbox", root);
        cleaner = (struct subprocess){.work = clean,
                                      .progress = shared_memory_new(sizeof *cleaner.progress)};
        if (cleaner.progress == nullptr || !subprocess_start(&cleaner)) {
            rmdir(root);
            subprocess_fail();
        }
        restriction_allow(root);
        temporary_enter(false);
    }
    pthread_sigmask(SIG_SETMASK, &blocked, nullptr);
}

void temporary_enter(bool has_links) {
    char fresh[sizeof own_directory], target[sizeof own_directory + NAME_MAX + 1];
    snprintf(fresh, sizeof fresh, "%s/node-XXXXXX", root);
    if (root[0] == 0 || mkdtemp(fresh) == nullptr) return;
    const int directory = open(fresh, O_RDONLY | O_CLOEXEC);
    DIR *former = has_links ? opendir(own_directory) : nullptr;
    for (const struct dirent *e; former != nullptr && (e = readdir(former)) != nullptr;) {
        snprintf(target, sizeof target, "%s/%s", own_directory, e->d_name);
        if (symlinkat(target, directory, e->d_name) != 0) continue; /* As for "." and "..". */
    }
    if (former != nullptr) closedir(former);
    temporary_set_variable("TMPDIR", strcpy(own_directory, fresh));
    temporary_state_watch(own_directory, directory);
}

bool temporary_outbox_path(const char *path, char out[PATH_MAX]) {
    char here[PATH_MAX] = "";
    if (root[0] == 0 || (path[0] != '/' && getcwd(here, sizeof here) == nullptr)) return false;
    return snprintf(out, PATH_MAX, "%s%s/%s", outbox, here, path) < PATH_MAX &&
           store_make_directories(out);
}
