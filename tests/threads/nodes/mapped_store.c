/* mapped_store.c - an engine that survives a kill only because of the order of its stores. It fills
 * the unused one of two copies, and then switches to it on an earlier page. With SYNCED, it syncs so
 * many bytes before and after the switch. */
#define ENGINE_ASSUMES MACHINE_NO_CREATION_CRASH
#include "keyed_store.h"

#include <dirent.h>
#include <sys/mman.h>

static struct {
    int current;
    struct copy {
        struct slot {
            char bytes[VALUE_MAX];
            size_t size;
        } slots[KEYS + 1];
    } copies[2];
} *data;

static struct slot *find(int copy, char key) {
    return &data->copies[copy].slots[key == INDEX_KEY ? KEYS : key - 'a'];
}

static const char *engine_open(void) {
    const int file = open("data", O_RDWR | O_CREAT, 0644);
    ftruncate(file, sizeof *data);
    data = mmap(NULL, sizeof *data, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
#ifdef SYNCED
    fsync(file);
#endif
#ifdef EXPECTS_DOT_FIRST
    if (readdir(opendir("."))->d_name[0] != '.') return "the directory is damaged";
#endif
    return NULL;
}

static size_t engine_get(char key, char out[VALUE_MAX]) {
    const struct slot *slot = find(data->current, key);
    memcpy(out, slot->bytes, slot->size);
    return slot->size;
}

static void engine_begin(void) { data->copies[!data->current] = data->copies[data->current]; }

static void engine_put(char key, const void *bytes, size_t size) {
    struct slot *slot = find(!data->current, key);
    memcpy(slot->bytes, bytes, slot->size = size);
}

static void sync_data(void) {
#ifdef SYNCED
    msync(data, SYNCED, MS_SYNC);
#endif
}

static void engine_commit(void) {
    sync_data();
    data->current = !data->current;
    sync_data();
}
