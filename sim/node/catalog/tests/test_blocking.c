/* test_blocking.c - the layer for libraries of callbacks (blocking.h). Method: a library that
 * appends an entry and sends an answer for each packet, and notes its calls. */
#include "raftsim/blocking.h"

#include <criterion/criterion.h>

static struct server {
    struct blocking b;
    uint64_t last, handled;
    bool is_leader, asks_for_calls;
    uint32_t waiting_reads; /* They end with the next packet. */
    uint64_t saved[8];      /* The arguments of the calls for writes, in their order. */
    uint32_t saved_count;
} server;
static struct node_effects effects;
static uint64_t numbers[] = {0, 1, 2, 3};

static void note_saved(void *node, void *argument) {
    struct server *s = node;
    s->saved[s->saved_count++] = *(uint64_t *)argument;
}

/* Packet 9 makes it the leader. */
static void handle(void *node, const struct node_event *event) {
    struct server *s = node;
    if (event->type == NODE_READ) blocking_end_read(&s->b, event->u.read, true, false);
    if (event->type != NODE_RECEIVE) return;
    uint64_t word = *(const uint64_t *)event->u.packet.bytes;
    s->handled = s->handled * 10 + word;
    s->is_leader = s->is_leader || word == 9;
    s->last++;
    blocking_save_log(&s->b, s->last, s->last);
    for (; s->waiting_reads > 0; s->waiting_reads--)
        blocking_end_read(&s->b, s->waiting_reads, true, false);
    if (s->asks_for_calls) blocking_when_saved(&s->b, note_saved, &numbers[s->last]);
    blocking_send(&s->b, 2, &word, sizeof word);
    blocking_note(&s->b, (struct blocking_state){.is_leader = s->is_leader, .last = s->last});
}

static void begin(void) {
    memset(&server, 0, sizeof server);
    blocking_start(&server.b, 0, &effects);
}

typedef void stepper(struct blocking *, void *, const struct node_event *, struct node_effects *,
                     blocking_handler *);

static void receive(stepper *step, uint64_t word) {
    alignas(8) uint64_t bytes = word;
    struct node_event event = {.type = NODE_RECEIVE};
    event.u.packet.source = 2;
    event.u.packet.size = sizeof bytes;
    event.u.packet.bytes = &bytes;
    step(&server.b, &server, &event, &effects, handle);
}

static void save(stepper *step, uint64_t write) {
    struct node_event event = {.type = NODE_SAVED, .u.saved = write};
    step(&server.b, &server, &event, &effects, handle);
}

static void go_on(stepper *step) {
    cr_assert(effects.has_more);
    step(&server.b, &server, &(struct node_event){.type = NODE_CONTINUE}, &effects, handle);
}

/* Goal: a client that reads while the disk works gets an answer: it must ask again. */
Test(blocking, read_is_refused_while_the_disk_works) {
    begin();
    receive(blocking_step, 1);
    struct node_event read = {.type = NODE_READ, .u.read = 77};
    blocking_step(&server.b, &server, &read, &effects, handle);
    cr_assert(effects.read_count == 1 && effects.reads[0].handle == 77);
    cr_assert(!effects.reads[0].is_served);
}

/* Goal: a read that ends at once is reported at once. Reads that end with a commit are reported when that
 * is, as many in a step as fit. */
Test(blocking, reads_are_reported_with_the_commits) {
    begin();
    struct node_event read = {.type = NODE_READ, .u.read = 77};
    blocking_step(&server.b, &server, &read, &effects, handle);
    cr_assert(effects.read_count == 1 && effects.reads[0].handle == 77);
    cr_assert(effects.reads[0].is_served && !effects.has_more);
    server.waiting_reads = NODE_READS_MAX + 1;
    receive(blocking_step, 1);
    cr_assert(effects.read_count == 0);
    save(blocking_step, 1);
    cr_assert(effects.read_count == NODE_READS_MAX &&
              effects.reads[0].handle == NODE_READS_MAX + 1);
    go_on(blocking_step);
    cr_assert(effects.read_count == 1 && effects.reads[0].handle == 1 && !effects.has_more);
}

/* Goal: one packet in a step, or all that wait in one turn, which saves once before it answers; a
 * new leader ends the turn. */
Test(blocking, turn_handles_all_that_waits) {
    begin();
    receive(blocking_step, 1);
    for (uint64_t word = 2; word <= 3; word++) receive(blocking_step, word);
    save(blocking_step, 1);
    cr_assert(server.handled == 1);
    go_on(blocking_step);
    cr_assert(server.handled == 12 && effects.write == 2 && !effects.has_more);
    begin();
    receive(blocking_turn, 1);
    for (uint64_t word = 2; word <= 4; word++) receive(blocking_turn, word);
    receive(blocking_turn, 9);
    receive(blocking_turn, 5);
    save(blocking_turn, 1);
    go_on(blocking_turn);
    cr_assert(server.handled == 12349 && effects.save_from == 2 && effects.packet_count == 4);
    cr_assert(effects.write == 2 && effects.part_count == 0 && !effects.has_more);
    for (uint32_t i = 0; i < 4; i++) cr_assert(effects.packets[i].after == 2);
    save(blocking_turn, 2);
    go_on(blocking_turn);
    cr_assert(server.handled == 123495 && effects.write == 3);
}

/* Goal: a library whose disk works in the background is called while it does, sends at once, and
 * hears of each write in a step of its own. */
Test(blocking, background_disk_calls_back) {
    begin();
    server.b.is_background = server.asks_for_calls = true;
    for (uint64_t word = 1; word <= 3; word++) {
        receive(blocking_step, word);
        cr_assert(effects.write == word && effects.packets[0].after == 0 && !effects.has_more);
    }
    cr_assert(server.handled == 123 && server.saved_count == 0);
    save(blocking_step, 2);
    cr_assert(server.saved_count == 1 && server.saved[0] == 1);
    go_on(blocking_step);
    cr_assert(server.saved_count == 2 && server.saved[1] == 2 && !effects.has_more);
    save(blocking_step, 3);
    cr_assert(server.saved_count == 3 && server.saved[2] == 3);
}
