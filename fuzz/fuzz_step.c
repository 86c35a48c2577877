/* fuzz_step.c - libFuzzer over one node of raft/: any event, in any state that events lead to. The
 * node must keep its invariants (raft/tests/hammer.h), and no assertion may fail.
 *
 * Four bytes of the input are one event. The first two are a seed (raft/tests/random_events.h): it
 * makes an event that fits the state, such as the answer to a message that was sent. The others
 * corruption a message: the third byte changes the one at the place that the fourth names. The seed
 * 0 starts the node again. */
#include <stdio.h>
#include <stdlib.h>

#include "fuzz.h"
#include "raft/tests/hammer.h"
#include "raft/tests/random_events.h"

constexpr int EVENT_SIZE = 4;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    (void)argc;
    (void)argv;
    return 0;
}

static uint64_t read_random(const uint8_t *bytes) { return bytes[0] | (uint64_t)bytes[1] << 8; }

/* `number` distinguishes this event from all others. */
static const char *play_event(struct hammer *h, const uint8_t *bytes, size_t number) {
    struct raft_message m;
    h->random_source = read_random(bytes);
    if (h->random_source == 0) {
        h->random_source = read_random(bytes + 2);
        hammer_restart(h);
        return nullptr;
    }
    struct raft_event event = roll_event(&h->random_source, &h->node.raft, &m);
    if (event.type == RAFT_READ) event.u.read = number;
    if (event.type == RAFT_RECEIVE) ((uint8_t *)&m)[bytes[3]] ^= bytes[2];
    return hammer_step(h, &event);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct hammer h;
    h = (struct hammer){0};
    hammer_restart(&h);
    for (size_t i = 0; i < size / EVENT_SIZE; i++) {
        const char *wrong = play_event(&h, data + i * EVENT_SIZE, i + 1);
        if (wrong == nullptr) continue;
        fprintf(stderr, "event %zu: %s\n", i + 1, wrong);
        abort();
    }
    return 0;
}
