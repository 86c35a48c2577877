/* fuzz_saved_run.c - libFuzzer over the reader of saved runs, which loads a file or says what is
 * wrong with it. */
#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "fuzz.h"
#include "run/seed/saved_run.h"

static char path[64];

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    (void)argc;
    (void)argv;
    snprintf(path, sizeof path, "/tmp/fuzz_saved_run.%ld", (long)getpid());
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    FILE *file = fopen(path, "wb");
    assert(file != nullptr);
    size_t written = fwrite(data, 1, size, file);
    int status = fclose(file);
    assert(written == size && status == 0);
    struct saved_run a;
    struct saved_run_error error = {{0}};
    if (saved_run_load(path, &a, &error)) saved_run_free(&a);
    else assert(strncmp(error.text, path, strlen(path)) == 0);
    unlink(path);
    return 0;
}
