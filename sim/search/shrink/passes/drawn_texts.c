/* drawn_texts.c - samples draw() once per machine, and keeps a hash of each text. */
#include "drawn_texts.h"

#include <string.h>

#include "base/common/hash.h"
#include "node/machine/request.h"
#include "search/campaign/crash_trap.h"

/* The built-in machines have fewer than 1,000 commands each; the sample takes a few milliseconds. */
constexpr int SAMPLE_COUNT = 16384;

struct sample {
    struct machine_dice random_source; /* First, because roll() receives this member. */
    uint64_t random;
    const struct machine_impl *impl;
    bool is_query;
    uint32_t count;
    uint64_t hashes[SAMPLE_COUNT];
};

/* Half of the numbers are 0, 1 or 2, because the shrinker asks for simple texts, and a uniform
 * sample of a large range would not contain them. */
static uint32_t roll(struct machine_dice *random_source, uint32_t bound) {
    constexpr int SMALL = 3;
    struct sample *s = (struct sample *)random_source;
    uint64_t words[] = {1};
    s->random = hash_words(s->random, words, 1);
    if ((s->random & 1) != 0 && bound > SMALL) bound = SMALL;
    return (uint32_t)((s->random >> 32) * bound >> 32);
}

static bool earlier(struct machine_dice *random_source, uint32_t age,
                    struct machine_exchange *out) {
    (void)random_source, (void)age, (void)out;
    return false;
}

static void take_sample(void *context) {
    struct sample *s = context;
    char text[REQUEST_NOTATION_SIZE];
    struct request request;
    for (; s->count < SAMPLE_COUNT; s->count++) {
        request_draw(s->impl, &s->random_source, s->is_query, &request);
        request_print(&request, text);
        s->hashes[s->count] = XXH3_64bits(text, strlen(text));
    }
}

bool drawn_texts_include(const struct machine_impl *impl, bool is_query, const char *text) {
    constexpr int SECONDS_MAX = 1; /* If draw() is slow or crashes, the sample is smaller. */
    static struct sample samples[2];
    struct sample *s = &samples[is_query];
    if (s->impl != impl) {
        *s = (struct sample){.random_source = {roll, earlier}, .impl = impl, .is_query = is_query};
        crash_trap_call(take_sample, s, SECONDS_MAX);
    }
    uint64_t hash = XXH3_64bits(text, strlen(text));
    for (uint32_t i = 0; i < s->count; i++)
        if (s->hashes[i] == hash) return true;
    return false;
}
