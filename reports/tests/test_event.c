/* test_event.c - packets are followed from the event that sends them to the event that ends them.
 */
#include "reports/event.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"

constexpr int MESSAGES_MAX = 200000;

/* The facts about each message so far. */
static struct {
    bool is_sent, has_ended;
    node_id source, target;
} messages[MESSAGES_MAX];
static uint64_t sent, received, lost, copies, flying;

static void follow(void *context, const struct cluster *c, const struct report_event *e) {
    (void)context, (void)c;
    if (e->kind == REPORT_ACTION && e->performed->action->type == ACTION_DROP_ALL) flying = 0;
    if (e->message == 0) return;
    cr_assert(e->message < MESSAGES_MAX);
    if (e->kind == REPORT_SEND) {
        cr_assert(!messages[e->message].is_sent);
        messages[e->message].is_sent = true;
        messages[e->message].source = e->node;
        messages[e->message].target = e->peer;
        sent++;
        flying++;
        copies += e->is_copy;
        return;
    }
    cr_assert(messages[e->message].is_sent && !messages[e->message].has_ended, "message %llu",
              (unsigned long long)e->message);
    cr_assert(messages[e->message].source == e->peer && messages[e->message].target == e->node);
    messages[e->message].has_ended = true;
    flying--;
    if (e->kind == REPORT_RECEIVE) received++;
    else lost++;
}

static uint64_t count_flying(const struct network *n) {
    uint64_t count = 0;
    for (uint32_t slot = 1; slot <= n->used; slot++) count += n->packets[slot].order != 0;
    return count;
}

/* Goal: a line can be drawn for every message. Method: in 300 runs under all faults, each message
 * that arrives or is lost was sent once before, on the same link, and ends once. The others are
 * still in the network, also if connections break. */
Test(event, each_message_has_a_beginning_and_one_end) {
    struct simulator s;
    struct event_source source;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct profile_request request = {.profile = PROFILE_SWARM,
                                          .nodes_min = 1,
                                          .nodes_max = 5,
                                          .steps = 500,
                                          .log_max = s.cluster->impl->log_max};
        struct cluster_config config;
        struct choice_probabilities probabilities;
        struct choices choices;
        struct run_result result;
        profile_draw(&request, seed, &config, &probabilities);
        if (seed % 2 == 0) config.links = LINKS_TCP;
        flying = 0;
        choices_random(&choices, seed, &probabilities, nullptr);
        memset(messages, 0, sizeof messages);
        event_source_begin(&source, follow, nullptr);
        s.cluster->observer = &source.observer;
        run_execute(&s, &config, &choices, &result);
        cr_assert(flying == count_flying(&s.cluster->network), "seed %llu",
                  (unsigned long long)seed);
    }
    cr_assert(sent > 50000 && received > sent / 2 && lost > 100 && copies > 100,
              "%llu sent, %llu received, %llu lost, %llu copies", (unsigned long long)sent,
              (unsigned long long)received, (unsigned long long)lost, (unsigned long long)copies);
    simulator_free(&s);
}
