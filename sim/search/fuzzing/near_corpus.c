/* near_corpus.c - a start's file is named by a hash, so adding it again changes nothing. */
#include "near_corpus.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/hash.h"
#include "base/common/store.h"
#include "base/os/exit_code.h"
#include "base/os/os_error.h"
#include "near_input.h"
#include "near_start.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"

/* The file may itself be an input, whose edits then stay at the end. */
char *near_corpus_read(const char *path, FILE *errors) {
    struct scenario scenario;
    char *text, *input, name[PATH_MAX];
    size_t size;
    if (!scenario_load_text(path, &scenario, &text, &size, errors)) return nullptr;
    scenario_free(&scenario);
    struct text t = text_begin(name, sizeof name);
    text_add_printable(&t, path);
    const size_t split = near_input_split(text, size, &(struct near_edits){0});
    const int length = asprintf(&input, "%.*s" NEAR_START_MARK "%s%.*s", (int)split, text, name,
                                (int)(size - split), text + split);
    free(text);
    if (length < 0) exit_if_null(nullptr);
    if (length <= NEAR_INPUT_MAX - NEAR_EDITS_SIZE) return input;
    static_assert(NEAR_INPUT_MAX == 1 << 20, "the error names the limit");
    fprintf(errors, "%s: the fuzzer takes only scenarios below 1 MB\n", name);
    free(input);
    return nullptr;
}

const char *near_corpus_missing(const char *input, const struct campaign *campaign, bool is_named) {
    struct near_start start;
    if (!near_start_open(&start, input, strlen(input), campaign, is_named)) return "too many lines";
    near_start_close(&start);
    return start.missing;
}

/* Like libFuzzer, this does not sync its files. */
bool near_corpus_add(const char *corpus, const char *input) {
    char path[PATH_MAX];
    struct text t = text_begin(path, sizeof path);
    text_add(&t, "%s/actions/start-%016" PRIx64, corpus,
             (uint64_t)XXH3_64bits(input, strlen(input)));
    errno = ENAMETOOLONG;
    FILE *file = !t.is_cut && store_make_directories(path) ? fopen(path, "wbxe") : nullptr;
    if (file == nullptr) return errno == EEXIST || os_fail("%s", path);
    const bool is_written = fputs(input, file) >= 0;
    if (fclose(file) == 0 && is_written) return true;
    os_fail("%s", path);
    unlink(path); /* A part of the start would otherwise stand for it in later searches. */
    return false;
}

bool near_corpus_add_bundled(const char *corpus, const struct campaign *campaign) {
    char *directory = installed_directory("scenarios");
    struct file_list files;
    if (directory == nullptr) return true;
    if (!file_list_make(&files, &directory, 1)) return false;
    bool is_good = true;
    for (size_t i = 0; i < files.count && is_good; i++) {
        char *input = near_corpus_read(files.paths[i], stderr);
        if (input != nullptr && near_corpus_missing(input, campaign, false) == nullptr)
            is_good = near_corpus_add(corpus, input);
        free(input);
    }
    file_list_free(&files);
    return is_good;
}
