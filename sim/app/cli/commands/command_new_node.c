/* command_new_node.c - raftsim new-node: creates a project from sdk/LANGUAGE/template and prints
 * the commands of its README. With --threads, sdk/LANGUAGE/threads stands for sdk/LANGUAGE.
 *
 * The project also gets a copy of the SDK, so that it builds offline. Each line of
 * sdk/LANGUAGE/manifest is a comment or one of
 *
 *   copy SOURCE TARGET        a file or directory, from the root of the checkout to the project
 *   ignore PATTERN            a line of the project's .gitignore
 *   require PROGRAM PACKAGE   a tool that the project needs, and its Debian package
 *   below FILE COMMAND        a first command for a project that has this file in a directory above it */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/common/text.h"
#include "base/os/path.h"
#include "commands.h"

static const char *const languages[] = {"c", "cpp", "rust", "go", "python", "java", "server"};
constexpr int TEMPLATE_LANGUAGE_COUNT = sizeof languages / sizeof languages[0];

/* ---- copying ---- */

static bool join(char path[PATH_MAX], const char *directory, const char *name) {
    return snprintf(path, PATH_MAX, "%s/%s", directory, name) < PATH_MAX ||
           output_fail("%s: %s", directory, strerror(ENAMETOOLONG));
}

/* No file is overwritten, and an executable file stays executable. */
static bool copy_file(const char *from, const char *to) {
    struct stat status;
    int in = open(from, O_RDONLY | O_CLOEXEC), out = -1;
    if (in >= 0 && fstat(in, &status) == 0)
        out = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                   (status.st_mode & S_IXUSR) != 0 ? 0777 : 0666);
    ssize_t size = out < 0 ? -1 : 1;
    while (size > 0) size = sendfile(out, in, nullptr, 1 << 30);
    if (size < 0) output_remark("cannot copy %s to %s: %s", from, to, strerror(errno));
    if (in >= 0) close(in);
    if (out >= 0) close(out);
    return size == 0;
}

/* A checkout may contain the output of a build, which does not belong in a new project. */
static int is_source(const struct dirent *entry) {
    static const char *const omitted[] = {".*",          "*.o",   "*.so",        "*.egg-info",
                                          "__pycache__", "build", "raftsim-out", "target"};
    for (size_t i = 0; i < sizeof omitted / sizeof omitted[0]; i++)
        if (fnmatch(omitted[i], entry->d_name, 0) == 0) return false;
    return true;
}

/* Copies a file, or the contents of a directory, and creates the directories above them. */
static bool copy(const char *from, char *to) {
    if (!path_is_directory(from)) {
        if (!store_make_directories(to))
            return output_fail("cannot create %s: %s", to, strerror(errno));
        return copy_file(from, to);
    }
    struct dirent **entries;
    int count = scandir(from, &entries, is_source, alphasort);
    if (count < 0) return output_fail("cannot read %s: %s", from, strerror(errno));
    bool is_done = true;
    for (int i = 0; i < count; i++) {
        char source[PATH_MAX], target[PATH_MAX];
        is_done = is_done && join(source, from, entries[i]->d_name) &&
                  join(target, to, entries[i]->d_name) && copy(source, target);
        free(entries[i]);
    }
    free((void *)entries);
    return is_done;
}

static bool copy_installed(const char *source, const char *project, const char *target) {
    char root[PATH_MAX], from[PATH_MAX], to[PATH_MAX];
    return join(root, installed_directory("sdk"), "..") && join(from, root, source) &&
           join(to, project, target) && copy(from, to);
}

/* ---- the manifest ---- */

static bool ignore(const char *project, const char *pattern) {
    char path[PATH_MAX];
    if (!join(path, project, ".gitignore")) return false;
    FILE *file = fopen(path, "ae");
    if (file != nullptr) fprintf(file, "%s\n", pattern);
    return (file != nullptr && fclose(file) == 0) ||
           output_fail("cannot write %s: %s", path, strerror(errno));
}

static bool is_below(const char *project, const char *file) {
    char directory[PATH_MAX], path[PATH_MAX];
    if (realpath(project, directory) == nullptr) return false;
    for (char *slash; (slash = strrchr(directory, '/')) != nullptr;) {
        *slash = 0;
        if (join(path, directory, file) && access(path, F_OK) == 0) return true;
    }
    return false;
}

static bool follow_line(const char *line, const char *project, struct text *commands) {
    char first[256], second[256];
    if (line[0] == '#' || line[0] == '\n') return true;
    if (sscanf(line, "copy %255s %255s", first, second) == 2)
        return copy_installed(first, project, second);
    if (sscanf(line, "ignore %255s", first) == 1) return ignore(project, first);
    if (sscanf(line, "below %255s %255[^\n]", first, second) == 2) {
        if (is_below(project, first)) text_add(commands, "  %s\n", second);
        return true;
    }
    if (sscanf(line, "require %255s %255s", first, second) != 2)
        return output_fail("invalid line in the manifest: %.*s", (int)strcspn(line, "\n"), line);
    if (!command_is_installed(first))
        printf("missing: %s (Debian: apt install %s)\n", first, second);
    return true;
}

