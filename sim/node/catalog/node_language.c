/* node_language.c - looks for the marks of a compiler in a binary, or for an interpreter in a script. */
#include "node_language.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/path.h"
#include "node_name.h"

/* The first match counts: Go and Rust link code from a C compiler, and may link C++. */
static const struct {
    bool is_of_script;
    const char *text;
    enum node_language language;
} marks[] = {
    {true, "python", LANGUAGE_PYTHON},
    {true, "java ", LANGUAGE_JAVA},
    {true, "java.sh", LANGUAGE_JAVA},
    {false, " Go buildinf:", LANGUAGE_GO},
    {false, "/rustc/", LANGUAGE_RUST},
    {false, "rustc version", LANGUAGE_RUST},
    {false, "RUST_BACKTRACE", LANGUAGE_RUST},
    {false, "libstdc++.so", LANGUAGE_CPP},
    {false, "libc++.so", LANGUAGE_CPP},
    {false, "__gxx_personality", LANGUAGE_CPP},
    {false, "GCC: (", LANGUAGE_C},
    {false, "clang version", LANGUAGE_C},
};

static enum node_language language_of_bytes(const char *bytes, size_t size) {
    bool is_script = size >= 2 && memcmp(bytes, "#!", 2) == 0;
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (marks[i].is_of_script == is_script &&
            memmem(bytes, size, marks[i].text, strlen(marks[i].text)) != nullptr)
            return marks[i].language;
    return LANGUAGE_UNKNOWN;
}

/* Returns nullptr unless the file can be read and is not empty. The caller unmaps it. */
static void *map_file(const char *path, size_t *size) {
    struct stat status;
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) return nullptr;
    *size = fstat(file, &status) == 0 ? (size_t)status.st_size : 0;
    void *bytes = *size > 0 ? mmap(nullptr, *size, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
    close(file);
    return bytes != MAP_FAILED ? bytes : nullptr;
}

enum node_language node_language_of_file(const char *path) {
    if (path_has_suffix(path, SERVER_SUFFIX)) return LANGUAGE_EXECUTABLE;
    size_t size;
    void *bytes = map_file(path, &size);
    if (bytes == nullptr) return LANGUAGE_UNKNOWN;
    enum node_language language = language_of_bytes(bytes, size);
    munmap(bytes, size);
    return language;
}

/* Go keeps the names of all functions for its backtraces, even in a stripped library. */
bool node_file_is_lab(const char *path) {
    static const char mark[] = "raftsimlab/driver.";
    size_t size;
    void *bytes = map_file(path, &size);
    if (bytes == nullptr) return false;
    bool is_lab = memmem(bytes, size, mark, strlen(mark)) != nullptr;
    munmap(bytes, size);
    return is_lab;
}

enum node_language node_language_of(const struct node_impl *impl) {
    struct node_name name;
    if (!node_name_parse(impl->name, &name)) return LANGUAGE_UNKNOWN;
    const char *const paths[] = {name.node, name.upgrade, name.machine, name.model};
    enum node_language common = LANGUAGE_UNKNOWN;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (!shared_is_meant(paths[i])) continue; /* The part is absent or built in. */
        enum node_language language = node_language_of_file(paths[i]);
        if (language == LANGUAGE_UNKNOWN || (common != LANGUAGE_UNKNOWN && language != common))
            return LANGUAGE_UNKNOWN;
        common = language;
    }
    return common;
}

const char *node_language_name(enum node_language language) {
    static const char *const names[LANGUAGE_COUNT] = {[LANGUAGE_C] = "C",
                                                      [LANGUAGE_CPP] = "C++",
                                                      [LANGUAGE_RUST] = "Rust",
                                                      [LANGUAGE_GO] = "Go",
                                                      [LANGUAGE_PYTHON] = "Python",
                                                      [LANGUAGE_JAVA] = "Java",
                                                      [LANGUAGE_EXECUTABLE] = "an executable"};
    return names[language];
}
