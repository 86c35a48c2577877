/* choice.c - the sources of choices. */
#include "choice.h"

#include <assert.h>
#include <string.h>

#define CHOICE_ROW(label, word, ...) {.name = (word), .kind = CHOICE_KIND_##__VA_ARGS__},
const struct choice_row choice_table[CHOICE_LABEL_COUNT] = {CHOICE_ROWS(CHOICE_ROW)};

const char *choice_label_name(enum choice_label label) {
    assert(label < CHOICE_LABEL_COUNT);
    return choice_table[label].name;
}

enum choice_label choice_label_find(const char *name) {
    int label = 0;
    while (label < CHOICE_LABEL_COUNT && strcmp(choice_table[label].name, name) != 0) label++;
    return (enum choice_label)label;
}

static uint32_t scale(uint32_t random, uint32_t bound) {
    return (uint32_t)((uint64_t)random * bound >> 32);
}

static uint32_t next_random(struct choices *c, enum choice_label label, uint16_t subject,
                            uint32_t bound) {
    (void)subject;
    uint32_t probability = c->u.random.probabilities.by_label[label];
    if (probability == CHOICE_NEVER) return 0;
    uint64_t random = random_next(&c->u.random.state);
    uint32_t high = (uint32_t)(random >> 32), low = (uint32_t)random;
    /* Branches would be unpredictable. If all answers are equally likely, `high` is never above. */
    uint32_t least = probability != CHOICE_UNIFORM;
    uint32_t mask = -(uint32_t)(high <= probability - least);
    return mask & (least + scale(low, bound - least));
}

static void set_probability(struct choices *c, uint32_t label, uint32_t probability) {
    assert(label < CHOICE_LABEL_COUNT);
    uint64_t bit = (uint64_t)1 << label % 64;
    c->u.random.probabilities.by_label[label] = probability;
    c->asked[label / 64] |= bit;
    if (probability == CHOICE_NEVER && c->record == nullptr) c->asked[label / 64] &= ~bit;
}

void choices_random(struct choices *c, uint64_t seed,
                    const struct choice_probabilities *probabilities, struct choice_list *record) {
    *c = (struct choices){.next = next_random, .record = record};
    c->u.random.state = seed;
    c->u.random.probabilities = *probabilities;
    for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++)
        set_probability(c, i, probabilities->by_label[i]);
    assert(probabilities->phase_count <= CHOICE_PHASES_MAX);
    c->phases_left = probabilities->phase_count;
    if (c->phases_left != 0) c->phase_step = probabilities->phases[0].step;
}

void choices_postpone(struct choices *c, uint32_t steps) {
    c->step_origin = steps;
    c->phase_step += steps;
}

void choices_enter_phase(struct choices *c) {
    assert(c->next == next_random && c->phases_left != 0);
    const struct choice_probabilities *probabilities = &c->u.random.probabilities;
    const struct choice_phase *phase =
        &probabilities->phases[probabilities->phase_count - c->phases_left];
    /* The state is scrambled, because otherwise the phase would repeat the start of that seed's run. */
    uint64_t seed = phase->seed;
    c->u.random.state = random_next(&seed);
    for (uint32_t i = 0; i < phase->change_count; i++)
        set_probability(c, phase->changes[i].label, phase->changes[i].probability);
    if (--c->phases_left != 0) c->phase_step = c->step_origin + phase[1].step;
}

static uint32_t next_replay(struct choices *c, enum choice_label label, uint16_t subject,
                            uint32_t bound) {
    c->is_exhausted = c->u.replay.position == c->u.replay.count;
    if (c->is_exhausted || c->has_diverged) return 0;
    const struct choice *item = &c->u.replay.items[c->u.replay.position++];
    if (item->label == label && item->subject == subject && item->bound == bound)
        return item->value;
    c->has_diverged = true;
    return 0;
}

void choices_replay(struct choices *c, const struct choice *items, size_t count) {
    *c = (struct choices){.next = next_replay};
    choice_ask_all(c);
    c->u.replay.items = items;
    c->u.replay.count = count;
    for (size_t i = 0; i < count; i++) assert(items[i].value < items[i].bound);
}

static uint32_t next_byte(struct choices *c) {
    c->is_exhausted = c->u.bytes.position == c->u.bytes.size;
    return c->is_exhausted ? 0 : c->u.bytes.data[c->u.bytes.position++];
}

static uint32_t next_bytes(struct choices *c, enum choice_label label, uint16_t subject,
                           uint32_t bound) {
    (void)subject;
    /* With uniform answers almost every packet would be lost, so seven of eight bytes mean 0. */
    constexpr int FAULT_FROM = 224;
    if (choice_table[label].kind != CHOICE_KIND_PARAMETER) {
        uint32_t byte = next_byte(c);
        if (byte < FAULT_FROM) return 0;
        uint32_t part = (byte - FAULT_FROM) << 27 | 1u << 26;
        return 1 + scale(part, bound - 1);
    }
    uint32_t high = next_byte(c);
    if (bound <= 256) return high * bound >> 8;
    return scale(high << 24 | next_byte(c) << 16, bound);
}

void choices_bytes(struct choices *c, const uint8_t *data, size_t size) {
    *c = (struct choices){.next = next_bytes};
    choice_ask_all(c);
    c->u.bytes.data = data;
    c->u.bytes.size = size;
}
