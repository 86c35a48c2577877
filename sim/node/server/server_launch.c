#include "server_launch.h"

#include <elf.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/common/shortage.h"
#include "base/os/go_functions.h"
#include "base/os/path.h"
#include "base/os/warning.h"
#include "node/host/real_inputs.h"
#include "server_placeholders.h"

#define PROJECT "/project"
#define SDK "/raftsim"

static const char *const system_paths[] = {"/usr",  "/lib", "/lib64",          "/bin",
                                           "/sbin", "/nix", "/etc/ld.so.cache"};
constexpr int SYSTEM_PATH_COUNT = sizeof system_paths / sizeof system_paths[0];
constexpr int EXPANDED_SIZE = 2 * DESCRIPTION_SIZE_MAX;
constexpr int LONG_PATH_SIZE = 2 * PATH_MAX;

struct launch {
    const struct server_description *description;
    const struct host_config *config;
    enum link_role role;
    char *out;
    size_t size;    /* It may exceed the room in `out`. */
    uint64_t *hash; /* nullptr except in launch_check(), which also warns. */
    struct text *problem;
};

const char *launch_role_name(enum link_role role) {
    return role == LINK_SERVER ? "server" : role == LINK_CLIENT ? "client" : "setup";
}

static void add(struct launch *l, enum link_setting setting, const char *first,
                const char *second) {
    const size_t start = l->size;
    l->size += strlen(first) + strlen(second) + 3;
    if (l->size > LINK_DATA_MAX) return;
    l->out[start] = (char)setting;
    stpcpy(stpcpy(l->out + start + 1, first) + 1, second);
}

/* ---- real files ---- */

static void hash_file(const struct launch *l, const char *path) {
    if (l->hash != nullptr) (void)real_input_hash(path, l->hash);
}

/* Returns the rest of the path, from its slash on, or nullptr. */
static const char *below(const char *directory, const char *path) {
    const size_t length = strlen(directory);
    return strncmp(path, directory, length) == 0 && path[length] == '/' ? path + length : nullptr;
}

static void real_path_of(const struct launch *l, const char *name, char out[LONG_PATH_SIZE]) {
    if (below(PROJECT, name) != nullptr) name = below(PROJECT, name) + 1;
    if (name[0] == '/') snprintf(out, LONG_PATH_SIZE, "%s", name);
    else snprintf(out, LONG_PATH_SIZE, "%s/%s", l->description->directory, name);
}

static bool add_file(struct launch *l, const struct description_entry *e, bool is_template) {
    char path[LONG_PATH_SIZE], pattern[DESCRIPTION_SIZE_MAX + 1], contents[EXPANDED_SIZE];
    real_path_of(l, e->value, path);
    if (access(path, R_OK) != 0)
        return description_fail(l->problem, e->line, "cannot read %.100s: %s", e->value,
                                strerror(errno));
    hash_file(l, path);
    if (!is_template) {
        add(l, LINK_MOUNT, e->key, path);
        return true;
    }
    struct text t = text_begin(contents, sizeof contents);
    const size_t size = path_peek(path, pattern, DESCRIPTION_SIZE_MAX);
    pattern[size] = 0;
    placeholders_expand(pattern, l->description->impl.options, l->config, &t);
    if (size == DESCRIPTION_SIZE_MAX || strlen(pattern) != size || t.is_cut ||
        path_is_directory(path))
        return description_fail(l->problem, e->line, "a template is less than 64 KiB of text");
    add(l, LINK_FILE, e->key, contents);
    return true;
}

