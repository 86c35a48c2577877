/* cpu_count.c - reads the affinity mask, which taskset and batch systems restrict, and the limits of
 * control groups, by which containers are restricted. A missing or malformed file sets no limit. */
#include "cpu_count.h"

#include <limits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Copies the rest of the first line of the file that begins with `key`. */
static bool read_after(const char *directory, const char *name, const char *key,
                       char out[PATH_MAX]) {
    char line[2 * PATH_MAX + 64];
    snprintf(line, sizeof line, "%s/%s", directory, name);
    FILE *file = fopen(line, "re");
    if (file == nullptr) return false;
    bool is_found = false;
    while (!is_found && fgets(line, PATH_MAX, file) != nullptr)
        is_found = strncmp(line, key, strlen(key)) == 0;
    fclose(file);
    if (!is_found) return false;
    const char *found = line + strlen(key);
    snprintf(out, PATH_MAX, "%.*s", (int)strcspn(found, "\n"), found);
    return true;
}

/* Returns 0 for "max" and "-1", which mean that there is no limit. */
static uint64_t read_number(const char *directory, const char *name, const char *key) {
    char text[PATH_MAX];
    const long long number =
        read_after(directory, name, key, text) ? strtoll(text, nullptr, 10) : 0;
    return number > 0 ? (uint64_t)number : 0;
}

static void limit_by_memory(uint64_t limit, uint64_t used, uint64_t *count) {
    /* raftsim itself uses a little, which must not cost a limit of 1 GiB its second worker. */
    constexpr int ALLOWANCE = CPU_COUNT_WORKER_BYTES / 4;
    used = used > ALLOWANCE ? used - ALLOWANCE : 0;
    const uint64_t workers = limit > used ? (limit - used) / CPU_COUNT_WORKER_BYTES : 0;
    if (limit != 0 && workers < *count) *count = workers;
}

/* A quota of one and a half CPUs is used up only by two workers. */
static void limit_by_quota(uint64_t quota, uint64_t period, uint64_t *count) {
    if (quota != 0 && period != 0 && (quota - 1) / period + 1 < *count)
        *count = (quota - 1) / period + 1;
}

/* The kernel reclaims its caches before it enforces a limit, and a build leaves them full. */
static uint64_t read_used(const char *group, const char *name, const char *const *caches) {
    uint64_t used = read_number(group, name, "");
    for (; *caches != nullptr; caches++) {
        const uint64_t cached = read_number(group, "memory.stat", *caches);
        used -= cached < used ? cached : used;
    }
    return used;
}

static void limit_by_version_1(const char *group, uint64_t *count) {
    static const char *const caches[] = {"total_active_file ", "total_inactive_file ", nullptr};
    limit_by_quota(read_number(group, "cpu.cfs_quota_us", ""),
                   read_number(group, "cpu.cfs_period_us", ""), count);
    limit_by_memory(read_number(group, "memory.limit_in_bytes", ""),
                    read_used(group, "memory.usage_in_bytes", caches), count);
}

static void limit_by_version_2(const char *group, uint64_t *count) {
    static const char *const caches[] = {"active_file ", "inactive_file ", "slab_reclaimable ",
                                         nullptr};
    char text[PATH_MAX], *period;
    if (read_after(group, "cpu.max", "", text)) {
        const uint64_t quota = strtoull(text, &period, 10);
        limit_by_quota(quota, strtoull(period, nullptr, 10), count);
    }
    const uint64_t used = read_used(group, "memory.current", caches);
    limit_by_memory(read_number(group, "memory.max", ""), used, count);
    limit_by_memory(read_number(group, "memory.high", ""), used, count);
}

/* The limits of all ancestors apply. In a container, the top of the hierarchy is often its own group.
 * Version 2 has no controller in its paths. */
static void limit_by_hierarchy(const char *root, const char *controller, const char *path,
                               uint64_t *count) {
    char group[2 * PATH_MAX];
    for (const char *end = path + strlen(path); end != nullptr;
         end = memrchr(path, '/', (size_t)(end - path))) {
        snprintf(group, sizeof group, "%s/sys/fs/cgroup/%s%.*s", root, controller,
                 (int)(end - path), path);
        if (controller[0] == 0) limit_by_version_2(group, count);
        else limit_by_version_1(group, count);
    }
}

/* Each line is like "4:cpuacct,cpu:/path", with any controllers in any order. */
static void limit_by_groups(const char *root, uint64_t *count) {
    char line[PATH_MAX];
    snprintf(line, sizeof line, "%s/proc/self/cgroup", root);
    FILE *file = fopen(line, "re");
    if (file == nullptr) return;
    while (fgets(line, sizeof line, file) != nullptr) {
        char *rest = line;
        strsep(&rest, ":");
        char *controllers = strsep(&rest, ":");
        const char *path = strsep(&rest, "\n");
        for (const char *name; path != nullptr && (name = strsep(&controllers, ",")) != nullptr;)
            if (name[0] == 0 || strcmp(name, "cpu") == 0 || strcmp(name, "memory") == 0)
                limit_by_hierarchy(root, name, path, count);
    }
    fclose(file);
}

uint32_t cpu_count_below(const char *root, uint32_t cpus) {
    uint64_t count = cpus;
    limit_by_memory(1024 * read_number(root, "proc/meminfo", "MemAvailable:"), 0, &count);
    limit_by_groups(root, &count);
    return count > 0 ? (uint32_t)count : 1;
}

uint32_t cpu_count(void) {
    cpu_set_t set;
    const int cpus = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
    return cpu_count_below("", (uint32_t)cpus);
}
