/* loaded_files.c - /proc/self/maps --> the new mappings --> files in memory --> mremap(). */
#include "loaded_files.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/common/shortage.h"

static const char loading_purpose[] = "copy the library into memory";

/* ---- mappings ---- */

char *loaded_files_list(void) {
    char *text = nullptr;
    FILE *maps = fopen("/proc/self/maps", "re");
    if (maps == nullptr) return nullptr;
    const bool is_read = getdelim(&text, &(size_t){0}, 0, maps) > 0;
    fclose(maps);
    if (!is_read) shortage_exit(loading_purpose);
    return text;
}

/* AddressSanitizer would reject memcpy() and write(), because the range has the red zones of the library's variables.
 * Unlike mmap(), mremap() tells a profiler nothing, so `perf record` still finds the names in the original file. */
static void replace(void *start, size_t size, int access) {
    const int file = memfd_create("library", MFD_CLOEXEC);
    if (file < 0 || ftruncate(file, (off_t)size) != 0) shortage_exit(loading_purpose);
    /* A short write leaves out only the pages beyond the end of the original. */
    syscall(SYS_write, file, start, size);
    void *copy = mmap(nullptr, size, access, MAP_PRIVATE, file, 0);
    close(file);
    if (copy == MAP_FAILED ||
        mremap(copy, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, start) != start)
        shortage_exit(loading_purpose);
}

static bool can_change(const char *path) {
    static const char *const fixed[] = {"/memfd:", "/usr/lib/", "/usr/lib64/", "/lib/", "/lib64/"};
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++)
        if (strncmp(path, fixed[i], strlen(fixed[i])) == 0) return false;
    return true;
}

/* A line is "START-END rwxp OFFSET DEVICE INODE PATH". */
void loaded_files_detach(char *earlier, bool has_threads) {
    char *now = earlier != nullptr ? loaded_files_list() : nullptr, *rest = now;
    for (char *line; (line = strsep(&rest, "\n")) != nullptr;) {
        const char *path = strchr(line, '/');
        if (path == nullptr || !can_change(path) || strstr(earlier, line) != nullptr) continue;
        const uintptr_t start = strtoumax(line, &line, 16), end = strtoumax(line + 1, &line, 16);
        const char *mode = line + 1;
        if (mode[0] != 'r' || mode[3] != 'p' || (mode[1] == 'w' && has_threads)) continue;
        /* NOLINTNEXTLINE(performance-no-int-to-ptr): Linux gives the address as text. */
        replace((void *)start, end - start,
                PROT_READ | (mode[1] == 'w' ? PROT_WRITE : 0) | (mode[2] == 'x' ? PROT_EXEC : 0));
    }
    free(now);
    free(earlier);
}

/* ---- whole files ---- */

int loaded_files_copy(const char *path) {
    int from = open(path, O_RDONLY | O_CLOEXEC), to = memfd_create("library", MFD_CLOEXEC);
    ssize_t size = 1;
    while (from >= 0 && to >= 0 && size > 0) size = sendfile(to, from, nullptr, 1 << 30);
    if (from >= 0) close(from);
    if (from >= 0 && to >= 0 && size == 0) return to;
    if (to >= 0) close(to);
    return -1;
}

static struct kept_file {
    struct kept_file *next;
    struct stat original;
    int descriptor;
    char copy[48], path[];
} *kept_files;

void loaded_files_keep(const char *path) {
    const size_t size = strlen(path) + 1;
    struct kept_file *k = shortage_realloc(nullptr, sizeof *k + size, loading_purpose);
    *k = (struct kept_file){.next = kept_files, .descriptor = loaded_files_copy(path)};
    if (k->descriptor < 0) shortage_exit(loading_purpose);
    stat(path, &k->original);
    memcpy(k->path, path, size);
    kept_files = k;
}

static bool has_changed(const struct kept_file *k) {
    struct stat now;
    return stat(k->path, &now) != 0 || now.st_ino != k->original.st_ino ||
           memcmp(&now.st_ctim, &k->original.st_ctim, sizeof now.st_ctim) != 0;
}

/* The original is preferred, because separate debug information lies beside it. */
const char *loaded_files_path(const char *path) {
    struct kept_file *k = kept_files;
    while (k != nullptr && strcmp(k->path, path) != 0) k = k->next;
    if (k == nullptr || !has_changed(k)) return path;
    snprintf(k->copy, sizeof k->copy, "/proc/%ld/fd/%d", (long)getpid(), k->descriptor);
    return k->copy;
}
