/* shared_object.c - path --> hash of the bytes --> dlopen --> the exported symbol. */
#include "shared_object.h"

#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/common/shortage.h"
#include "base/os/address_space.h"
#include "base/os/confinement/confine.h"
#include "base/os/elf_symbol.h"
#include "base/os/gcov.h"
#include "base/os/loaded_files.h"
#include "base/os/path.h"
#include "base/os/threaded_library.h"

bool shared_fail(struct shared_error *error, const char *format, ...) {
    va_list args;
    va_start(args, format);
    vsnprintf(error->text, sizeof error->text, format, args);
    va_end(args);
    return false;
}

bool shared_is_meant(const char *name) {
    static const char end[] = ".so";
    size_t length = strlen(name);
    return strchr(name, '/') != nullptr || path_has_suffix(name, SERVER_SUFFIX) ||
           (length >= strlen(end) && strcmp(name + length - strlen(end), end) == 0);
}

bool shared_exists(const char *name) { return shared_is_meant(name) && access(name, F_OK) == 0; }

const char *shared_name_advice(const char *name) {
    bool is_file = !shared_is_meant(name) && access(name, F_OK) == 0 && !path_is_directory(name);
    return is_file ? "; to use the file of that name, put ./ before it" : "";
}

static bool hash_file(const char *path, uint64_t *out, struct shared_error *error) {
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat status;
    if (fd < 0) return shared_fail(error, "%s", strerror(errno));
    bool is_file = fstat(fd, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0;
    void *bytes =
        is_file ? mmap(nullptr, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, fd, 0) : nullptr;
    if (!is_file) shared_fail(error, "it is not a shared library");
    else if (bytes == MAP_FAILED && errno == ENOMEM) shortage_exit("read the library");
    else if (bytes == MAP_FAILED) shared_fail(error, "%s", strerror(errno));
    close(fd);
    if (!is_file || bytes == MAP_FAILED) return false;
    *out = XXH3_64bits(bytes, (size_t)status.st_size);
    munmap(bytes, (size_t)status.st_size);
    return true;
}

/* A confined child tries the load first, and cannot open its parent's descriptors, so `tried` may be another copy. */
static void *load_object(const char *path, const char *tried) {
    if (!address_space_fits(tried)) shortage_exit("load the library within the limit of ulimit -v");
    return dlopen(path, RTLD_NOW | RTLD_LOCAL);
}

/* Without a '/', dlopen() would look in the folders of the system. */
static void path_for_loader(const char *path, char *full, size_t size) {
    snprintf(full, size, "%s%s", strchr(path, '/') != nullptr ? "" : "./", path);
    /* dlopen() would expand these names. The descriptor stays open because its number identifies
     * the library for later calls. */
    static const char *const tokens[] = {"$ORIGIN", "$LIB", "$PLATFORM", "${"};
    for (size_t i = 0; i < sizeof tokens / sizeof tokens[0]; i++) {
        if (strstr(full, tokens[i]) == nullptr) continue;
        snprintf(full, size, "/proc/self/fd/%d", open(path, O_RDONLY | O_CLOEXEC));
    }
}

/* ---- libraries with a runtime ---- */

static bool runtime_handles_faults;

bool shared_runtime_handles_faults(void) { return runtime_handles_faults; }

static uintptr_t fault_handler(void) {
    struct sigaction action = {0};
    sigaction(SIGSEGV, nullptr, &action);
    return (uintptr_t)action.sa_handler;
}

static uint32_t count_threads(void) {
    uint32_t count = 0;
    DIR *threads = opendir("/proc/self/task");
    while (threads != nullptr && readdir(threads) != nullptr) count++;
    if (threads != nullptr) closedir(threads);
    return count;
}

static bool make_copies(struct shared_object *object, const char *path) {
    while (object->copy_count < SHARED_COPIES) {
        int copy = loaded_files_copy(path);
        if (copy < 0) return false;
        object->copies[object->copy_count++] = copy;
    }
    return true;
}

/* The files that the libraries with a runtime were copied from. */
static struct original {
    const struct original *next;
    uint64_t hash;
    char path[SHARED_PATH_SIZE];
} const *originals;

static void note_original(const char *path, uint64_t hash) {
    struct original *original = shortage_realloc(nullptr, sizeof *original, "load the library");
    *original = (struct original){.next = originals, .hash = hash};
    snprintf(original->path, sizeof original->path, "%s", path);
    originals = original;
}

/* Returns -1 if the file has gone. Opening a FIFO that has replaced it must not block. */
static int open_original(uint64_t hash) {
    const struct original *original = originals;
    while (original->hash != hash) original = original->next;
    return open(original->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
}

struct renewal {
    const char *name; /* That of the copy, for the loader. */
    int original, copy;
};

/* Reading a mapping of the file would crash if the file is truncated meanwhile. */
static bool file_has_bytes(int file, off_t offset, const char *bytes, size_t size) {
    char block[1 << 15];
    for (size_t done = 0, count; done < size; done += count) {
        count = size - done < sizeof block ? size - done : sizeof block;
        if (pread(file, block, count, offset + (off_t)done) != (ssize_t)count ||
            memcmp(block, bytes + done, count) != 0)
            return false;
    }
    return true;
}

/* A profiler finds the names of functions in the file that their code is mapped from, and a copy in
 * memory has no such file. So the code is mapped from the original for a moment, if that still equals it.
 * The next call moves the copy back, which a profiler does not notice. */
static int map_original_code(struct dl_phdr_info *library, size_t info_size, void *context) {
    const struct renewal *renewal = context;
    (void)info_size;
    if (strcmp(library->dlpi_name, renewal->name) != 0) return 0;
    for (int i = 0; i < library->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &library->dlpi_phdr[i];
        if (segment->p_type != PT_LOAD || segment->p_flags != (PF_R | PF_X)) continue;
        size_t padding = segment->p_offset % (size_t)getpagesize();
        size_t size = padding + segment->p_memsz;
        off_t offset = (off_t)(segment->p_offset - padding);
        /* NOLINTNEXTLINE(performance-no-int-to-ptr): The loader gives addresses as integers. */
        void *code = (void *)(library->dlpi_addr + segment->p_vaddr - padding);
        int access = PROT_READ | PROT_EXEC;
        if (!file_has_bytes(renewal->original, offset, code, size)) continue;
        void *copy = mmap(nullptr, size, access, MAP_PRIVATE, renewal->copy, offset);
        if (copy == MAP_FAILED) continue;
        (void)!mmap(code, size, access, MAP_PRIVATE | MAP_FIXED, renewal->original, offset);
        if (mremap(copy, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, code) != code)
            shortage_exit("reload the library");
    }
    return 1;
}

static void show_to_profiler(const char *copy, uint64_t hash) {
    struct renewal renewal = {copy, open_original(hash), -1};
    if (renewal.original < 0) return;
    renewal.copy = open(copy, O_RDONLY | O_CLOEXEC);
    dl_iterate_phdr(map_original_code, &renewal);
    close(renewal.copy);
    close(renewal.original);
}

bool shared_renew(struct shared_object *object) {
    char path[32];
    if (object->copy_count == 0) return false;
    int copy = object->copies[--object->copy_count];
    snprintf(path, sizeof path, "/proc/self/fd/%d", copy);
    void *handle = load_object(path, path);
    object->symbol = handle == nullptr ? nullptr : dlsym(handle, object->name);
    if (object->symbol == nullptr) {
        fprintf(stderr, "raftsim: cannot reload the library: %s\n", dlerror());
        abort();
    }
    show_to_profiler(path, object->hash);
    gcov_register(handle, true);
    return true;
}

/* True if the library names directories in which the loader looks for its dependencies. */
static bool has_search_path(const char *path) {
    struct elf_image image;
    if (!elf_map(path, &image)) return false;
    const ElfW(Shdr) *section = elf_section_named(&image, ".dynamic");
    bool has_one = false;
    for (size_t at = 0; section != nullptr && at + sizeof(ElfW(Dyn)) <= section->sh_size;
         at += sizeof(ElfW(Dyn))) {
        ElfW(Dyn) entry;
        memcpy(&entry, image.bytes + section->sh_offset + at, sizeof entry);
        has_one |= entry.d_tag == DT_RPATH || entry.d_tag == DT_RUNPATH;
    }
    munmap(image.bytes, image.size);
    return has_one;
}

/* Go's threads may write its variables at any time, so loaded_files_detach() cannot copy these. Such a library is loaded
 * from a copy, unless it needs its place. A debugger opens the path, too, so it has no "self". */
static bool make_copy_of_go(const char *path, char *name, size_t size) {
    if (!elf_symbol_is_exported(path, "crosscall2") || has_search_path(path)) return false;
    const int copy = loaded_files_copy(path);
    if (copy >= 0) snprintf(name, size, "/proc/%ld/fd/%d", (long)getpid(), copy);
    return copy >= 0;
}

/* ---- all of them ---- */

struct loading {
    const char *path, *original;
    void *handle;
    bool has_runtime;
    struct shared_error *error;
};

static void load_confined(void *context) {
    struct loading *l = context;
    const uint32_t threads = count_threads();
    l->handle = load_object(l->path, l->original);
    if (l->handle == nullptr) shared_fail(l->error, "%s", dlerror());
    l->has_runtime = count_threads() != threads;
}

static bool open_threaded(const char *full, struct shared_object *out, struct shared_error *error) {
    char *earlier = loaded_files_list();
    loaded_files_keep(full);
    out->symbol = threaded_library_open(full, out->name, error->text, sizeof error->text);
    out->measure = threaded_library_measure;
    loaded_files_detach(earlier, false);
    confine_prepare();
    confine_children();
    return out->symbol != nullptr;
}

bool shared_open(const char *path, const char *symbol, const char *alternative,
                 struct shared_object *out, struct shared_error *error) {
    *out = (struct shared_object){0};
    if (strlen(path) >= SHARED_PATH_SIZE)
        return shared_fail(error, "the path has more than %d bytes", SHARED_PATH_SIZE - 1);
    if (!hash_file(path, &out->hash, error)) return false;
    if (elf_is_truncated(path))
        return shared_fail(error, "the file is truncated; build or copy it again");
    char full[SHARED_PATH_SIZE + 2];
    path_for_loader(path, full, sizeof full);
    out->is_threaded = threaded_library_is(path);
    out->name = alternative != nullptr ? alternative : symbol;
    if (out->is_threaded) return open_threaded(full, out, error);
    char copy[48];
    confine_prepare();
    const bool is_copy = make_copy_of_go(path, copy, sizeof copy);
    if (!is_copy) loaded_files_keep(full);
    uintptr_t handler = fault_handler();
    struct loading l = {.path = is_copy ? copy : full, .original = full, .error = error};
    char *earlier = loaded_files_list();
    confine_load(load_confined, &l);
    loaded_files_detach(earlier, l.has_runtime);
    if (l.handle == nullptr) return false;
    if (dlsym(l.handle, symbol) != nullptr) out->name = symbol;
    out->symbol = dlsym(l.handle, out->name);
    if (out->symbol == nullptr && alternative != nullptr)
        return shared_fail(error, "it exports no symbol '%s' or '%s'", symbol, alternative);
    if (out->symbol == nullptr) return shared_fail(error, "it exports no symbol '%s'", symbol);
    ElfW(Sym) *entry = nullptr;
    dladdr1(out->symbol, &(Dl_info){0}, (void **)&entry, RTLD_DL_SYMENT);
    if (entry != nullptr) out->symbol_size = entry->st_size;
    gcov_register(l.handle, l.has_runtime);
    if (!l.has_runtime) return true;
    out->is_go = fault_handler() != handler;
    runtime_handles_faults |= out->is_go;
    note_original(path, out->hash);
    if (is_copy) show_to_profiler(copy, out->hash);
    return make_copies(out, path) ||
           shared_fail(error, "cannot copy it into memory: %s", strerror(errno));
}
