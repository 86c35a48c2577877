/* script_driver.c LIBRARY - runs two nodes on fake hosts, to which it adds a network and a clock. It
 * obeys the lines of its input that start with "> ". It copies those, comments and empty lines, and
 * prints the calls between them, so its output is also its input. Times are milliseconds.
 *
 *   start NODE SEED, probe NODE SEED, stop NODE, status NODE, stacks NODE
 *   verbose NODE              prints the node's writes from now on
 *   run NODE NAME             proposes a command that names a function of the library
 *   wait TIME, pause TIME     advance the clock; timers fire on time, or only at the end
 *   deliver PACKET            packets are numbered from 1, and can be delivered again
 *   synced NODE TOKEN, disconnected NODE PEER, shutdown NODE
 *   schedule SEED POINT TIME  applies to the next event
 *   lease TIME                applies to the nodes that start later
 *   reset                     stops all nodes, forgets all packets, and sets the clock to 0 */
#include <dlfcn.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "fake_host.h"

enum { NODES = 2, PACKETS_MAX = 16, HEADER_SIZE = 24, TEXT_MAX = 64 };

struct machine {
    struct fake_host fake; /* It is first, so that its functions find the rest. */
    void *node;
    uint64_t due_us; /* 0: no timer. */
};

static const struct host_impl *impl;
static struct machine machines[NODES + 1];
static struct host_schedule schedule;
static uint64_t now_us, lease_us;
static unsigned packet_count;
static struct {
    uint32_t from, to;
    size_t size;
    char bytes[TEXT_MAX];
} packets[PACKETS_MAX + 1];

static uint32_t id_of(struct host *h) { return (uint32_t)((struct machine *)h - machines); }
static void begin_line(struct fake_host *f) {
    printf("%" PRIu64 " n%u ", now_us / 1000, id_of(&f->host));
}

/* A node gets no timer after a panic. */
static void (*print_panic)(struct host *, const char *kind, const char *text);
static void on_panic(struct host *h, const char *kind, const char *text) {
    print_panic(h, kind, text);
    ((struct machine *)h)->due_us = 0;
}
static void on_send(struct host *h, uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *promise) {
    if (label == NULL) return;
    if (packet_count == PACKETS_MAX || size > TEXT_MAX) abort();
    packets[++packet_count].from = id_of(h);
    packets[packet_count].to = to;
    packets[packet_count].size = size;
    memcpy(packets[packet_count].bytes, bytes, size);
    begin_line((struct fake_host *)h);
    printf("packet %u to n%u: %s", packet_count, to, label);
    if (promise != NULL) printf(", promises term %" PRIu64, promise->term);
    putchar('\n');
}
static void on_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    if (timer != 0) abort();
    ((struct machine *)h)->due_us = now_us + delay_us;
}
static void on_cancel_timer(struct host *h, uint64_t timer) { ((struct machine *)h)->due_us = 0; }

static void *begin_event(struct machine *m) {
    m->fake.host.now_us = now_us;
    m->fake.host.schedule = schedule;
    schedule = (struct host_schedule){0};
    return m->node;
}

static void start(struct machine *m, uint64_t seed, bool is_probe) {
    struct host *host = &m->fake.host;
    fake_open(&m->fake, stdout);
    m->fake.begin_line = begin_line;
    print_panic = host->panic;
    host->panic = on_panic;
    host->send = on_send;
    host->set_timer = on_set_timer;
    host->cancel_timer = on_cancel_timer;
    struct host_config config = {.id = id_of(host),
                                 .node_count = NODES,
                                 .seed = seed,
                                 .election_max_us = 100000,
                                 .lease_us = lease_us,
                                 .is_tracing = true,
                                 .is_probe = is_probe,
                                 .options = {42}};
    begin_event(m);
    m->node = impl->start(host, &config);
}

static void stop(struct machine *m) {
    if (m->node == NULL) return;
    impl->stop(m->node);
    fake_close(&m->fake);
    *m = (struct machine){0};
}

static void advance(uint64_t until_us) {
    for (;;) {
        struct machine *next = NULL;
        for (struct machine *m = machines + 1; m <= machines + NODES; m++)
            if (m->due_us != 0 && (next == NULL || m->due_us < next->due_us)) next = m;
        if (next == NULL || next->due_us > until_us) break;
        if (next->due_us > now_us) now_us = next->due_us;
        next->due_us = 0;
        impl->timer(begin_event(next), 0);
    }
    now_us = until_us;
}

static void obey_node(const char *verb, struct machine *m, const char *argument) {
    uint64_t number = strtoull(argument, NULL, 10);
    if (strcmp(verb, "start") == 0 || strcmp(verb, "probe") == 0) {
        start(m, number, verb[0] == 'p');
    } else if (strcmp(verb, "stop") == 0) {
        stop(m);
    } else if (strcmp(verb, "run") == 0) {
        char command[HEADER_SIZE + TEXT_MAX] = {0};
        memcpy(command + HEADER_SIZE, argument, strlen(argument) + 1);
        impl->propose(begin_event(m), 1, command, HEADER_SIZE + strlen(argument));
    } else if (strcmp(verb, "synced") == 0) {
        impl->synced(begin_event(m), number);
    } else if (strcmp(verb, "disconnected") == 0) {
        impl->disconnected(begin_event(m), (uint32_t)number);
    } else if (strcmp(verb, "shutdown") == 0) {
        impl->shutdown(begin_event(m));
    } else if (strcmp(verb, "status") == 0) {
        fake_print_status(impl, m->node);
    } else if (strcmp(verb, "verbose") == 0) {
        m->fake.is_verbose = true;
    } else if (strcmp(verb, "stacks") == 0) {
        puts(impl->stacks(m->node));
    } else {
        abort();
    }
}

static void obey(const char *line) {
    char verb[TEXT_MAX] = "", first[TEXT_MAX] = "", second[TEXT_MAX] = "", third[TEXT_MAX] = "";
    if (sscanf(line, "> %63s %63s %63s %63s", verb, first, second, third) < 1) abort();
    uint64_t number = strtoull(first, NULL, 10);
    if (strcmp(verb, "reset") == 0) {
        for (int id = 1; id <= NODES; id++) stop(&machines[id]);
        now_us = packet_count = 0;
    } else if (strcmp(verb, "wait") == 0) {
        advance(now_us + number * 1000);
    } else if (strcmp(verb, "pause") == 0) {
        now_us += number * 1000;
        advance(now_us);
    } else if (strcmp(verb, "lease") == 0) {
        lease_us = number * 1000;
    } else if (strcmp(verb, "schedule") == 0) {
        schedule = (struct host_schedule){(uint32_t)number, (uint32_t)strtoul(second, NULL, 10),
                                          strtoull(third, NULL, 10) * 1000};
    } else if (strcmp(verb, "deliver") == 0 && number <= packet_count) {
        impl->receive(begin_event(&machines[packets[number].to]), packets[number].from,
                      packets[number].bytes, packets[number].size);
    } else if (number >= 1 && number <= NODES) {
        obey_node(verb, &machines[number], second);
    } else {
        abort();
    }
}

int main(int argc, char **argv) {
    void *library = argc == 2 ? dlopen(argv[1], RTLD_NOW) : NULL;
    impl = library != NULL ? dlsym(library, "raftsim_host") : NULL;
    if (impl == NULL || !(impl->variations & HOST_TASKS)) return 2;
    for (char line[1024]; fgets(line, sizeof line, stdin) != NULL;) {
        if (strchr(">#\n", line[0]) != NULL) fputs(line, stdout);
        if (line[0] == '>') obey(line);
    }
    return 0;
}
