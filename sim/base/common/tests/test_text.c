/* test_text.c - text is never written beyond its memory, and a shell reads a quoted word as the
 * same word. */
#include "base/common/text.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

/* Goal: at any size, the text is a prefix of the whole text, ends with a 0, and the memory
 * behind it is untouched. Method: all sizes, with a canary behind. */
Test(text, is_cut_at_its_size) {
    static const char whole[] = "abc 12345 'd e' f_g";
    for (size_t size = 1; size <= sizeof whole + 3; size++) {
        char out[64];
        memset(out, '#', sizeof out);
        struct text t = text_begin(out, size);
        text_add(&t, "abc %d ", 12345);
        text_add_quoted(&t, "d e");
        text_add(&t, " ");
        text_add_file_name(&t, "f:g", 9);
        size_t length = size - 1 < strlen(whole) ? size - 1 : strlen(whole);
        cr_expect_eq(t.is_cut, size < sizeof whole, "size %zu", size);
        cr_expect_eq(strlen(out), length);
        cr_expect_eq(t.length, length);
        cr_expect_eq(strncmp(out, whole, length), 0);
        for (size_t i = size; i < sizeof out; i++) cr_expect_eq(out[i], '#');
    }
}

/* Goal: a shell reads the quoted word as the word. Method: words with all characters that have a
 * meaning to a shell, through sh and back. */
Test(text, a_cut_is_marked_after_whole_characters) {
    static const char *const cases[][2] = {
        {"1234567", "1234567"}, {"12345678", "1234..."}, {"123\xc3\xa4xyz", "123..."}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char out[8];
        struct text t = text_begin(out, sizeof out);
        text_add(&t, "%s", cases[i][0]);
        text_mark_cut(&t, "...");
        cr_expect_str_eq(out, cases[i][1]);
        cr_expect_eq(t.length, strlen(out));
    }
}

Test(text, a_shell_reads_what_was_quoted) {
    static const char *const words[] = {
        "",          "plain",    "a b",   "it's",          "''",
        "$(exit 7)", "`id`",     "\\",    "a\nb.",         "*",
        "~",         "-n",       "#",     "x=y;z",         "\"",
        "!",         "\xff\x80", "a'b'c", "-\n::x '%s\\n", "##[x]\n\n"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        char command[256], back[64] = {0};
        struct text t = text_begin(command, sizeof command);
        text_add(&t, "printf '%%s' ");
        text_add_quoted(&t, words[i]);
        FILE *shell = popen(command, "r");
        cr_assert_not_null(shell);
        size_t count = fread(back, 1, sizeof back - 1, shell);
        cr_expect_eq(pclose(shell), 0);
        cr_expect_eq(count, strlen(words[i]));
        cr_expect_str_eq(back, words[i]);
    }
}

/* Goal: a file name has no separator, hides nothing and is no option. */
Test(text, a_file_name_is_safe) {
    static const char *const cases[][2] = {{"C01", "C01"},     {"../../etc", "_._.._etc"},
                                           {"-rf", "_rf"},     {"a b/c", "a_b_c"},
                                           {"\xc3\xa4", "__"}, {"0123456789", "012345678"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char out[32];
        struct text t = text_begin(out, sizeof out);
        text_add_file_name(&t, cases[i][0], 9);
        cr_expect_eq(strchr(out, '/'), NULL);
        cr_expect_str_eq(out, cases[i][1]);
    }
}

Test(text, only_valid_utf8_is_printed) {
    static const char *const cases[][2] = {
        {"é€𝄞", "é€𝄞"},
        {"\xc2\x9b\xc2\xa0", "\\xc2\\x9b\xc2\xa0"},
        {"\xd8\x9c\xd8\x9b", "\\xd8\\x9c\xd8\x9b"},
        {"\xe2\x80\x8f\xe2\x80\x90", "\\xe2\\x80\\x8f\xe2\x80\x90"},
        {"\xe2\x80\xa7\xe2\x80\xa8", "\xe2\x80\xa7\\xe2\\x80\\xa8"},
        {"\xe2\x80\xac\xe2\x80\xaf", "\\xe2\\x80\\xac\xe2\x80\xaf"},
        {"\xe2\x81\xa9", "\\xe2\\x81\\xa9"},
        {"\x80x\xff", "\\x80x\\xff"},
        {"€\x80", "€\\x80"},
        {"𝄞\x80\x80", "𝄞\\x80\\x80"},
        {"\xe2\x82€", "\\xe2\\x82€"},
        {"\xed\xa0\x80", "\\xed\\xa0\\x80"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char out[32];
        struct text t = text_begin(out, sizeof out);
        text_add_printable(&t, cases[i][0]);
        cr_expect_str_eq(out, cases[i][1]);
    }
}

Test(text, is_never_cut_within_a_character) {
    static const size_t lengths[] = {0, 0, 2, 2, 2, 5, 5, 5, 5, 9};
    for (size_t room = 0; room < sizeof lengths / sizeof lengths[0]; room++) {
        char out[16];
        struct text t = text_begin(out, room + 1);
        text_add_printable(&t, "é€𝄞!");
        cr_expect_eq(strlen(out), lengths[room]);
        cr_expect_eq(t.length, lengths[room]);
    }
}
