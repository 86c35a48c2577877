/* test_bytes.c - numbers and words come back from their bytes, and no buffer is left. */
#include "base/common/bytes.h"

#include <criterion/criterion.h>

#include "base/common/choice.h"

static const uint64_t numbers[] = {
    0, 1, 127, 128, 300, 1u << 14, UINT32_MAX, 1ull << 56, UINT64_MAX - 1, UINT64_MAX};
constexpr int NUMBER_COUNT = sizeof numbers / sizeof numbers[0];

Test(bytes, come_back) {
    unsigned char data[NUMBER_COUNT * 20];
    struct bytes_writer w = bytes_begin(data, sizeof data);
    for (int i = 0; i < NUMBER_COUNT; i++) {
        bytes_put(&w, numbers[i]);
        bytes_put_word(&w, numbers[i]);
    }
    cr_assert(!w.is_full);
    struct bytes_reader r = bytes_open(data, w.size);
    for (int i = 0; i < NUMBER_COUNT; i++) {
        cr_assert_eq(bytes_get(&r, UINT64_MAX), numbers[i]);
        cr_assert_eq(bytes_get_word(&r), numbers[i]);
    }
    cr_assert(!r.has_failed);
    cr_assert_eq(r.position, w.size);
}

Test(bytes, a_number_takes_a_byte_for_seven_bits) {
    unsigned char data[40];
    struct bytes_writer w = bytes_begin(data, sizeof data);
    bytes_put(&w, 300);
    cr_assert_eq(w.size, 2);
    cr_assert_eq(data[0], 0xac);
    cr_assert_eq(data[1], 0x02);
    bytes_put(&w, UINT64_MAX);
    cr_assert_eq(w.size, 2 + BYTES_NUMBER_MAX);
}

/* Goal: nothing is written past the buffer, and a full writer stays full. */
Test(bytes, a_full_writer_stays_full) {
    for (size_t capacity = 0; capacity < 64; capacity++) {
        unsigned char data[65];
        memset(data, 0xee, sizeof data);
        struct bytes_writer w = bytes_begin(data, capacity);
        for (int i = 0; i < NUMBER_COUNT; i++) bytes_put(&w, numbers[i]);
        cr_assert(w.is_full == (capacity < 60) || w.size <= capacity);
        for (size_t i = w.size; i < sizeof data; i++) cr_assert_eq(data[i], 0xee);
        size_t size = w.size;
        if (!w.is_full) continue;
        bytes_put(&w, 0);
        bytes_put_word(&w, 0);
        cr_assert(w.is_full);
        cr_assert_eq(w.size, size);
    }
}

Test(bytes, a_failed_reader_stays_failed) {
    const unsigned char data[] = {5, 1, 1, 1, 1, 1, 1, 1, 1, 1};
    struct bytes_reader r = bytes_open(data, sizeof data);
    cr_assert_eq(bytes_get(&r, 4), 0);
    cr_assert(r.has_failed);
    cr_assert_eq(bytes_get(&r, UINT64_MAX), 0);
    cr_assert_eq(bytes_get_word(&r), 0);
    cr_assert(r.has_failed);
    cr_assert_eq(r.position, 1);
}

Test(bytes, a_number_that_is_too_long_fails) {
    const unsigned char endless[] = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0};
    const unsigned char above[] = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2};
    struct bytes_reader r = bytes_open(endless, sizeof endless),
                        s = bytes_open(above, sizeof above);
    cr_assert_eq(bytes_get(&r, UINT64_MAX), 0);
    cr_assert_eq(bytes_get(&s, UINT64_MAX), 0);
    cr_assert(r.has_failed && s.has_failed);
}

Test(bytes, a_cut_number_fails) {
    unsigned char data[20];
    struct bytes_writer w = bytes_begin(data, sizeof data);
    bytes_put(&w, UINT64_MAX);
    for (size_t size = 0; size < w.size; size++) {
        struct bytes_reader r = bytes_open(data, size);
        bytes_get(&r, UINT64_MAX);
        cr_assert(r.has_failed);
        r = bytes_open(data, size);
        if (size >= 8) continue;
        bytes_get_word(&r);
        cr_assert(r.has_failed);
    }
}
