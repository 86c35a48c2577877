/* project_note.c - recognizes a project by the file that holds its sample Raft. */
#include "project_note.h"

#include <sys/stat.h>

#include "output.h"
#include "path.h"

static const struct project {
    const char *source, *node;
} projects[] = {
    {"node.c", "./libnode.so"},  {"node.cpp", "./libnode.so"},
    {"node.go", "./libnode.so"}, {"src/lib.rs", "target/debug/libnode.so"},
    {"node.py", "./node.py"},    {"node.sh", "./node.sh"},
};

static bool is_outdated(const char *node, const struct project *p, const struct stat *source) {
    struct stat given, built;
    if (stat(node, &given) != 0 || stat(p->node, &built) != 0) return false;
    bool is_same = given.st_dev == built.st_dev && given.st_ino == built.st_ino;
    if (built.st_mtim.tv_sec != source->st_mtim.tv_sec)
        return is_same && built.st_mtim.tv_sec < source->st_mtim.tv_sec;
    return is_same && built.st_mtim.tv_nsec < source->st_mtim.tv_nsec;
}

void project_note_print(const char *node) {
    struct stat source;
    if (!path_is_directory("scenarios")) return;
    for (const struct project *p = projects; p < projects + sizeof projects / sizeof *p; p++) {
        if (stat(p->source, &source) != 0) continue;
        if (node == NULL)
            output_remark("note: this tests the built-in Raft; for yours, add --node %s", p->node);
        else if (is_outdated(node, p, &source))
            output_remark("note: %s is older than %s; build it again", p->node, p->source);
        return;
    }
}
