/* test_request.c - the notation of commands. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/choice.h"
#include "node/machine/request.h"

/* Goal: any bytes fit into a scenario, and come back. Method: random strings, mostly of the
 * characters that escapes consist of. */
Test(request, round_trip) {
    static const char alphabet[] = "\\\\xx4a\"\n#[\xc3\xa4";
    char text[REQUEST_NOTATION_SIZE];
    uint64_t random = 1;
    for (uint32_t i = 0; i < 3000; i++) {
        struct request request = {.size = i % 100 == 0 ? REQUEST_SIZE_MAX : 1 + i % 20}, back;
        for (size_t j = 0; j < request.size; j++) {
            uint64_t number = random_next(&random);
            request.bytes[j] = alphabet[number % sizeof alphabet];
            if (i % 3 == 0) request.bytes[j] = (char)number;
        }
        request_print(&request, text);
        cr_assert_null(strpbrk(text, "\"\n"));
        (void)request_parse(text, &back);
        cr_assert(back.size == request.size && memcmp(back.bytes, request.bytes, back.size) == 0);
    }
}

Test(request, only_escapes_are_special) {
    char text[REQUEST_NOTATION_SIZE];
    struct request request;
    (void)request_parse("\\n\\x22\xc3\xa4\\x4", &request);
    cr_assert_str_eq(request.bytes, "\\n\"\xc3\xa4\\x4");
    request_print(&request, text);
    cr_assert_str_eq(text, "\\n\\x22\xc3\xa4\\x4");
    cr_assert(request_notations_agree("\\x22a", 5, "\"a", 2));
    cr_assert_not(request_notations_agree("\\x22a", 5, "\"", 1));
}
