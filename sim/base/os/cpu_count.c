/* cpu_count.c - reads the affinity mask, which taskset and batch systems restrict, and the limits of
 * control groups, by which containers are restricted. A missing or malformed file sets no limit. */
#include "cpu_count.h"

#include <limits.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Copies the rest of the first line of the file that contains `key`. */
static bool read_after(const char *directory, const char *name, const char *key,
                       char out[PATH_MAX]) {
    char line[2 * PATH_MAX + 64];
    snprintf(line, sizeof line, "%s/%s", directory, name);
    FILE *file = fopen(line, "re");
    if (file == NULL) return false;
    const char *found = NULL;
    while (found == NULL && fgets(line, PATH_MAX, file) != NULL) found = strstr(line, key);
    fclose(file);
    if (found == NULL) return false;
    found += strlen(key);
    snprintf(out, PATH_MAX, "%.*s", (int)strcspn(found, "\n"), found);
    return true;
}

/* Returns 0 for "max" and "-1", which mean that there is no limit. */
static uint64_t read_number(const char *directory, const char *name, const char *key) {
    char text[PATH_MAX];
    const long long number = read_after(directory, name, key, text) ? strtoll(text, NULL, 10) : 0;
    return number > 0 ? (uint64_t)number : 0;
}

static void limit_by_memory(uint64_t bytes, uint64_t *count) {
    if (bytes != 0 && bytes / CPU_COUNT_WORKER_BYTES < *count)
        *count = bytes / CPU_COUNT_WORKER_BYTES;
}

/* A quota of one and a half CPUs is used up only by two workers. */
static void limit_by_quota(uint64_t quota, uint64_t period, uint64_t *count) {
    if (quota != 0 && period != 0 && (quota - 1) / period + 1 < *count)
        *count = (quota - 1) / period + 1;
}

/* A group has the files of either version 2 or version 1. */
static void limit_by_group(const char *group, uint64_t *count) {
    limit_by_quota(read_number(group, "cpu.max", ""), read_number(group, "cpu.max", " "), count);
    limit_by_memory(read_number(group, "memory.max", ""), count);
    limit_by_quota(read_number(group, "cpu.cfs_quota_us", ""),
                   read_number(group, "cpu.cfs_period_us", ""), count);
    limit_by_memory(read_number(group, "memory.limit_in_bytes", ""), count);
}

/* The limits of all ancestors apply. In a container, the top of the hierarchy is often its own group. */
static void limit_by_hierarchy(const char *root, const char *mount, const char *key,
                               uint64_t *count) {
    char path[PATH_MAX], group[2 * PATH_MAX];
    if (!read_after(root, "proc/self/cgroup", key, path)) return;
    for (;;) {
        snprintf(group, sizeof group, "%s/sys/fs/cgroup%s%s", root, mount, path);
        limit_by_group(group, count);
        char *last = strrchr(path, '/');
        if (last == NULL) return;
        *last = 0;
    }
}

uint32_t cpu_count_below(const char *root, uint32_t cpus) {
    uint64_t count = cpus;
    limit_by_memory(1024 * read_number(root, "proc/meminfo", "MemAvailable:"), &count);
    limit_by_hierarchy(root, "", "0::", &count);
    limit_by_hierarchy(root, "/cpu", ":cpu:", &count);
    limit_by_hierarchy(root, "/cpu", ":cpu,cpuacct:", &count);
    limit_by_hierarchy(root, "/memory", ":memory:", &count);
    return count > 0 ? (uint32_t)count : 1;
}

uint32_t cpu_count(void) {
    cpu_set_t set;
    const int cpus = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
    return cpu_count_below("", (uint32_t)cpus);
}
