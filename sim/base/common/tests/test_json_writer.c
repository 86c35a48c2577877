/* test_json_writer.c - the writer produces valid JSON for any structure and any bytes. */
#include "base/common/json_writer.h"

#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/json_reader.h"

static const char sample[] =
    "{\"empty\":{},\"list\":[[],18446744073709551615,{\"a\\\"b\":null},true],\"time\":0.250,"
    "\"nan\":null,\"digest\":\"00000000000000ab\",\"lines\":[\"a\",\"\",\"b\"],\"raw\":1e+06,"
    "\"open\":[false]}\n";

static void write_sample(struct json_writer *w) {
    json_begin_object(w, nullptr);
    json_begin_object(w, "empty");
    json_close(w);
    json_begin_array(w, "list");
    json_begin_array(w, nullptr);
    json_close(w);
    json_put_uint(w, nullptr, UINT64_MAX);
    json_begin_object(w, nullptr);
    json_put_string(w, "a\"b", nullptr);
    json_close(w);
    json_put_bool(w, nullptr, true);
    json_close(w);
    json_put_double(w, "time", 0.25, 3);
    json_put_double(w, "nan", NAN, 3);
    json_put_digest(w, "digest", 0xab);
    json_put_lines(w, "lines", "a\n\nb\n");
    json_put_raw(w, "raw", "%g", 1e6);
    json_begin_array(w, "open");
    json_put_bool(w, nullptr, false);
    json_end_line(w);
}

/* A stream gets commas between values, and none between records. */
Test(json_writer, writes_records_to_a_stream) {
    char *out = nullptr;
    size_t size;
    FILE *file = open_memstream(&out, &size);
    struct json_writer w = json_begin_line(file, "first");
    json_end_line(&w);
    write_sample(&w);
    fclose(file);
    static const char first[] = "{\"type\":\"first\"}\n";
    cr_assert_eq(strncmp(out, first, strlen(first)), 0, "%s", out);
    cr_expect_str_eq(out + strlen(first), sample);
    free(out);
}

/* A buffer of any size gets a prefix of the output, and says whether that is all. */
Test(json_writer, a_small_buffer_is_cut) {
    for (size_t size = 1; size <= sizeof sample; size++) {
        char out[sizeof sample];
        struct text t = text_begin(out, size);
        write_sample(&(struct json_writer){.text = &t});
        cr_expect_eq(t.is_cut, size < sizeof sample);
        cr_expect_eq(strlen(out), size - 1);
        cr_expect_eq(strncmp(out, sample, size - 1), 0);
    }
}

static const char *encode(const char *string, bool is_in_html) {
    static char out[128];
    struct text t = text_begin(out, sizeof out);
    json_put_string(&(struct json_writer){.text = &t, .is_in_html = is_in_html}, nullptr, string);
    return out;
}

Test(json_writer, escapes_strings) {
    static const char *const cases[][2] = {
        {"a\"b\\c%s<", "\"a\\\"b\\\\c%s<\""},
        {"\n\x1b\x7f", "\"\\u000a\\u001b\\u007f\""},
        {"\xc2\x9bx\xe2\x80\xacy", "\"\\u009bx\\u202cy\""},
        {"::x ##[y]", "\"\\u003a:x ##\\u005by]\""}, /* Commands of GitHub Actions. */
        {"\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80", "\"\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80\""},
        {"x\xe2\x82", "\"x\\ufffd\\ufffd\""},                     /* Truncated. */
        {"\xc0\xaf", "\"\\ufffd\\ufffd\""},                       /* Overlong. */
        {"\xed\xa0\x80", "\"\\ufffd\\ufffd\\ufffd\""},            /* A surrogate. */
        {"\xf4\x90\x80\x80", "\"\\ufffd\\ufffd\\ufffd\\ufffd\""}, /* Above U+10FFFF. */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        cr_expect_str_eq(encode(cases[i][0], false), cases[i][1]);
    cr_expect_str_eq(encode("</script>&", true), "\"\\u003c/script\\u003e\\u0026\"");
}

/* The reader accepts every string of two bytes, and returns ASCII unchanged. */
Test(json_writer, the_reader_reads_any_string_back) {
    for (int first = 1; first < 256; first++)
        for (int second = 1; second < 256; second++) {
            const char string[] = {(char)first, (char)second, 0};
            const char *json = encode(string, false);
            char line[64];
            size_t length = (size_t)snprintf(line, sizeof line, "{\"a\":%s}", json), end;
            struct json_object *tree = json_parse(line, length, &end);
            const char *back = end == length ? json_member_text(tree, "a") : nullptr;
            if (back == nullptr || ((first | second) < 0x80 && strcmp(back, string) != 0))
                cr_assert_fail("bytes %02x %02x: %s", first, second, json);
            json_object_put(tree);
        }
}

Test(json_writer, kept_bytes_are_read_back_unchanged) {
    char every[256] = {0}, line[512];
    for (int i = 1; i < 256; i++) every[i - 1] = (char)i;
    struct text t = text_begin(line, sizeof line);
    struct json_writer w = {.text = &t, .keeps_bytes = true};
    json_begin_object(&w, nullptr);
    json_put_string(&w, "name", every);
    json_close(&w);
    size_t end;
    struct json_object *tree = json_parse(line, t.length, &end);
    cr_assert_str_eq(json_member_text(tree, "name"), every);
    json_object_put(tree);
}
