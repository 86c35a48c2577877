/* programs.c - path --> hello (pipe.h) --> struct host_impl --> a node_impl, named after the path */
#include "programs.h"

#include <elf.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/limit.h"
#include "base/os/path.h"
#include "base/os/process_group.h"
#include "build_id.h"
#include "node/host/pipe.h"
#include "node/server/server_node.h"
#include "node_facts.h"
#include "node_hosted.h"
#include "node_language.h"

constexpr int PROGRAMS_MAX = 8; /* --node and --upgrade name two, unless they are repeated. */

static struct program {
    char name[NODE_NAME_SIZE], build[64];
    struct stat file;
    const struct host_impl *host; /* It stays allocated even if it is refused. */
    struct node_impl impl;
} programs[PROGRAMS_MAX];
static size_t program_count;

/* The kernel reads this much of a script's first line. */
constexpr int FIRST_LINE_MAX = 256;

/* Any file that cannot be a library counts, so that a faulty script gets the advice for a script. */
bool program_is_meant(const char *path) {
    char magic[SELFMAG];
    return path_has_suffix(path, SERVER_SUFFIX) || process_group_can_run(path) ||
           (!path_has_suffix(path, ".so") && path_peek(path, magic, SELFMAG) == SELFMAG &&
            memcmp(magic, ELFMAG, SELFMAG) != 0);
}

static const struct node_impl *fail(struct node_problem *problem, const char *reason) {
    struct text t = text_begin(problem->text, sizeof problem->text);
    text_add_printable(&t, reason);
    return nullptr;
}

/* The lines after the first are the program's output, which usually explains a failed start. */
static const struct node_impl *fail_with_output(struct node_problem *problem, char *reason) {
    const char *advice = limit_advice(limit_of_text(strchr(reason, '\n')));
    const char *first = strsep(&reason, "\n");
    for (const char *line; (line = strsep(&reason, "\n")) != nullptr;) {
        char printable[4 * PIPE_PROBLEM_SIZE];
        struct text t = text_begin(printable, sizeof printable);
        text_add_printable(&t, line);
        fprintf(stderr, "| %s\n", printable);
    }
    fail(problem, first);
    const size_t length = strlen(problem->text);
    if (advice != nullptr)
        snprintf(problem->text + length, sizeof problem->text - length, "; %s", advice);
    return nullptr;
}

/* The system reports both of these faults as if the script itself were missing. */
static void explain_first_line(const char *first_line, struct node_problem *problem) {
    char interpreter[FIRST_LINE_MAX + 1], cause[sizeof problem->text];
    if (sscanf(first_line, "#!%256s", interpreter) != 1) return;
    snprintf(cause, sizeof cause, "%s", problem->text);
    struct text t = text_begin(problem->text, sizeof problem->text);
    if (first_line[strcspn(first_line, "\r\n")] == '\r') {
        text_add(&t, "its #! line ends with CR, so save it with LF line ends: ");
    } else if (access(interpreter, F_OK) != 0) {
        text_add(&t, "its interpreter '");
        text_add_printable(&t, interpreter);
        text_add(&t, "' is missing: ");
    }
    text_add(&t, "%s", cause);
}

static const struct node_impl *adopt(struct program *p, uint64_t hash, struct node_facts facts,
                                     struct node_problem *problem) {
    const char *declared = node_hosted_make(p->host, &p->impl);
    if (declared != nullptr) return fail(problem, declared);
    facts.build = p->build;
    node_facts_fill(&p->impl, facts);
    p->impl.name = p->name;
    snprintf(p->build, sizeof p->build, "%s-%016" PRIx64, build_id, hash);
    program_count++;
    return &p->impl;
}

static const struct node_impl *load(struct program *p, const char *path,
                                    struct node_problem *problem) {
    char reason[PIPE_PROBLEM_SIZE], first_line[FIRST_LINE_MAX + 1] = "";
    uint64_t hash;
    struct node_name parts = {0};
    snprintf(parts.node, sizeof parts.node, "%s", path);
    if (strlen(path) >= sizeof parts.node || !node_name_format(&parts, p->name))
        return fail(problem, "the path is too long");
    if (path_has_suffix(path, SERVER_SUFFIX)) {
        struct text t = text_begin(reason, sizeof reason);
        const struct server_description *d = server_open(path, &t);
        if (d == nullptr) return fail(problem, reason);
        p->host = &d->impl;
        return adopt(
            p, d->hash,
            (struct node_facts){.runtime = RUNTIME_EXECUTABLE,
                                .is_segment = server_is_segment,
                                .is_rejection = server_is_rejection,
                                .decoder = d->decoder,
                                .measure = server_measure,
                                .replaces_members = (d->operations & CLIENT_LEAVE) != 0,
                                .nodes_min = d->nodes_min,
                                .nodes_max = d->nodes_max,
                                .repeats_writes = (d->allowances & ALLOWS_REPEATED_WRITES) != 0},
            problem);
    }
    size_t size = path_peek(path, first_line, FIRST_LINE_MAX);
    if (text_byte_order_mark(first_line, size) > 0)
        return fail(problem, "it starts with a byte order mark instead of #!; save it without one");
    if (!process_group_can_run(path))
        return fail(problem,
                    "it is neither a shared library nor a program; build a source file first, "
                    "or start a script with #!");
    p->host = pipe_open(path, node_language_of_file(path) == LANGUAGE_JAVA, &hash, reason);
    if (p->host == nullptr) {
        fail_with_output(problem, reason);
        explain_first_line(first_line, problem);
        return nullptr;
    }
    return adopt(p, hash, (struct node_facts){.runtime = RUNTIME_PIPE}, problem);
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

static size_t fixed_count = SIZE_MAX;

void program_fix_option(void) { fixed_count = program_count; }

bool program_holds_all_code(const struct node_impl *impl) {
    const struct node_facts *f = node_facts(impl);
    return f->runtime == RUNTIME_PIPE && !f->has_library && f->machine_runtime == RUNTIME_BUILT_IN;
}

void program_add_option(struct text *command) {
    size_t count = fixed_count < program_count ? fixed_count : program_count;
    if (count == 0) return;
    text_add(command, " --node ");
    text_add_quoted(command, programs[count - 1].name);
}
