/* backtrace_places.c - asks addr2line, which comes with every C compiler. */
#include "backtrace_places.h"

#include <fcntl.h>
#include <link.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "output.h"
#include "search/campaign/exit_code.h"

struct library {
    const char *name, *path;
    size_t name_length;
};

static int match_library(struct dl_phdr_info *info, size_t size, void *context) {
    struct library *l = context;
    const char *slash = strrchr(info->dlpi_name, '/');
    (void)size;
    if (slash == NULL || strlen(slash + 1) != l->name_length ||
        memcmp(slash + 1, l->name, l->name_length) != 0)
        return 0;
    l->path = info->dlpi_name;
    return 1;
}

/* Writes "FUNCTION at FILE:LINE", with question marks for what is unknown, or nothing. */
static void look_up(const char *path, unsigned long long offset, char *place, size_t size) {
    char address[32], program[] = "addr2line", options[] = "-Cfpse";
    int ends[2];
    pid_t child;
    place[0] = 0;
    if (pipe2(ends, O_CLOEXEC) != 0) return;
    snprintf(address, sizeof address, "%#llx", offset);
    char *file = exit_if_null(strdup(path)), *arguments[] = {program, options, file, address, NULL};
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    const bool has_started = posix_spawnp(&child, program, &actions, NULL, arguments, environ) == 0;
    posix_spawn_file_actions_destroy(&actions);
    free(file);
    close(ends[1]);
    const ssize_t length = read(ends[0], place, size - 1);
    close(ends[0]);
    if (has_started) waitpid(child, NULL, 0);
    place[length > 0 ? length : 0] = 0;
}

/* A frame holds a return address, which may belong to the line after its call. */
static void print_place(FILE *out, const char *frame) {
    static const char mark[] = "(+0x";
    struct library library = {.name = frame, .name_length = strcspn(frame, "(\n")};
    const char *rest = frame + library.name_length;
    char place[OUTPUT_TEXT_MAX];
    if (strncmp(rest, mark, strlen(mark)) != 0 || dl_iterate_phdr(match_library, &library) == 0)
        return;
    look_up(library.path, strtoull(rest + strlen(mark), NULL, 16) - 1, place, sizeof place);
    char *end = strstr(place, strchr(place, '?') != NULL ? " at " : " (discriminator");
    if (end != NULL) *end = 0;
    place[strcspn(place, "\n")] = 0;
    if (place[0] == 0 || place[0] == '?') return;
    fputs(" in ", out);
    output_printable(out, place);
}

char *backtrace_with_places(const char *backtrace) {
    char *located;
    size_t size;
    FILE *out = exit_if_null(open_memstream(&located, &size));
    for (const char *line = backtrace; *line != 0;) {
        const size_t length = strcspn(line, "\n");
        fwrite(line, 1, length, out);
        print_place(out, line);
        fputc('\n', out);
        line += length + (line[length] != 0);
    }
    return exit_if_null(fclose(out) == 0 ? located : NULL);
}
