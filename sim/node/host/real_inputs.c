#include "real_inputs.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/common/hash.h"

enum { INPUTS_MAX = 1 << 14 /* Any further file is left out. */ };

/* A process hashes each file only once. Those of this run come first. */
static struct input {
    uint64_t path_hash, hash;
} inputs[INPUTS_MAX];
static uint32_t known_count, read_count;

bool real_input_hash(const char *path, uint64_t *hash) {
    char bytes[1 << 14];
    ssize_t size = -1;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    while (file >= 0 && (size = read(file, bytes, sizeof bytes)) > 0)
        *hash = XXH3_64bits_withSeed(bytes, (size_t)size, *hash);
    if (file >= 0) close(file);
    return size == 0;
}

/* The threads of the model checker call this, too, so it writes only if it must. */
void real_inputs_forget(void) {
    if (read_count > 0) read_count = 0;
}

void real_inputs_note(const char *path) {
    struct input input = {.path_hash = XXH3_64bits(path, strlen(path))};
    uint32_t i = 0;
    while (i < known_count && inputs[i].path_hash != input.path_hash) i++;
    if (i < read_count || i == INPUTS_MAX) return;
    if (i < known_count) input = inputs[i];
    else if (real_input_hash(path, &input.hash)) known_count++;
    else return;
    inputs[i] = inputs[read_count];
    inputs[read_count++] = input;
}

/* The sum depends neither on the order of the files, nor on where they are. */
void real_inputs_cite(struct violation *v) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < read_count; i++) sum += inputs[i].hash;
    if (read_count == 0) return;
    struct evidence *e = violation_add_evidence(
        v, 0, 0, "the real files that were read have the hash %016" PRIx64, sum);
    if (e != NULL) e->is_detail = true;
}
