/* programs.c - path --> hello (pipe.h) --> struct host_impl --> a node_impl, named after the path */
#include "programs.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "build_id.h"
#include "node_hosted.h"
#include "pipe.h"
#include "process_group.h"

enum { PROGRAMS_MAX = 8 }; /* --node and --upgrade name two, unless they are repeated. */

static struct program {
    char name[NODE_NAME_SIZE], build[64];
    struct stat file;
    const struct host_impl *host; /* It stays allocated even if it is refused. */
    struct node_impl impl;
} programs[PROGRAMS_MAX];
static size_t program_count;

bool program_is_meant(const char *path) { return process_group_can_run(path); }

static const struct node_impl *fail(struct node_problem *problem, const char *reason) {
    struct text t = text_begin(problem->text, sizeof problem->text);
    text_add_printable(&t, reason);
    return NULL;
}

/* The lines after the first are the program's output, which usually explains a failed start. */
static const struct node_impl *fail_with_output(struct node_problem *problem, char *reason) {
    const char *first = strsep(&reason, "\n");
    for (const char *line; (line = strsep(&reason, "\n")) != NULL;) {
        char printable[4 * PIPE_PROBLEM_SIZE];
        struct text t = text_begin(printable, sizeof printable);
        text_add_printable(&t, line);
        fprintf(stderr, "| %s\n", printable);
    }
    return fail(problem, first);
}

static const struct node_impl *load(struct program *p, const char *path,
                                    struct node_problem *problem) {
    char reason[PIPE_PROBLEM_SIZE];
    uint64_t hash;
    struct node_name parts = {0};
    snprintf(parts.node, sizeof parts.node, "%s", path);
    if (strlen(path) >= sizeof parts.node || !node_name_format(&parts, p->name))
        return fail(problem, "the path is too long");
    p->host = pipe_open(path, &hash, reason);
    if (p->host == NULL) return fail_with_output(problem, reason);
    const char *declared = node_hosted_make(p->host, &p->impl);
    if (declared != NULL) return fail(problem, declared);
    p->impl.name = p->name;
    snprintf(p->build, sizeof p->build, "%s-%016" PRIx64, build_id, hash);
    program_count++;
    return &p->impl;
}

const struct node_impl *program_open(const char *path, bool is_on_command_line,
                                     struct node_problem *problem) {
    struct stat file = {0};
    stat(path, &file);
    for (size_t i = 0; i < program_count; i++)
        if (programs[i].file.st_dev == file.st_dev && programs[i].file.st_ino == file.st_ino)
            return &programs[i].impl;
    if (!is_on_command_line)
        return fail(problem,
                    "it is a program, which a file cannot start; to run it, name it with --node");
    if (program_count == PROGRAMS_MAX) return fail(problem, "too many programs are open");
    programs[program_count].file = file;
    return load(&programs[program_count], path, problem);
}

const char *program_build(const struct node_impl *impl) {
    for (size_t i = 0; i < program_count; i++)
        if (&programs[i].impl == impl) return programs[i].build;
    return NULL;
}

bool programs_are_open(void) { return program_count > 0; }

void program_add_option(struct text *command) {
    if (program_count == 0) return;
    text_add(command, " --node ");
    text_add_quoted(command, programs[program_count - 1].name);
}