static bool fill_project(const char *language, const char *project, struct text *commands) {
    char path[PATH_MAX], line[1024];
    const char *sdks = installed_directory("sdk");
    if (sdks == nullptr) return output_fail("cannot find the directory sdk: it is not installed");
    snprintf(path, sizeof path, "%s/%s/manifest", sdks, language);
    FILE *manifest = fopen(path, "re");
    if (manifest == nullptr) return output_fail("cannot read %s: %s", path, strerror(errno));
    snprintf(path, sizeof path, "sdk/%s/template", language);
    bool is_done = copy_installed(path, project, ".") && ignore(project, "raftsim-out/");
    while (is_done && fgets(line, sizeof line, manifest) != nullptr)
        is_done = follow_line(line, project, commands);
    fclose(manifest);
    return is_done;
}

/* ---- the project's directory ---- */

static bool is_empty(const char *path) {
    uint32_t count = 0;
    DIR *directory = opendir(path);
    if (directory == nullptr) return false;
    while (readdir(directory) != nullptr) count++;
    closedir(directory);
    return count == 2; /* "." and ".." */
}

static int remove_content(const char *path, const struct stat *status, int type, struct FTW *at) {
    (void)status, (void)type;
    return at->level > 0 ? remove(path) : 0;
}

/* After a failure the directory is absent or empty, as it was before, so the command can be repeated. */
static bool create_project(const char *language, const char *project, struct text *commands) {
    constexpr int DESCRIPTORS_MAX = 8;
    char inside[PATH_MAX]; /* The project may be named by a link, which nftw() does not follow. */
    if (!join(inside, project, ".")) return false;
    bool is_new = mkdir(project, 0777) == 0;
    int error = errno;
    if (!is_new && !is_empty(project))
        return output_fail("cannot create %s: %s", project, strerror(error));
    if (fill_project(language, project, commands)) return true;
    nftw(inside, remove_content, DESCRIPTORS_MAX, FTW_DEPTH | FTW_PHYS);
    if (is_new) rmdir(project);
    return false;
}

/* ---- the next steps ---- */

/* Prints the commands of the README, as they are typed in the new directory. A project's test finds
 * a program that is not on the PATH through the variable RAFTSIM. */
static void print_next_commands(const char *project, const char *program,
                                const char *first_commands) {
    static const char own[] = "$ raftsim ";
    char line[PATH_MAX], path[PATH_MAX], word[4 * PATH_MAX];
    struct text quoted = text_begin(word, sizeof word);
    text_add_quoted(&quoted, project);
    printf("next:\n  cd %s%s\n%s", project[0] == '-' ? "./" : "", word, first_commands);
    bool has_path = strchr(program, '/') != nullptr && realpath(program, path) != nullptr;
    quoted = text_begin(word, sizeof word);
    text_add_quoted(&quoted, has_path ? path : program);
    if (has_path) printf("  export RAFTSIM=%s\n", word);
    snprintf(line, sizeof line, "%s/README.md", project);
    FILE *file = fopen(line, "re");
    while (file != nullptr && fgets(line, sizeof line, file) != nullptr) {
        if (strncmp(line, own, strlen(own)) == 0) printf("  %s %s", word, line + strlen(own));
        else if (line[0] == '$') printf("  %s", line + 2);
    }
    if (file != nullptr) fclose(file);
}

enum exit_code command_new_node(const struct options *o) {
    for (size_t i = 0; i < TEMPLATE_LANGUAGE_COUNT; i++) {
        if (strcmp(languages[i], o->files[0]) != 0) continue;
        if (o->has_threads && strcmp(languages[i], "cpp") != 0 &&
            strcmp(languages[i], "java") != 0) {
            output_remark("--threads: only cpp and java have a sample with threads");
            return EXIT_USAGE;
        }
        char sdk[32], first_commands[1024];
        snprintf(sdk, sizeof sdk, "%s%s", languages[i], o->has_threads ? "/threads" : "");
        struct text commands = text_begin(first_commands, sizeof first_commands);
        if (!create_project(sdk, o->files[1], &commands)) return EXIT_USAGE;
        print_next_commands(o->files[1], o->common.program, first_commands);
        return EXIT_PASSED;
    }
    output_remark("unknown language '%s': expected c, cpp, rust, go, python, java or server",
                  o->files[0]);
    return EXIT_USAGE;
}
