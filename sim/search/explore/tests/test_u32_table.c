/* test_words.c - a map that others read while one thread adds to it. */
#include "search/explore/u32_table.h"

#include <criterion/criterion.h>
#include <sched.h>
#include <time.h>

#include "base/os/thread_pool.h"

constexpr int HELPERS = 3;
constexpr int KEY_COUNT = 20 * 1000;
constexpr int ROUND_KEYS = 500;

struct reading {
    struct u32_map map;
    bool has_begun;
    uint32_t known;          /* The keys below this one were there before the round. */
    uint32_t wrong[HELPERS]; /* Keys with another value, or without one. */
    bool has_moved[HELPERS]; /* A table did, while the helper read it. */
};

/* The value of a key is the key. Those that are added meanwhile may be there. */
static void read_keys(void *context, uint32_t item) {
    struct reading *r = context;
    size_t slot_count = r->map.slot_count, capacity = r->map.entries.capacity;
    __atomic_store_n(&r->has_begun, true, __ATOMIC_RELAXED);
    for (uint32_t key = 0; key < r->known + ROUND_KEYS; key++) {
        const uint32_t *value = u32_map_find(&r->map, (uint32_t[2]){key}, 2);
        r->wrong[item] += value != nullptr ? *value != key : key < r->known;
    }
    nanosleep(&(struct timespec){.tv_nsec = 2 * 1000 * 1000}, nullptr); /* The map wants to grow. */
    r->has_moved[item] |= r->map.slot_count != slot_count || r->map.entries.capacity != capacity;
}

static void add_round(struct reading *r, struct thread_pool *pool) {
    r->has_begun = false;
    thread_pool_start(pool, read_keys, r, HELPERS);
    while (!__atomic_load_n(&r->has_begun, __ATOMIC_RELAXED)) sched_yield();
    for (uint32_t key = r->known; key < r->known + ROUND_KEYS; key++)
        u32_map_add(&r->map, (uint32_t[2]){key}, &key, 1);
    thread_pool_finish(pool);
    r->known += ROUND_KEYS;
}

/* Goal: threads that read a map find all that was there, and no table moves meanwhile. Method: helpers
 * look all keys up, again and again, while others are added. */
Test(u32_table, are_read_while_others_are_added, .timeout = 300) {
    struct thread_pool pool;
    struct reading r = {.known = 0};
    cr_assert(u32_map_begin(&r.map, 2));
    thread_pool_begin(&pool, HELPERS);
    cr_assert_eq(pool.count, HELPERS);
    r.map.entries.readers = &pool;
    while (r.known < KEY_COUNT) add_round(&r, &pool);
    thread_pool_end(&pool);
    cr_expect_eq(r.map.count, KEY_COUNT);
    for (uint32_t i = 0; i < HELPERS; i++) {
        cr_expect_eq(r.wrong[i], 0, "%u keys", r.wrong[i]);
        cr_expect_not(r.has_moved[i]);
    }
    u32_map_free(&r.map);
}

/* Goal: keys that are looked up together get their own values. Method: so many keys that some have the
 * same hash, of which every second one is in the map. */
Test(u32_table, are_found_together, .timeout = 300) {
    constexpr int COUNT = 1 << 20;
    static uint32_t keys[COUNT][2];
    struct u32_map map;
    uint32_t wrong = 0;
    cr_assert(u32_map_begin(&map, 2));
    for (uint32_t i = 0; i < COUNT; i++) {
        keys[i][0] = i;
        keys[i][1] = i * i;
        if (i % 2 == 0) u32_map_add(&map, keys[i], &i, 1);
    }
    for (uint32_t first = 0; first < COUNT; first += FIND_MAX) {
        const void *values[FIND_MAX];
        u32_map_find_all(&map, keys[first], 2, FIND_MAX, values);
        for (uint32_t i = 0; i < FIND_MAX; i++) {
            const uint32_t *value = values[i];
            wrong += value != nullptr ? *value != first + i : i % 2 == 0;
        }
    }
    cr_expect_eq(wrong, 0, "%u keys", wrong);
    u32_map_free(&map);
}
