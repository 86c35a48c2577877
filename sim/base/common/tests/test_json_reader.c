/* test_json_reader.c - only a whole object is parsed, and no value is converted to another type. */
#include "base/common/encoding/json_reader.h"

#include <criterion/criterion.h>
#include <string.h>

Test(json_reader, a_truncated_object_is_rejected) {
    static const char whole[] = "{\"a\":{\"b\":[1,\"c\"]},\"d\":{}}";
    for (size_t length = 0; length < strlen(whole); length++) {
        char text[sizeof whole] = {0};
        size_t end;
        memcpy(text, whole, length);
        cr_assert_null(json_parse(text, length, &end), "%s", text);
        cr_assert_null(json_parse(text, sizeof text, &end), "%s, and zero bytes", text);
    }
}

Test(json_reader, values_keep_their_types) {
    static const char text[] = "{\"max\":18446744073709551615,\"minus\":-1,\"half\":0.5,"
                               "\"word\":\"7\",\"utf8\":\"\xc3\xa9\",\"list\":[1]} rest";
    size_t end;
    uint64_t number = 0;
    double decimal = 0;
    struct json_object *tree = json_parse(text, strlen(text), &end);
    cr_assert_str_eq(text + end, "rest");
    cr_assert(json_number(json_member(tree, "max"), &number) && number == UINT64_MAX);
    cr_assert(json_decimal(json_member(tree, "half"), &decimal) && decimal == 0.5);
    cr_assert_str_eq(json_member_text(tree, "utf8"), "\xc3\xa9");
    cr_assert_not(json_number(json_member(tree, "minus"), &number));
    cr_assert_not(json_number(json_member(tree, "half"), &number));
    cr_assert_not(json_number(json_member(tree, "word"), &number));
    cr_assert_not(json_is_true(json_member(tree, "max")));
    cr_assert_null(json_member_text(tree, "max"));
    cr_assert_null(json_element(tree, 0));
    cr_assert_null(json_members(json_member(tree, "list")));
    cr_assert_null(json_member(json_member(tree, "list"), "max"));
    cr_assert_null(json_members(nullptr));
    json_object_put(tree);
}
