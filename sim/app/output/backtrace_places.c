/* backtrace_places.c - asks addr2line, which comes with every C compiler. */
#include "backtrace_places.h"

#include <fcntl.h>
#include <link.h>
#include <search.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/common/text.h"
#include "base/os/elf_symbol.h"
#include "base/os/exit_code.h"
#include "base/os/function_name.h"
#include "base/os/loaded_files.h"
#include "base/os/terminal/output.h"
#include "base/os/threaded_library.h"

/* ---- the library and the offset ---- */

struct frame {
    const char *name, *path; /* Of its library. */
    unsigned long long offset;
};

static bool take_library(struct frame *f, const char *path) {
    const char *slash = strrchr(path, '/');
    if (slash != nullptr && strcmp(slash + 1, f->name) == 0) f->path = loaded_files_path(path);
    return f->path != nullptr;
}

static int match_library(struct dl_phdr_info *info, size_t size, void *context) {
    (void)size;
    return take_library(context, info->dlpi_name);
}

/* Splits "LIBRARY(SYMBOL+0xOFFSET)" in place. The symbol may be empty. */
static bool read_frame(char *line, struct frame *out) {
    char *symbol = strrchr(line, '('), *plus = symbol != nullptr ? strstr(symbol, "+0x") : nullptr,
         *end;
    if (plus == nullptr) return false;
    *symbol++ = *plus = 0;
    *out = (struct frame){.name = line, .offset = strtoull(plus + 1, &end, 16)};
    dl_iterate_phdr(match_library, out);
    for (size_t i = 0; out->path == nullptr && threaded_library_path(i) != nullptr; i++)
        take_library(out, threaded_library_path(i));
    if (out->path == nullptr || strcmp(end, ")") != 0) return false;
    const uintptr_t start = *symbol != 0 ? elf_symbol_address(out->path, symbol) : 0;
    out->offset += start;
    return *symbol == 0 || start != 0;
}

/* ---- the places ---- */

/* Returns two lines for each function, from the innermost one on: its name, and "FILE:LINE". What is
 * unknown has question marks. The caller frees the text, which is nullptr without addr2line. */
static char *look_up(const char *path, unsigned long long offset) {
    char address[32], program[] = "addr2line", options[] = "-Cfise", *text = nullptr;
    int ends[2];
    pid_t child;
    if (pipe2(ends, O_CLOEXEC) != 0) return nullptr;
    snprintf(address, sizeof address, "%#llx", offset);
    char *file = exit_if_null(strdup(path)),
         *arguments[] = {program, options, file, address, nullptr};
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    const bool has_started =
        posix_spawnp(&child, program, &actions, nullptr, arguments, environ) == 0;
    posix_spawn_file_actions_destroy(&actions);
    free(file);
    close(ends[1]);
    FILE *in = exit_if_null(fdopen(ends[0], "r"));
    const bool is_read = getdelim(&text, &(size_t){0}, 0, in) > 0;
    fclose(in);
    if (has_started) waitpid(child, nullptr, 0);
    if (!is_read) free(text);
    return is_read ? text : nullptr;
}

/* Returns false if no line is known. The name of a template must not displace its line. */
static bool print_lines(FILE *out, const char *path, unsigned long long offset) {
    constexpr int NAME_SIZE = 120;
    char *text = look_up(path, offset), *rest = text, name[NAME_SIZE];
    bool has_line = false;
    for (char *function, *place;
         (function = strsep(&rest, "\n")) != nullptr && (place = strsep(&rest, "\n")) != nullptr;) {
        if (strchr(place, '?') != nullptr) continue;
        char *end = strstr(place, " (discriminator");
        if (end != nullptr) *end = 0;
        struct text t = text_begin(name, sizeof name);
        text_add_printable(&t, function);
        text_mark_cut(&t, "...");
        fprintf(out, "%s%s at ", has_line ? "\n" BACKTRACE_INLINED : " in ", name);
        output_printable(out, place);
        has_line = true;
    }
    free(text);
    return has_line;
}

/* A frame holds a return address, which may belong to the line after its call. In a stripped library,
 * addr2line would name the nearest exported function, even if the address is outside it. */
static void print_frame(FILE *out, const struct frame *f) {
    char symbol[OUTPUT_TEXT_MAX], name[OUTPUT_TEXT_MAX];
    fprintf(out, "%s(+%#llx)", f->name, f->offset);
    if (print_lines(out, f->path, f->offset - 1)) return;
    if (!elf_symbol_find(f->path, f->offset - 1, symbol, sizeof symbol)) return;
    function_name_demangle(symbol, name, sizeof name);
    fputs(" in ", out);
    output_printable(out, name);
}

/* ---- all frames ---- */

struct located_frame {
    const char *path;
    unsigned long long offset;
    char *text;
};

static int compare_frames(const void *a, const void *b) {
    const struct located_frame *one = a, *other = b;
    if (one->offset != other->offset) return one->offset < other->offset ? -1 : 1;
    return strcmp(one->path, other->path);
}

/* Thousands of findings may have the same frames, so each result is kept until the process ends. */
static const char *locate(const struct frame *f) {
    static void *known;
    const struct located_frame key = {f->path, f->offset, nullptr};
    struct located_frame **found = (struct located_frame **)tfind(&key, &known, compare_frames);
    if (found != nullptr) return (*found)->text;
    struct located_frame *added = exit_if_null(malloc(sizeof *added));
    size_t size;
    *added = key;
    FILE *out = exit_if_null(open_memstream(&added->text, &size));
    print_frame(out, f);
    exit_if_null(fclose(out) == 0 ? tsearch(added, &known, compare_frames) : nullptr);
    return added->text;
}

char *backtrace_with_places(const char *backtrace) {
    char *located;
    size_t size;
    FILE *out = exit_if_null(open_memstream(&located, &size));
    for (const char *line = backtrace; *line != 0;) {
        const size_t length = strcspn(line, "\n");
        char *copy = exit_if_null(strndup(line, length));
        struct frame frame;
        if (read_frame(copy, &frame)) fputs(locate(&frame), out);
        else fwrite(line, 1, length, out);
        fputc('\n', out);
        free(copy);
        line += length + (line[length] != 0);
    }
    return exit_if_null(fclose(out) == 0 ? located : nullptr);
}
