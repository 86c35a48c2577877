/* corpus.c - migrates an old corpus, and removes empty and failing inputs. */
#include "corpus.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/common/text.h"

/* Calls the function with the path and the name of each regular file in the directory. Stops
 * and returns false as soon as the function does. */
static bool for_each_file(const char *directory,
                          bool (*call)(void *context, const char *path, const char *name),
                          void *context) {
    bool is_ok = true;
    DIR *stream = opendir(directory);
    if (stream == nullptr) return true; /* The corpus is new. */
    for (const struct dirent *entry; is_ok && (entry = readdir(stream)) != nullptr;) {
        char path[PATH_MAX];
        struct stat status;
        struct text t = text_begin(path, sizeof path);
        text_add(&t, "%s/%s", directory, entry->d_name);
        if (t.is_cut || stat(path, &status) != 0 || !S_ISREG(status.st_mode)) continue;
        is_ok = call(context, path, entry->d_name);
    }
    int saved_errno = errno;
    closedir(stream);
    errno = saved_errno;
    return is_ok;
}

/* ---- inputs in the directory itself ---- */

struct adoption {
    const char *directory;
    uint32_t count;
};

static bool is_input(const char *path) {
    static const char magic[] = "raftsim-bytes ";
    char prefix[sizeof magic] = "";
    FILE *file = fopen(path, "rb");
    if (file == nullptr) return false;
    size_t size = fread(prefix, 1, strlen(magic), file);
    fclose(file);
    return size == strlen(magic) && strcmp(prefix, magic) == 0;
}

static bool adopt_file(void *context, const char *path, const char *name) {
    struct adoption *a = context;
    char target[PATH_MAX];
    struct text t = text_begin(target, sizeof target);
    text_add(&t, "%s/choices/%s", a->directory, name);
    if (t.is_cut || !is_input(path)) return true;
    if (!store_make_directories(target)) return false;
    if (link(path, target) != 0) return errno == EEXIST;
    a->count++;
    return true;
}

bool corpus_adopt(const char *directory, uint32_t *count) {
    struct adoption a = {.directory = directory};
    bool is_done = for_each_file(directory, adopt_file, &a);
    *count = a.count;
    return is_done;
}

/* ---- removing inputs ---- */

struct corpus_removal {
    const char *original; /* The file whose copies are removed; nullptr: empty files are. */
    off_t size;
    uint32_t count;
};

static bool have_same_bytes(const char *path, const char *other_path) {
    FILE *file = fopen(path, "rb"), *other = fopen(other_path, "rb");
    bool is_same = file != nullptr && other != nullptr;
    for (int byte = 0; is_same && byte != EOF;) {
        byte = getc(file);
        is_same = byte == getc(other);
    }
    if (file != nullptr) fclose(file);
    if (other != nullptr) fclose(other);
    return is_same;
}

/* libFuzzer names an input by its SHA-1, and near_corpus.c by a shorter hash. */
static bool has_fuzzer_name(const char *name) {
    const bool is_start = strncmp(name, "start-", strlen("start-")) == 0;
    const char *hash = is_start ? name + strlen("start-") : name;
    const size_t digits = strspn(hash, "0123456789abcdef");
    return digits == (is_start ? 16 : 40) && hash[digits] == 0;
}

/* A user's failing input keeps its name, beside the fuzzer's copy. */
static bool keep_beside(const char *path, const char *name, const char *original) {
    char target[PATH_MAX];
    const char *slash = strrchr(original, '/');
    struct text t = text_begin(target, sizeof target);
    text_add(&t, "%.*s%s", slash != nullptr ? (int)(slash + 1 - original) : 0, original, name);
    return !t.is_cut && (link(path, target) == 0 || have_same_bytes(path, target));
}

static bool remove_file(void *context, const char *path, const char *name) {
    struct corpus_removal *r = context;
    struct stat status;
    if (stat(path, &status) != 0 || status.st_size != r->size) return true;
    if (r->original != nullptr && !have_same_bytes(path, r->original)) return true;
    if (has_fuzzer_name(name) || (r->original != nullptr && keep_beside(path, name, r->original)))
        r->count += unlink(path) == 0;
    return true;
}

static uint32_t remove_files(const char *directory, struct corpus_removal removal) {
    static const char *const subdirectories[] = {"choices", "actions"};
    for (size_t i = 0; i < sizeof subdirectories / sizeof subdirectories[0]; i++) {
        char path[PATH_MAX];
        struct text t = text_begin(path, sizeof path);
        text_add(&t, "%s/%s", directory, subdirectories[i]);
        for_each_file(path, remove_file, &removal);
    }
    return removal.count;
}

bool corpus_remove_copies(const char *directory, const char *failing) {
    struct stat status;
    return stat(failing, &status) == 0 &&
           remove_files(directory, (struct corpus_removal){failing, status.st_size, 0}) > 0;
}

uint32_t corpus_clean(const char *directory) {
    return remove_files(directory, (struct corpus_removal){0});
}
