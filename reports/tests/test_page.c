/* test_page.c - no text of a run can end the element of the page that it is in. */
#include "reports/page.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "reports/packed.h"

static size_t count_of(const char *text, const char *word) {
    size_t count = 0;
    for (; (text = strstr(text, word)) != nullptr; text++) count++;
    return count;
}

static char *page_of(const char *words, struct timeline *t) {
    struct report_about about = {.title = words,
                                 .node = words,
                                 .build = words,
                                 .file = words,
                                 .replay = words,
                                 .directory = words,
                                 .scenario = words};
    struct page_run run = {.about = &about, .timeline = t};
    char *page = nullptr;
    size_t size;
    snprintf(about.text, sizeof about.text, "%s", words);
    about.violation = violation_make(MESSAGE_TWO_LEADERS, 2, &(struct violation_fields){0});
    violation_add_evidence(&about.violation, 1, 1, "%s", words);
    snprintf(about.waits, sizeof about.waits, "%s", words);
    snprintf(about.backtrace, sizeof about.backtrace, "%s", words);
    FILE *out = open_memstream(&page, &size);
    struct page_place place = {.path = "a/b", .gallery = {words, words}};
    cr_assert(page_write(out, &run, 1, &place));
    fclose(out);
    return page;
}

Test(page, texts_stay_in_their_elements) {
    static const char words[] = "</script></title></pre><img src=x onerror=alert(1)>\"'&<!--";
    struct timeline *t = mmap(nullptr, sizeof *t, PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    cr_assert(t != MAP_FAILED);
    char *plain = page_of("plain", t), *wild = page_of(words, t);
    cr_assert(strstr(wild, "onerror") != nullptr && strstr(wild, "<img") == nullptr);
    cr_assert(strstr(plain, "<li>step 1: plain") != nullptr, "the evidence needs no script");
    static const char *const marks[] = {"</", "<!--", "<script", "<"};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        cr_assert(count_of(plain, marks[i]) == count_of(wild, marks[i]), "%s", marks[i]);
    free(plain), free(wild);
    munmap(t, sizeof *t);
}

/* Goal: what is packed comes out again. Method: all lengths near the ends of groups of three. */
Test(page, packed_bytes_come_back) {
    for (size_t size = 0; size < 200; size++) {
        unsigned char bytes[200], packed[1000], back[200];
        struct packed p;
        char *text = nullptr;
        size_t length, packed_size = 0;
        for (size_t i = 0; i < size; i++) bytes[i] = (unsigned char)(i * i * 37 + size);
        FILE *out = open_memstream(&text, &length);
        cr_assert(packed_begin(&p, out));
        packed_add(&p, bytes, size);
        packed_end(&p);
        fclose(out);
        cr_assert(length % 4 == 0);
        static const char digits[] =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
        for (size_t i = 0; i < length; i += 4) {
            unsigned value = 0;
            for (size_t j = 0; j < 4; j++)
                value =
                    value << 6 |
                    (text[i + j] == '=' ? 0u : (unsigned)(strchr(digits, text[i + j]) - digits));
            for (int shift = 16; shift >= 0; shift -= 8)
                packed[packed_size++] = (unsigned char)(value >> shift);
        }
        z_stream z = {.next_in = packed,
                      .avail_in = (unsigned)packed_size,
                      .next_out = back,
                      .avail_out = sizeof back};
        cr_assert(inflateInit2(&z, MAX_WBITS + 16) == Z_OK);
        cr_assert(inflate(&z, Z_FINISH) == Z_STREAM_END);
        cr_assert(z.total_out == size && memcmp(back, bytes, size) == 0);
        inflateEnd(&z);
        free(text);
    }
}
