/* run_files.c - makes a plain program of a fuzz target, which runs once over each file. The target
 * is thus built and tested with its corpus in every build. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"

constexpr int INPUT_MAX = 1 << 20;
/* The exit codes of raftsim for such errors. */
constexpr int EXIT_USAGE = 2;
constexpr int EXIT_IO = 5;

/* Without libFuzzer nothing is mutated, but the mutator of the target refers to this function. */
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t size_max) {
    (void)data;
    (void)size_max;
    return size;
}

static int run_file(const char *path) {
    static uint8_t input[INPUT_MAX];
    FILE *file = fopen(path, "rb");
    if (file == nullptr) {
        fprintf(stderr, "%s: %s\n", path, strerror(errno));
        return EXIT_IO;
    }
    size_t size = fread(input, 1, sizeof input, file);
    int has_failed = ferror(file);
    fclose(file);
    if (has_failed) {
        fprintf(stderr, "cannot read %s\n", path);
        return EXIT_IO;
    }
    LLVMFuzzerTestOneInput(input, size);
    return 0;
}

/* The options of libFuzzer begin with one dash, and those of target.h with two. */
static int has_options(int argc, char **argv) {
    for (int i = 1; i < argc; i++)
        if (argv[i][0] == '-' && argv[i][1] != '-') return 1;
    return 0;
}

int main(int argc, char **argv) {
    if (has_options(argc, argv)) {
        fprintf(stderr,
                "%s was built without libFuzzer; install clang-22 and libclang-rt-22-dev, "
                "and run './dev fuzz'\n",
                argv[0]);
        return EXIT_USAGE;
    }
    LLVMFuzzerInitialize(&argc, &argv);
    int count = 0;
    for (int i = 1; i < argc; i++) {
        if (argv[i][0] == '-') continue;
        count++;
        int code = run_file(argv[i]);
        if (code != 0) return code;
    }
    printf("%d inputs ran\n", count);
    return 0;
}
