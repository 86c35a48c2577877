/* test_shortages.c - a failed copy of a library, and a guard without memory, leave nothing behind. */
#include <criterion/criterion.h>
#include <errno.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/os/confinement/guard.h"
#include "base/os/loaded_files.h"
#include "base/os/os_error.h"

Test(shortages, a_failed_copy_keeps_no_descriptor) {
    const int lowest = dup(STDERR_FILENO);
    close(lowest);
    cr_expect_eq(loaded_files_copy("/no/such/file"), -1);
    cr_expect_eq(dup(STDERR_FILENO), lowest);
}

Test(shortages, a_guard_needs_memory) {
    struct rlimit limit;
    getrlimit(RLIMIT_AS, &limit);
    setrlimit(RLIMIT_AS, &(struct rlimit){0, limit.rlim_max});
    const struct guard *guard = guard_new();
    setrlimit(RLIMIT_AS, &limit);
    cr_expect_null(guard);
    cr_expect_eq(os_error.number, ENOMEM);
}