static bool add_files(struct launch *l) {
    const struct server_description *d = l->description;
    const char *sdk = installed_directory("sdk/server/python");
    for (size_t i = 0; i < SYSTEM_PATH_COUNT; i++)
        add(l, LINK_MOUNT, system_paths[i], system_paths[i]);
    if (sdk != nullptr) add(l, LINK_MOUNT, SDK, sdk);
    add(l, LINK_MOUNT, PROJECT, d->directory);
    if (getenv("HOME") != nullptr) add(l, LINK_REAL_HOME, getenv("HOME"), "");
    for (const struct description_entry *e = d->entries; e < d->entries + d->entry_count; e++) {
        const bool is_template = strcmp(e->section, "templates") == 0;
        if ((is_template || strcmp(e->section, "files") == 0) && !add_file(l, e, is_template))
            return false;
    }
    return true;
}

/* ---- the program ---- */

static bool is_binary(const char *path) {
    char magic[SELFMAG];
    return path_peek(path, magic, SELFMAG) == SELFMAG && memcmp(magic, ELFMAG, SELFMAG) == 0;
}

/* It prefers a binary, because the shims of version managers are scripts. As in a shell, a relative or empty entry
 * starts at the working directory. */
static void search_path(const struct launch *l, const char *name, char out[LONG_PATH_SIZE]) {
    char directory[PATH_MAX], here[PATH_MAX] = "", path[LONG_PATH_SIZE], first[LONG_PATH_SIZE] = "";
    const char *lists[] = {getenv("PATH"), "/usr/bin:/usr/sbin"};
    out[0] = 0;
    for (size_t i = lists[0] == nullptr; i < sizeof lists / sizeof lists[0]; i++)
        for (const char *at = lists[i]; at != nullptr && !is_binary(out);) {
            const char *colon = strchr(at, ':');
            snprintf(directory, sizeof directory, "%.*s", (int)strcspn(at, ":"), at);
            at = colon != nullptr ? colon + 1 : nullptr;
            if (directory[0] != '/' &&
                realpath(directory[0] != 0 ? directory : ".", here) == nullptr)
                continue;
            snprintf(path, sizeof path, "%s/%.*s", directory[0] == '/' ? directory : here,
                     NAME_MAX + 1, name);
            if (access(path, X_OK) != 0 || path_is_directory(path)) continue;
            stpcpy(out, path);
            if (first[0] == 0) stpcpy(first, path);
        }
    if (l->hash != nullptr && is_binary(out) && strcmp(first, out) != 0)
        warning_print(
            "description",
            "the shell would run %s, which is a script, so raftsim runs %s instead; put the "
            "directory of the right binary first on the PATH",
            first, out);
}

/* Locks are found by their names. A dynamic program finds those of pthreads in its C library. */
static bool hides_locks(const struct elf_image *file) {
    struct elf_table table;
    for (size_t next = 0; elf_next_table(file, &next, &table);)
        if (!table.is_dynamic) return false;
    if (elf_section_named(file, ".go.buildinfo") == nullptr)
        return elf_section_named(file, ".interp") == nullptr;
    return !go_functions_find(file, &(struct go_functions){0});
}

static void check_symbols(const struct launch *l, const char *path, const char *name) {
    struct elf_image file;
    if (l->hash == nullptr || !elf_map(path, &file)) return;
    if (hides_locks(&file))
        warning_print(
            "description",
            "%s has no symbols, so raftsim can neither stall a thread at a lock nor suspend a "
            "loop around one; build it without stripping",
            name);
    munmap(file.bytes, file.size);
}

/* True if that directory is more than an installation. */
static bool holds_home(const char *directory) {
    char home[PATH_MAX];
    if (directory[0] == 0) return true;
    const char *given = getenv("HOME");
    if (given == nullptr || realpath(given, home) == nullptr) return false;
    return strcmp(directory, home) == 0 || below(directory, home) != nullptr;
}

static bool is_of_system(const char *path) {
    for (size_t i = 0; i < SYSTEM_PATH_COUNT; i++)
        if (below(system_paths[i], path) != nullptr) return true;
    return false;
}

/* Writes the path at which the process sees a program. An installation with a directory bin is mounted as a
 * whole, and also at its real path, which its files may contain. */
