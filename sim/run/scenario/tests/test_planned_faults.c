/* test_planned_faults.c - each planned fault hits its own packets, and no others. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

static struct text arrivals;

static void note_arrival(struct observer *self, const struct cluster *c,
                         const struct performed *p) {
    (void)self;
    if (p->action->type == ACTION_DELIVER && p->action->node == 2)
        text_add(&arrivals, " %u", (unsigned)(c->clock_us / 1000));
}

/* n1 asks n2 for its vote at 10, 20 and 30 ms, and gets no reply. */
Test(planned_faults, change_when_packets_arrive) {
    static const struct {
        const char *lines, *arrivals_ms;
    } cases[] = {
        {"", " 11 21 31"},
        {"drop next n1 -> n2", " 21 31"},
        {"drop next n1 -> n2\ndrop next n1 -> n2 nth 3", " 21"},
        {"drop next n2 -> n1", " 11 21 31"},
        {"drop next n1 -> n2\nend faults", " 11 21 31"},
        {"duplicate next n1 -> n2 nth 2", " 11 21 21 31"},
        {"duplicate next n1 -> n2 latency 5ms\ndrop next n1 -> n2 nth 2", " 11 15 31"},
        {"delay next n1 -> n2 15ms", " 21 25 31"},
        {"set links tcp\ndelay next n1 -> n2 15ms", " 25 25 31"},
        {"delay n1 -> n2 until 28ms", " 28 28 31"},
    };
    static struct player player;
    static struct scenario_errors errors;
    struct simulator simulator;
    struct observer observer = {.observe = note_arrival};
    cr_assert(simulator_new(&simulator, node_find("raft"), CHECK_ALL));
    simulator.cluster->observer = &observer;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[400], times[80];
        struct scenario s;
        struct play_result result;
        snprintf(text, sizeof text,
                 "cluster 2\nset latency 1ms..1ms\nset sync-time 1us..1us\n%s\ncut n2 -> n1\n"
                 "at 10ms timeout n1\nat 20ms timeout n1\nat 30ms timeout n1\nrun 20ms\n",
                 cases[i].lines);
        cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
        arrivals = text_begin(times, sizeof times);
        scenario_play(&player, &simulator, &s, &(struct play_options){.seed = 1}, &result);
        cr_expect_str_eq(times, cases[i].arrivals_ms, "%s:%s", cases[i].lines, times);
        scenario_free(&s);
    }
    simulator_free(&simulator);
}
