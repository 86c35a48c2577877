#include "real_inputs.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/os/shared_memory.h"

/* Any further file is left out. */
constexpr int INPUTS_MAX = 1 << 14;
constexpr int LIST_SIZE = 4 << 20;
constexpr int HASH_DIGITS = 16;

/* A process hashes each file only once. Those of this run come first. */
static struct input {
    uint64_t path_hash, hash;
    bool is_directory;
} inputs[INPUTS_MAX];
static uint32_t known_count, read_count;

/* The list is in memory that the children share; nullptr: no list is kept. */
static struct {
    size_t length;
    char text[LIST_SIZE];
} *kept_inputs;

bool real_input_hash(const char *path, uint64_t *hash) {
    char bytes[1 << 14];
    ssize_t size = -1;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    while (file >= 0 && (size = read(file, bytes, sizeof bytes)) > 0)
        *hash = XXH3_64bits_withSeed(bytes, (size_t)size, *hash);
    if (file >= 0) close(file);
    return size == 0;
}

/* The sum does not depend on the order of the names. A program does not see raftsim's own output. */
static bool hash_directory(const char *path, uint64_t *hash) {
    DIR *directory = opendir(path);
    if (directory == nullptr) return false;
    for (const struct dirent *e; (e = readdir(directory)) != nullptr;)
        if (strcmp(e->d_name, "raftsim-out") != 0)
            *hash += XXH3_64bits(e->d_name, strlen(e->d_name));
    closedir(directory);
    return true;
}

static bool examine(const char *path, struct input *out) {
    out->is_directory = hash_directory(path, &out->hash);
    return out->is_directory || real_input_hash(path, &out->hash);
}

static void add_to_list(const char *path, uint64_t hash) {
    if (kept_inputs == nullptr || strchr(path, '\n') != nullptr) return;
    if (kept_inputs->length + HASH_DIGITS + strlen(path) + sizeof " \n" > sizeof kept_inputs->text)
        return;
    kept_inputs->length += (size_t)snprintf(kept_inputs->text + kept_inputs->length,
                                            sizeof kept_inputs->text - kept_inputs->length,
                                            "%016" PRIx64 " %s\n", hash, path);
}

/* The threads of the model checker call this, too, so it writes only if it must. */
void real_inputs_forget(void) {
    if (read_count > 0) read_count = 0;
    if (kept_inputs != nullptr && kept_inputs->length > 0)
        kept_inputs->text[kept_inputs->length = 0] = 0;
}

void real_inputs_note(const char *path) {
    struct input input = {.path_hash = XXH3_64bits(path, strlen(path))};
    uint32_t i = 0;
    while (i < known_count && inputs[i].path_hash != input.path_hash) i++;
    if (i < read_count || i == INPUTS_MAX) return;
    if (i < known_count) input = inputs[i];
    else if (examine(path, &input)) known_count++;
    else return;
    inputs[i] = inputs[read_count];
    inputs[read_count++] = input;
    add_to_list(path, input.hash);
}

/* The sum depends neither on the order of the files, nor on where they are. */
void real_inputs_cite(struct violation *v) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < read_count; i++)
        if (!inputs[i].is_directory) sum += inputs[i].hash;
    if (read_count == 0) return;
    struct evidence *e = violation_add_evidence(
        v, 0, 0, "the real files that were read have the hash %016" PRIx64, sum);
    if (e != nullptr) e->is_detail = true;
}

/* ---- lists ---- */

/* Without the memory, a saved run only lacks its list. */
void real_inputs_keep_list(bool is_kept) {
    if (kept_inputs != nullptr) shared_memory_free(kept_inputs, sizeof *kept_inputs);
    kept_inputs = is_kept ? shared_memory_new(sizeof *kept_inputs) : nullptr;
}

char *real_inputs_list(void) {
    return kept_inputs != nullptr && kept_inputs->length > 0 ? kept_inputs->text : nullptr;
}

/* Returns nullptr if the input of this line is the same. */
static const char *find_changed_input(const char *line, const char *path) {
    char digits[HASH_DIGITS + 2];
    struct input now = {0};
    snprintf(digits, sizeof digits, "%.*s ", HASH_DIGITS, line);
    if (!examine(path, &now))
        return kept_inputs != nullptr && strstr(kept_inputs->text, digits) != nullptr
                   ? nullptr
                   : "can no longer be read";
    if (now.hash == strtoull(digits, nullptr, 16)) return nullptr;
    return now.is_directory ? "has gained or lost a name" : "has other contents";
}

uint32_t real_inputs_add_changed(const char *list, const char *before, struct text *out) {
    constexpr int SHOWN_MAX = 8;
    uint32_t count = 0;
    for (const char *end; (end = strchr(list, '\n')) != nullptr; list = end + 1) {
        char path[PATH_MAX];
        if (end - list <= HASH_DIGITS) continue;
        snprintf(path, sizeof path, "%.*s", (int)(end - list) - HASH_DIGITS - 1,
                 list + HASH_DIGITS + 1);
        const char *change = find_changed_input(list, path);
        if (change == nullptr || ++count > SHOWN_MAX) continue;
        text_add(out, "%s", before);
        text_add_printable(out, path);
        text_add(out, " %s", change);
    }
    if (count > SHOWN_MAX) text_add(out, "%sand %u more", before, count - SHOWN_MAX);
    return count;
}