static void mount_program(struct launch *l, const char *path, const char *mount,
                          char out[LONG_PATH_SIZE]) {
    char prefix[LONG_PATH_SIZE];
    stpcpy(out, path);
    const char *in_project =
        strstr(path, "/../") == nullptr ? below(l->description->directory, path) : nullptr;
    if (in_project != nullptr) {
        snprintf(out, LONG_PATH_SIZE, PROJECT "%s", in_project);
        return;
    }
    if (is_of_system(path)) return;
    stpcpy(prefix, path);
    *strrchr(prefix, '/') = 0;
    const bool is_installed = path_has_suffix(prefix, "/bin") || path_has_suffix(prefix, "/sbin");
    if (is_installed) *strrchr(prefix, '/') = 0;
    snprintf(out, LONG_PATH_SIZE, "%s%s", mount, path + strlen(prefix));
    if (holds_home(prefix)) {
        add(l, LINK_MOUNT, out, path);
        return;
    }
    if (is_installed && strrchr(prefix, '/') != prefix) add(l, LINK_MOUNT, prefix, prefix);
    add(l, LINK_MOUNT, mount, prefix);
}

/* A virtual environment of Python names the directory bin of its installation. That path may lead through a link, as
 * with uv, and the environment's program may be a copy, so following the program's links does not find it. */
static void mount_python_home(struct launch *l, const char *program) {
    static const char key[] = "\nhome = ";
    char path[LONG_PATH_SIZE + 20], text[2 * PATH_MAX] = "\n", resolved[PATH_MAX];
    snprintf(path, sizeof path, "%.*s/../pyvenv.cfg", (int)(strrchr(program, '/') - program),
             program);
    path_peek(path, text + 1, sizeof text - 2);
    char *home = strstr(text, key);
    if (home == nullptr) return;
    home += strlen(key);
    home[strcspn(home, "\r\n")] = 0;
    if (home[0] != '/' || !path_has_suffix(home, "/bin") || is_of_system(home)) return;
    *strrchr(home, '/') = 0;
    if (realpath(home, resolved) != nullptr && resolved[1] != 0 && !holds_home(resolved))
        add(l, LINK_MOUNT, home, home);
}

/* The first argument is the name before links are followed, by which Python finds a virtual environment. */
static bool add_program(struct launch *l, const char *name, uint32_t line) {
    char path[LONG_PATH_SIZE], resolved[PATH_MAX], seen[LONG_PATH_SIZE];
    if (strchr(name, '/') != nullptr) real_path_of(l, name, path);
    else search_path(l, name, path);
    if (realpath(path, resolved) == nullptr)
        return description_fail(l->problem, line, "cannot find the program '%.100s'", name);
    if (!is_binary(resolved))
        return description_fail(l->problem, line,
                                "'%.100s' is no binary; name a script's interpreter first, or the "
                                "program that it starts",
                                name);
    hash_file(l, resolved);
    if (l->role == LINK_SERVER) check_symbols(l, resolved, name);
    mount_python_home(l, path);
    mount_program(l, resolved, "/program", seen);
    add(l, LINK_PROGRAM, seen, "");
    if (path_is_link(path)) mount_program(l, path, "/environment", seen);
    add(l, LINK_ARGUMENT, seen, "");
    return true;
}

/* ---- the command ---- */

/* Removes the quotes of the next word in place, as a shell does. Returns nullptr if one is not closed. */
static char *take_word(char **rest) {
    char *word = *rest, *end = word, *at = word, quote = 0;
    for (; *at != 0 && (quote != 0 || (*at != ' ' && *at != '\t')); at++) {
        const bool is_escape = at[0] == '\\' && at[1] != 0 &&
                               (quote == 0 || (quote == '"' && strchr("\"\\", at[1]) != nullptr));
        if (is_escape) *end++ = *++at;
        else if (*at == quote) quote = 0;
        else if (quote == 0 && (*at == '"' || *at == '\'')) quote = *at;
        else *end++ = *at;
    }
    *rest = at + strspn(at, " \t");
    *end = 0;
    return quote == 0 ? word : nullptr;
}

