/* tool_files.c - knows where each tool writes. */
#include "tool_files.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/os/crash.h"
#include "base/os/elf_symbol.h"
#include "base/os/exit_code.h"
#include "restriction.h"
#include "temporary.h"

extern const unsigned char preload_library[];
extern const size_t preload_library_size;

static const char *variable(const char *name, const char *fallback) {
    const char *value = getenv(name);
    return value != nullptr && value[0] != 0 ? value : fallback;
}

/* The result is valid until the next call. */
__attribute__((format(printf, 1, 2))) static char *format(const char *pattern, ...) {
    static char *result;
    char *fresh;
    va_list arguments;
    va_start(arguments, pattern);
    if (vasprintf(&fresh, pattern, arguments) < 0) exit_if_null(nullptr);
    va_end(arguments);
    free(result);
    return result = fresh;
}

/* ---- files whose names are known ---- */

static void remove_if_left_empty(const char *path) {
    char mark[PATH_MAX];
    if (temporary_outbox_path(path, mark)) close(creat(mark, 0600));
}

static void allow_file(const char *path) {
    struct stat status;
    if (mknod(path, S_IFREG | 0666, 0) == 0) remove_if_left_empty(path);
    if (stat(path, &status) == 0 && S_ISREG(status.st_mode)) restriction_allow(path);
}

/* gcov drops some leading directories of the name that was compiled in, and puts a prefix in their place. */
static void allow_counters(const char *name) {
    const long stripped = strtol(variable("GCOV_PREFIX_STRIP", "0"), nullptr, 10);
    for (long i = 0; i < stripped && strchr(name + 1, '/') != nullptr; i++)
        name = strchr(name + 1, '/');
    char *path = format("%s%s", variable("GCOV_PREFIX", stripped > 0 ? "." : ""), name);
    if (store_make_directories(path)) allow_file(path);
}

/* Calls the function for each word with this suffix. A word ends at a delimiter, or at a byte that no text has. */
static void find_words(const char *text, size_t size, const char *suffix, const char *delimiters,
                       void (*found)(const char *word)) {
    const char *const end = text + size;
    for (const char *at = text;
         (at = memmem(at, (size_t)(end - at), suffix, strlen(suffix))) != nullptr;) {
        const char *begin = at;
        char word[PATH_MAX];
        at += strlen(suffix);
        while (begin > text && (uint8_t)(begin[-1] + 1) > ' ' &&
               strchr(delimiters, begin[-1]) == nullptr)
            begin--;
        snprintf(word, sizeof word, "%.*s", (int)(at - begin), begin);
        if (strlen(word) > strlen(suffix) && (at == end || strchr(delimiters, *at) != nullptr))
            found(word);
    }
}

static void allow_absolute_counters(const char *word) {
    if (word[0] == '/') allow_counters(word);
}

static bool has_java_file; /* Of the program that is being added. */

static void allow_java_file(const char *path) {
    has_java_file = true;
    allow_file(path);
}

/* These are the recordings of Flight Recorder and the counters of JaCoCo. */
static void allow_java_files(const char *options, size_t size) {
    find_words(options, size, ".jfr", "=, \t\n\"'", allow_java_file);
    find_words(options, size, ".exec", "=, \t\n\"'", allow_java_file);
}

static void allow_named_files(const char *path) {
    struct elf_image file;
    if (!elf_map(path, &file)) return;
    const ElfW(Shdr) *strings = elf_section_named(&file, ".rodata");
    if (strings != nullptr)
        find_words(file.bytes + strings->sh_offset, strings->sh_size, ".gcda", "",
                   allow_absolute_counters);
    else if (memmem(file.bytes, file.size, "java", strlen("java")) != nullptr)
        allow_java_files(file.bytes, file.size);
    munmap(file.bytes, file.size);
}

static int allow_files_of(struct dl_phdr_info *library, size_t size, void *unused) {
    (void)size, (void)unused;
    allow_named_files(library->dlpi_name[0] != 0 ? library->dlpi_name : "/proc/self/exe");
    return 0;
}

void tool_files_add_libraries(void) { dl_iterate_phdr(allow_files_of, nullptr); }

/* ---- tools that take their place from a variable ---- */

static void redirect(const char *name, const char *path) {
    char place[PATH_MAX];
    if (temporary_outbox_path(path, place)) temporary_set_variable(name, place);
}

/* A sanitizer in this process has read its options already, or will read the bytes with which the process began. So
 * the option is blanked there, and replaced by a default. */
static void redirect_log(const char *name) {
    static const char option[] = "log_path=";
    char *at = getenv(name) != nullptr ? strstr(getenv(name), option) : nullptr, path[PATH_MAX],
         place[PATH_MAX];
    int length = 0;
    if (at == nullptr || (sscanf(at, "log_path=%*[\"']%4095[^\"']%*c%n", path, &length) != 1 &&
                          sscanf(at, "log_path=%4095[^:, ]%n", path, &length) != 1))
        return;
    if (strcmp(path, "stderr") == 0 || strcmp(path, "stdout") == 0 ||
        !temporary_outbox_path(path, place))
        return;
    memset(at, ':', (size_t)length);
    crash_add_ubsan_option(format("%s'%s'", option, place));
    setenv(name, format("%s:%s'%s'", getenv(name), option, place), true);
    const union {
        void *symbol;
        void (*call)(const char *path);
    } set_path = {dlsym(RTLD_DEFAULT, "__sanitizer_set_report_path")};
    if (set_path.symbol != nullptr) set_path.call(place);
}

