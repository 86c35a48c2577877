/* project_note.c - recognizes a project by the file that holds its sample Raft. */
#include "project_note.h"

#include <ftw.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/path.h"
#include "base/os/terminal/output.h"
#include "base/os/warning.h"

static const struct project {
    const char *source, *node;
    const char *built; /* The output of the build; nullptr: the node itself. */
} projects[] = {
    {"node.c", "./libnode.so", nullptr},  {"node.cpp", "./libnode.so", nullptr},
    {"node.go", "./libnode.so", nullptr}, {"src/lib.rs", "target/debug/libnode.so", nullptr},
    {"node.py", "./node.py", nullptr},    {"src/main/java", "./node.sh", "target/classes"},
    {"node.sh", "./node.sh", nullptr},    {"sample.server", "sample.server", nullptr},
};

static bool is_before(struct timespec a, struct timespec b) {
    return a.tv_sec != b.tv_sec ? a.tv_sec < b.tv_sec : a.tv_nsec < b.tv_nsec;
}

static struct timespec newest; /* The function of nftw() has no context. */

static int note_java_file(const char *path, const struct stat *status, int type, struct FTW *at) {
    (void)type, (void)at;
    const bool is_code = path_has_suffix(path, ".java") || path_has_suffix(path, ".class");
    if (is_code && is_before(newest, status->st_mtim)) newest = status->st_mtim;
    return 0;
}

/* For a directory, this is the time of the newest Java source or class below it. It is 0 without one. */
static struct timespec time_of(const char *path) {
    constexpr int DESCRIPTORS_MAX = 8;
    struct stat status;
    newest = (struct timespec){0};
    if (path_is_directory(path)) nftw(path, note_java_file, DESCRIPTORS_MAX, 0);
    else if (stat(path, &status) == 0) newest = status.st_mtim;
    return newest;
}

static bool is_outdated(const char *node, const struct project *p, const char *built) {
    if (!path_is_same(node, p->node)) return false;
    const struct timespec build_time = time_of(built);
    return build_time.tv_sec != 0 && is_before(build_time, time_of(p->source));
}

static const struct project *find_project(void) {
    if (!path_is_directory("scenarios")) return nullptr;
    for (const struct project *p = projects; p < projects + sizeof projects / sizeof *p; p++)
        if (access(p->source, F_OK) == 0 && (p->built == nullptr || access(p->node, F_OK) == 0))
            return p;
    return nullptr;
}

void project_note_print(const char *node) {
    const struct project *p = find_project();
    if (p == nullptr) return;
    const char *built = p->built != nullptr ? p->built : p->node;
    if (node == nullptr)
        warning_print("options", "this tests the built-in Raft; for yours, add --node %s", p->node);
    else if (is_outdated(node, p, built))
        output_remark("note: %s is older than %s; build it again", built, p->source);
}

void project_note_print_bundled(void) {
    const struct project *p = find_project();
    if (p == nullptr) return;
    warning_print("options",
                  "this tests the built-in Raft with the bundled scenarios; for yours, "
                  "add: scenarios --node %s",
                  p->node);
}
