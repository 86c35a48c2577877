/* writable.c - the table of the files of runtimes and tools, and the node's temporary directory. */
#include "writable.h"

#include <fnmatch.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/shortage.h"
#include "base/common/text.h"

/* The star also matches a slash. No pattern may fit a name that a node would give its data. */
static const char *const tool_files[] = {
    /* Devices without contents, a process's own descriptors and settings, and named semaphores. */
    "/dev/null", "/dev/zero", "/dev/full", "/dev/tty", "/dev/random", "/dev/urandom",
    "/proc/[0-9]*", "/dev/shm/sem.*",
    /* Python's bytecode. It is written under a name that ends in a number. */
    "*/__pycache__", "*/__pycache__/*.pyc", "*/__pycache__/*.pyc.[0-9]*",
    /* The JVM's counters, its socket for tools, and its report of a crash. */
    "/tmp/hsperfdata_*", "/tmp/.java_pid*", "*/hs_err_pid*.log",
    /* Profilers. */
    "*.jfr", "/tmp/perf-*.map", "*/jit-*.dump",
    /* The coverage data of gcc, LLVM, Go, JaCoCo and coverage.py. */
    "*.gcda", "*.profraw", "*/covcounters.*", "*/covmeta.*", "*/tmp.covcounters.*",
    "*/tmp.covmeta.*", "*/jacoco*.exec", "*/.coverage", "*/.coverage[.-]*"};

static char temporary[PATH_MAX];
static pid_t temporary_creator;
static char **prefixes;
static size_t prefix_count;

/* ---- paths ---- */

bool writable_resolve(const char *path, bool follows, char *out) {
    char known[PATH_MAX];
    size_t length = strlen(path);
    if (length >= sizeof known) return false;
    memcpy(known, path, length + 1);
    while (length > 1 && known[length - 1] == '/') known[--length] = 0;
    const size_t end = length;
    /* Each round moves one component from the known part to the rest. */
    for (bool is_whole = true;
         (is_whole && !follows) || realpath(length > 0 ? known : ".", out) == NULL;
         is_whole = false) {
        if (length == 0 || strcmp(known, "/") == 0) return snprintf(out, PATH_MAX, "%s", path) > 0;
        const char *slash = strrchr(known, '/');
        length = slash == NULL ? 0 : slash == known ? 1 : (size_t)(slash - known);
        known[length] = 0;
    }
    length += path[length] == '/';
    if (length >= end) return true;
    const size_t resolved = strcmp(out, "/") == 0 ? 0 : strlen(out);
    struct text rest = text_begin(out + resolved, PATH_MAX - resolved);
    text_add(&rest, "/%.*s", (int)(end - length), path + length);
    return !rest.is_cut;
}

/* True if the path is below the directory. */
static bool is_below(const char *path, const char *directory) {
    const size_t length = strlen(directory);
    return length > 0 && strncmp(path, directory, length) == 0 && path[length] == '/';
}

enum writable writable_classify(const char *path, bool is_new_directory) {
    if (is_below(path, temporary)) return WRITABLE_TEMPORARY;
    for (size_t i = 0; i < sizeof tool_files / sizeof tool_files[0]; i++)
        if (fnmatch(tool_files[i], path, 0) == 0) return WRITABLE_BY_TOOL;
    for (size_t i = 0; i < prefix_count; i++)
        if (strncmp(path, prefixes[i], strlen(prefixes[i])) == 0 ||
            (is_new_directory && is_below(prefixes[i], path)))
            return WRITABLE_BY_TOOL;
    return WRITABLE_NOT;
}

/* ---- the places that the environment names ---- */

void writable_add(const char *prefix, const char *suffix) {
    char path[PATH_MAX];
    if (!writable_resolve(prefix, true, path)) return;
    const size_t size = strlen(path) + strlen(suffix) + 1;
    prefixes = (char **)shortage_realloc((void *)prefixes, (prefix_count + 1) * sizeof *prefixes,
                                         "confine the node");
    prefixes[prefix_count] = shortage_realloc(NULL, size, "confine the node");
    snprintf(prefixes[prefix_count++], size, "%s%s", path, suffix);
}

static const char *variable(const char *name) {
    const char *value = getenv(name);
    return value != NULL ? value : "";
}

/* `stops` are the characters that end the path within the text. */
static void add_part(const char *text, const char *stops, const char *suffix) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%.*s", (int)strcspn(text, stops), text);
    if (path[0] != 0) writable_add(path, suffix);
}

static void add_named_places(void) {
    static const char *const sanitizers[] = {"ASAN_OPTIONS", "UBSAN_OPTIONS", "LSAN_OPTIONS"};
    static const char log_option[] = "log_path=";
    add_part(variable("PYTHONPYCACHEPREFIX"), "", "/");
    add_part(variable("GCOV_PREFIX"), "", "/");
    add_part(variable("COVERAGE_FILE"), "", "");
    add_part(variable("LLVM_PROFILE_FILE"), "", "");
    for (size_t i = 0; i < sizeof sanitizers / sizeof sanitizers[0]; i++) {
        const char *log = strstr(variable(sanitizers[i]), log_option);
        if (log != NULL) add_part(log + strlen(log_option), ":, ", ".");
    }
    /* sdk/java/threads/java.sh builds its runtime there. */
    const bool has_cache = variable("XDG_CACHE_HOME")[0] != 0;
    char cache[PATH_MAX];
    snprintf(cache, sizeof cache, "%s%s/raftsim/java-threads",
             variable(has_cache ? "XDG_CACHE_HOME" : "HOME"), has_cache ? "" : "/.cache");
    writable_add(cache, "/");
}

/* ---- the temporary directory ---- */

/* If it cannot be created, then neither could a runtime create its own files. */
void writable_begin(void) {
    char name[PATH_MAX];
    add_named_places();
    snprintf(name, sizeof name, "%s/raftsim-XXXXXX",
             variable("TMPDIR")[0] != 0 ? variable("TMPDIR") : "/tmp");
    if (mkdtemp(name) == NULL || realpath(name, temporary) == NULL) return;
    temporary_creator = getpid();
    setenv("TMPDIR", temporary, true);
}

const char *writable_temporary(void) { return temporary; }

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status, (void)type, (void)place;
    remove(path);
    return 0;
}

void writable_remove_temporary(void) {
    enum { DESCRIPTORS_MAX = 8 };
    if (temporary_creator != getpid()) return;
    temporary_creator = 0;
    nftw(temporary, remove_entry, DESCRIPTORS_MAX, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}