static bool add_words(struct launch *l, char *rest, uint32_t line) {
    const char *defaults[] = {"HOME=/", "TZ=UTC", "PYTHONDONTWRITEBYTECODE=1", ("PYTHONPATH=" SDK)};
    constexpr int DEFAULT_COUNT = sizeof defaults / sizeof defaults[0];
    bool has_program = false;
    for (rest += strspn(rest, " \t"); *rest != 0;) {
        char path[LONG_PATH_SIZE];
        const char *word = take_word(&rest);
        if (word == nullptr) return description_fail(l->problem, line, "a quote is not closed");
        const size_t name_length = strcspn(word, "=/");
        if (has_program) {
            add(l, LINK_ARGUMENT, word, "");
            real_path_of(l, word, path);
            if (below(PROJECT, word) != nullptr) hash_file(l, path);
        } else if (word[name_length] == '=') {
            add(l, LINK_VARIABLE, word, "");
            for (size_t i = 0; i < DEFAULT_COUNT; i++)
                if (strncmp(defaults[i], word, name_length + 1) == 0) defaults[i] = "";
        } else {
            has_program = true;
            if (!add_program(l, word, line)) return false;
        }
    }
    for (size_t i = 0; i < DEFAULT_COUNT; i++)
        if (defaults[i][0] != 0) add(l, LINK_VARIABLE, defaults[i], "");
    return has_program || description_fail(l->problem, line, "the command names no program");
}

static bool prepare(struct launch *l, const struct description_entry *command) {
    char words[EXPANDED_SIZE], call[40];
    struct text t = text_begin(words, sizeof words);
    const char *unknown =
        placeholders_expand(command->value, l->description->impl.options, l->config, &t);
    if (unknown != nullptr)
        return description_fail(l->problem, command->line, "%.*s} is no placeholder or option",
                                (int)strcspn(unknown, "}"), unknown);
    const struct description_entry *absent = description_find(l->description, "absent-calls", 0);
    for (const char *list = absent != nullptr ? absent->value : "";
         description_next_word(&list, call, sizeof call);)
        add(l, LINK_ABSENT_CALL, call, "");
    if (!add_files(l) || !add_words(l, words, command->line)) return false;
    return (!t.is_cut && l->size <= LINK_DATA_MAX) ||
           description_fail(l->problem, command->line,
                            "the command and the templates are too long");
}

size_t launch_prepare(const struct server_description *d, enum link_role role,
                      const struct host_config *config, char *out, struct text *problem) {
    struct launch l = {d, config, role, .out = out, .problem = problem};
    return prepare(&l, description_command(d, launch_role_name(role), config)) ? l.size : 0;
}

bool launch_check(const struct server_description *d, uint64_t *hash, struct text *problem) {
    const struct host_config config = {.id = 1, .node_count = 1};
    char *out = shortage_realloc(nullptr, LINK_DATA_MAX, "read a description");
    bool is_valid = true;
    *hash = XXH3_64bits(d->text, sizeof d->text);
    for (const struct description_entry *e = d->entries; e < d->entries + d->entry_count; e++)
        for (enum link_role role = LINK_SERVER; is_valid && role <= LINK_SETUP; role++) {
            struct launch l = {d, &config, role, .out = out, .hash = hash, .problem = problem};
            if (strcmp(e->key, launch_role_name(role)) == 0) is_valid = prepare(&l, e);
        }
    free(out);
    return is_valid;
}

void launch_fill_link(struct server_link *link, const struct server_description *d,
                      enum link_role role, const struct host_config *config) {
    link->role = role;
    link->node = config->id;
    link->node_count = config->node_count;
    link->processors = d->processors;
    link->seed = hash_apply(config->seed, 0, role);
    link->election_us = config->election_min_us;
    link->is_tracing = config->is_tracing;
}
