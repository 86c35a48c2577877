/* test_confirmation.c - a failure in a shared process counts only if a new process repeats it. */
#include <criterion/criterion.h>
#include <string.h>

#include "search/campaign/confirmation.h"

Test(confirmation, says_how_the_new_process_differs) {
    static struct job_result first = {.has_failed = true}, second;
    struct statement lines[] = {{.line = 1}, {.line = 2}};
    const struct job job = {.scenario =
                                &(struct scenario){.statements = lines, .statement_count = 2}};
    char text[CONFIRMATION_TEXT_SIZE];
    cr_assert(confirmation_begin(&job, &first, &second));
    cr_expect(confirmation_has_failed(&job, &second, text) &&
              strstr(text, "but passed") != nullptr);
    second.has_failed = true;
    cr_expect(!confirmation_has_failed(&job, &second, text));
    second.play.statement = 1;
    cr_expect(confirmation_has_failed(&job, &second, text) &&
              strstr(text, "but failed differently") != nullptr);
}
