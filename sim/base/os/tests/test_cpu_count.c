/* test_cpu_count.c - the limits of a container. Method: each case builds its own /proc and /sys. */
#include "base/os/cpu_count.h"

#include <criterion/criterion.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/common/store.h"

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status, (void)type, (void)place;
    return remove(path);
}

/* `files` has pairs of a path and a text, and ends with nullptr. */
static uint32_t count_of_16(const char *const *files) {
    char root[] = "/tmp/raftsim-cpus-XXXXXX", path[PATH_MAX];
    cr_assert_not_null(mkdtemp(root));
    for (; files[0] != nullptr; files += 2) {
        snprintf(path, sizeof path, "%s/%s", root, files[0]);
        cr_assert(store_make_directories(path));
        FILE *file = fopen(path, "w");
        cr_assert(file != nullptr && fputs(files[1], file) >= 0 && fclose(file) == 0);
    }
    const uint32_t count = cpu_count_below(root, 16);
    nftw(root, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
    return count;
}
#define COUNT(...) count_of_16((const char *const[]){__VA_ARGS__, nullptr})
#define GROUP "proc/self/cgroup", "0::/pod/job\n"

Test(cpu_count, a_quota_is_rounded_up) {
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/job/cpu.max", "150000 100000\n"), 2);
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/job/cpu.max", "1000 100000\n"), 1);
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/job/cpu.max", "9900000 100000\n"), 16);
}

Test(cpu_count, the_limits_of_ancestors_apply) {
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/job/cpu.max", "max 100000\n",
                       "sys/fs/cgroup/pod/cpu.max", "400000 100000\n"),
                 4);
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/cpu.max", "300000 100000\n"), 3);
}

Test(cpu_count, each_worker_needs_memory) {
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/memory.max", "2147483648\n"), 4);
    cr_expect_eq(COUNT("proc/meminfo", "MemFree: 1 kB\nMemAvailable:    1600000 kB\n"), 3);
    cr_expect_eq(COUNT("proc/meminfo", "MemAvailable: 1000 kB\n"), 1);
}

Test(cpu_count, version_1_has_other_files) {
    cr_expect_eq(COUNT("proc/self/cgroup", "5:cpuset:/\n4:cpu,cpuacct:/docker/1\n",
                       "sys/fs/cgroup/cpu/cpu.cfs_quota_us", "200000\n",
                       "sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n"),
                 2);
    cr_expect_eq(COUNT("proc/self/cgroup", "3:memory:/job\n",
                       "sys/fs/cgroup/memory/job/memory.limit_in_bytes", "1610612736\n"),
                 3);
}

Test(cpu_count, controllers_come_in_any_order) {
    cr_expect_eq(COUNT("proc/self/cgroup", "4:cpuacct,cpu:/job\n",
                       "sys/fs/cgroup/cpu/job/cpu.cfs_quota_us", "200000\n",
                       "sys/fs/cgroup/cpu/job/cpu.cfs_period_us", "100000\n"),
                 2);
}

Test(cpu_count, the_limit_for_throttling_applies) {
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/pod/memory.high", "1073741824\n",
                       "sys/fs/cgroup/pod/memory.current", "9000000\n"),
                 2);
}

#define USED_1                                                                                     \
    "proc/self/cgroup", "3:memory:/\n", "sys/fs/cgroup/memory/memory.limit_in_bytes",              \
        "4294967296\n", "sys/fs/cgroup/memory/memory.usage_in_bytes", "3758096384\n"
#define USED_2                                                                                     \
    GROUP, "sys/fs/cgroup/memory.max", "4294967296\n", "sys/fs/cgroup/memory.current",             \
        "3758096384\n"

Test(cpu_count, memory_in_use_counts_unless_it_is_a_cache) {
    cr_expect_eq(COUNT(USED_1), 1);
    cr_expect_eq(COUNT(USED_2), 1);
    cr_expect_eq(
        COUNT(USED_1, "sys/fs/cgroup/memory/memory.stat", "total_inactive_file 1073741824\n"), 3);
    cr_expect_eq(COUNT(USED_2, "sys/fs/cgroup/memory.stat",
                       "inactive_file 536870912\nactive_file 2147483648\n"),
                 6);
}

Test(cpu_count, other_texts_set_no_limit) {
    cr_expect_eq(COUNT(GROUP, "sys/fs/cgroup/cpu.max", "", "sys/fs/cgroup/memory.max", "max\n",
                       "sys/fs/cgroup/cpu.cfs_quota_us", "-1\n", "sys/fs/cgroup/cpu.cfs_period_us",
                       "100000\n", "sys/fs/cgroup/pod/cpu.max", "5 0\n"),
                 16);
    cr_expect_eq(COUNT("proc/self/cgroup", "0::"), 16);
    cr_expect_eq(COUNT("proc/self/cgroup", "\nx\n1:cpu\n"), 16);
}
