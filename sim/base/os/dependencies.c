/* dependencies.c - repeats the dynamic linker's search for the direct dependencies of a library. */
#include "dependencies.h"

#include <dlfcn.h>
#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#ifndef __GLIBC__ /* Other C libraries do not reveal their search paths. */

bool dependencies_conflict(const char *a, const char *b, char *name, size_t size) {
    (void)a, (void)b, (void)name, (void)size;
    return false;
}

#else

/* Returns the name of the nth dependency, or nullptr. */
static const char *needed(void *library, size_t nth) {
    struct link_map *map;
    ElfW(Addr) strings = 0;
    if (dlinfo(library, RTLD_DI_LINKMAP, (void *)&map) != 0) return nullptr;
    for (const ElfW(Dyn) *d = map->l_ld; d->d_tag != DT_NULL; d++)
        if (d->d_tag == DT_STRTAB) strings = d->d_un.d_ptr;
    if (strings < map->l_addr) strings += map->l_addr; /* Not every architecture relocates it. */
    for (const ElfW(Dyn) *d = map->l_ld; d->d_tag != DT_NULL; d++)
        /* NOLINTNEXTLINE(performance-no-int-to-ptr): ELF stores addresses as numbers. */
        if (d->d_tag == DT_NEEDED && nth-- == 0) return (const char *)(strings + d->d_un.d_val);
    return nullptr;
}

static bool needs(void *library, const char *name) {
    const char *other;
    for (size_t i = 0; (other = needed(library, i)) != nullptr; i++)
        if (strcmp(other, name) == 0) return true;
    return false;
}

/* The result is all zeros if no directory of the search path has the file. */
static struct stat find(void *library, const char *name) {
    struct stat file = {0};
    Dl_serinfo size, *search = nullptr;
    if (dlinfo(library, RTLD_DI_SERINFOSIZE, &size) == 0) search = malloc(size.dls_size);
    if (search == nullptr) return file;
    search->dls_size = size.dls_size;
    search->dls_cnt = size.dls_cnt;
    unsigned count = dlinfo(library, RTLD_DI_SERINFO, search) == 0 ? search->dls_cnt : 0;
    const Dl_serpath *directories = search->dls_serpath;
    for (unsigned i = 0; i < count; i++) {
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%s/%s", directories[i].dls_name, name);
        if (stat(path, &file) == 0) break;
    }
    free(search);
    return file;
}

static void *find_loaded(const char *path) {
    char full[PATH_MAX];
    snprintf(full, sizeof full, "%s%s", strchr(path, '/') != nullptr ? "" : "./", path);
    return dlopen(full, RTLD_LAZY | RTLD_NOLOAD);
}

bool dependencies_conflict(const char *a, const char *b, char *name, size_t size) {
    void *first = find_loaded(a), *second = find_loaded(b);
    const char *shared;
    if (first == nullptr || second == nullptr) return false;
    for (size_t i = 0; (shared = needed(first, i)) != nullptr; i++) {
        if (!needs(second, shared)) continue;
        const struct stat x = find(first, shared), y = find(second, shared);
        if (x.st_dev == y.st_dev && x.st_ino == y.st_ino) continue;
        snprintf(name, size, "%s", shared);
        return true;
    }
    return false;
}

#endif
