/* test_shortages.c - a failed copy of a library leaves nothing behind. */
#include <criterion/criterion.h>
#include <unistd.h>

#include "base/os/loaded_files.h"

Test(shortages, a_failed_copy_keeps_no_descriptor) {
    const int lowest = dup(STDERR_FILENO);
    close(lowest);
    cr_expect_eq(loaded_files_copy("/no/such/file"), -1);
    cr_expect_eq(dup(STDERR_FILENO), lowest);
}
