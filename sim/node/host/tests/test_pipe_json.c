/* The values of a line, in each spelling that JSON allows. tests/nodes/programs has the malformed lines. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "node/host/pipe_json.h"

static struct pipe_reader reader;

static struct pipe_object open_line(const char *line) {
    struct pipe_object o;
    pipe_line_open(&reader, line, strlen(line), &o);
    return o;
}

Test(pipe_json, decodes_each_escape) {
    static const char *const rows[][2] = {
        {"{\"text\":\"\"}", ""},
        {"{\"text\":\"\\\"\\\\\\/\\b\\f\\n\\r\\t\"}", "\"\\/\b\f\n\r\t"},
        {"{\"text\":\"a text that is longer than a name\\n\"}",
         "a text that is longer than a name\n"},
        {"{\"te\\u0078t\":\"\\u0041\\u00e9\\u20AC\"}", "A\xc3\xa9\xe2\x82\xac"},
        {"{\"text\":\"\\ud83d\\ude00\"}", "\xf0\x9f\x98\x80"},
        {"{\"text\":\"\\ud83d\\u0021\\ude00\\u0000\"}", "\xef\xbf\xbd!\xef\xbf\xbd\xef\xbf\xbd"},
        {"{\"text\":\"\xff\xc3\xa9\"}", "\xff\xc3\xa9"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct pipe_object o = open_line(rows[i][0]);
        cr_expect_str_eq(pipe_string(&o, "text"), rows[i][1]);
        cr_expect(pipe_object_close(&o), "%s", rows[i][0]);
    }
}

Test(pipe_json, reads_members_after_nested_ones_and_blanks) {
    uint64_t numbers[HOST_NODE_MAX + 1];
    size_t size;
    struct pipe_object o =
        open_line(" { \"members\" : {\"voters\":[1 , 2],\"learners\":[ ]} "
                  ",\t\"match\":[0,\"7\"],\"none\":null,"
                  "\"to\":1,\"to\":18446744073709551615,\"bytes\":\"\\/w==\",\"flag\":true }\r");
    cr_expect_eq(pipe_members(&o, "members").voters, 6);
    cr_expect_eq(pipe_numbers(&o, "match", UINT64_MAX, numbers), 2);
    cr_expect_eq(numbers[1], 7);
    cr_expect_eq(pipe_number(&o, "none?"), 0);
    cr_expect_eq(pipe_number(&o, "t?"), 0);
    cr_expect_eq(pipe_number(&o, "total?"), 0);
    cr_expect_eq(pipe_number(&o, "to"), UINT64_MAX);
    cr_expect_eq(*(const uint8_t *)pipe_bytes(&o, "bytes", &size), 0xff);
    cr_expect_eq(size, 1);
    cr_expect(pipe_bool(&o, "flag"));
    cr_expect(pipe_object_close(&o), "%s", reader.problem);
}

Test(pipe_json, rejects_each_prefix_of_a_line_and_each_zero_byte) {
    static const char whole[] =
        "{\"a\":[-1.5e+3,true,false,null,{}],\"b\\n\":\"a long text \\ud83d\\ude00 and more\"}";
    struct pipe_object o = open_line(whole);
    cr_assert_str_empty(reader.problem);
    for (size_t length = 0; length < strlen(whole); length++) {
        char *line = strndup(whole, length), *with_zero = strdup(whole);
        with_zero[length] = 0;
        pipe_line_open(&reader, line, length, &o);
        cr_expect_str_not_empty(reader.problem, "%s", line);
        pipe_line_open(&reader, with_zero, strlen(whole), &o);
        cr_expect_str_not_empty(reader.problem, "%s", line);
        free(line), free(with_zero);
    }
}

Test(pipe_json, rejects_more_numbers_than_there_is_room_for) {
    uint64_t numbers[HOST_NODE_MAX + 1];
    char line[256], *end = stpcpy(line, "{\"match\":[0");
    for (int count = 2; count <= HOST_NODE_MAX + 2; count++) {
        end = stpcpy(end, ",0");
        stpcpy(end, "]}");
        struct pipe_object o = open_line(line);
        pipe_numbers(&o, "match", UINT64_MAX, numbers);
        cr_expect_eq(pipe_object_close(&o), count <= HOST_NODE_MAX + 1, "%d numbers", count);
    }
}

Test(pipe_json, keeps_no_member_of_an_object_with_too_many) {
    char line[256], *end = stpcpy(line, "{\"a\":0");
    for (int count = 2; count <= PIPE_MEMBERS_MAX + 1; count++) {
        end = stpcpy(end, ",\"a\":0");
        stpcpy(end, "}");
        cr_expect_eq(open_line(line).count, count <= PIPE_MEMBERS_MAX ? (uint32_t)count : 0);
    }
}