void tool_files_begin(void) {
    static const char *const devices[] = {"/dev/null",   "/dev/zero",   "/dev/full",
                                          "/dev/tty",    "/dev/random", "/dev/urandom",
                                          "/dev/stdout", "/dev/stderr", "/proc/self"};
    for (size_t i = 0; i < sizeof devices / sizeof devices[0]; i++) restriction_allow(devices[i]);
    /* Semaphores and shared memory are files there, but so may be the user's project. */
    char here[PATH_MAX];
    if (getcwd(here, sizeof here) == nullptr || strncmp(here, "/dev/shm", strlen("/dev/shm")) != 0)
        restriction_allow("/dev/shm");
    /* With %m, LLVM would add to the counts of an earlier command, which the outbox lacks and must not replace. */
    const char *profile = variable("LLVM_PROFILE_FILE", "default.profraw"),
               *base = basename(profile);
    if (strstr(base, "%m") != nullptr)
        profile = format("%.*s%ld-%s", (int)(base - profile), profile, (long)getpid(), base);
    redirect("LLVM_PROFILE_FILE", profile);
    redirect("COVERAGE_FILE", variable("COVERAGE_FILE", ".coverage"));
    if (variable("GOCOVERDIR", nullptr) != nullptr)
        redirect("GOCOVERDIR", format("%s/", getenv("GOCOVERDIR")));
    redirect_log("ASAN_OPTIONS");
    redirect_log("LSAN_OPTIONS");
    redirect_log("UBSAN_OPTIONS");
}

/* ---- programs ---- */

/* Returns the path of a directory that only nodes use, or nullptr if it is not writable. */
static const char *allow_cache(const char *parent, const char *name) {
    const char *home = variable("HOME", "/nonexistent");
    char *path = parent != nullptr ? format("%s/raftsim/%s/", parent, name)
                                   : format("%s/.cache/raftsim/%s/", home, name);
    if ((parent == nullptr && access(home, F_OK) != 0) || !store_make_directories(path) ||
        access(path, W_OK) != 0)
        return nullptr;
    restriction_allow(path);
    return path;
}

static char bytecode[PATH_MAX];

void tool_files_add_program(const char *path, struct confined_program *program) {
    static const char *const java_variables[] = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS",
                                                 "_JAVA_OPTIONS"};
    const char *caches = variable("XDG_CACHE_HOME", nullptr);
    has_java_file = false;
    allow_named_files(path);
    for (size_t i = 0; i < sizeof java_variables / sizeof java_variables[0]; i++)
        allow_java_files(variable(java_variables[i], ""), strlen(variable(java_variables[i], "")));
    program->writes_at_exit = program->is_jvm && has_java_file;
    const struct passwd *user = program->is_jvm ? getpwuid(geteuid()) : nullptr;
    if (user != nullptr)
        restriction_allow(format("/tmp/hsperfdata_%s", user->pw_name)); /* The counters for jps. */
    allow_cache(caches, "java-threads"); /* sdk/java/threads/java.sh builds its runtime there. */
    /* With a prefix, Python ignores the bytecode beside the sources, so it must be able to write its own. */
    if (variable("PYTHONDONTWRITEBYTECODE", nullptr) != nullptr) return;
    const char *cache = allow_cache(variable("PYTHONPYCACHEPREFIX", caches), "python");
    if (cache != nullptr) snprintf(bytecode, sizeof bytecode, "%s", cache);
}

/* The descriptor stays open, and the program's own children find the library through it too. */
static void preload(void) {
    constexpr int DESCRIPTOR_MIN = 100; /* A script may use the low ones. */
    const int memory = memfd_create("raftsim-preload", MFD_CLOEXEC);
    if (preload_library_size == 0 || write(memory, preload_library, preload_library_size) < 0)
        return;
    const int file = fcntl(memory, F_DUPFD, DESCRIPTOR_MIN);
    if (file < 0) return;
    setenv("LD_PRELOAD",
           format("%s /proc/%ld/fd/%d", variable("LD_PRELOAD", ""), (long)getpid(), file), true);
    setenv("ASAN_OPTIONS", format("verify_asan_link_order=0:%s", variable("ASAN_OPTIONS", "")),
           true);
}

/* The JVM ignores TMPDIR. The user's options follow, and so take precedence. */
static void add_java_option(const char *option, const char *path) {
    if (path != nullptr && strchr(path, '"') == nullptr)
        setenv("JDK_JAVA_OPTIONS",
               format("%s=\"%s\" %s", option, path, variable("JDK_JAVA_OPTIONS", "")), true);
}

void tool_files_enter_program(struct confined_program program) {
    char report[PATH_MAX];
    preload();
    if (bytecode[0] != 0) setenv("PYTHONPYCACHEPREFIX", bytecode, true);
    if (!program.has_simulated_disk) add_java_option("-Djava.io.tmpdir", getenv("TMPDIR"));
    if (temporary_outbox_path("hs_err_pid%p.log", report)) add_java_option("-XX:ErrorFile", report);
    if (program.is_jvm || getenv("PYTHONPERFSUPPORT") != nullptr)
        allow_file(format("/tmp/perf-%ld.map", (long)getpid()));
    if (!program.is_jvm) return;
    umask(S_IRWXG | S_IRWXO); /* jstack refuses a socket that others may use. */
    remove_if_left_empty(format("/tmp/.java_pid%ld", (long)getpid()));
    remove_if_left_empty(format("/tmp/.java_pid%ld.tmp", (long)getpid()));
}
