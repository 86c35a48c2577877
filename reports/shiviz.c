/* shiviz.c - keeps the vector clocks of the nodes and of the packets in flight. */
#include "shiviz.h"

#include <inttypes.h>

#include "base/common/json_writer.h"

void shiviz_begin(struct shiviz *s, FILE *out) {
    *s = (struct shiviz){.out = out};
    fprintf(out, "(?<host>\\S+) (?<clock>\\{.*?\\}) step=(?<step>\\d+) time=(?<time>\\S+) "
                 "(?<event>.*)\n"
                 "\n"); /* One execution: nothing divides the log. */
}

/* The result is valid until the next call. */
static const char *host_name(node_id host) {
    static char name[16];
    snprintf(name, sizeof name, "n%u", host);
    return host == 0 ? "network" : name;
}

/* The own entry comes first; entries of 0 are left out. */
static void write_clock(FILE *out, const struct vector_clock *clock, node_id host) {
    struct json_writer w = {.file = out};
    json_begin_object(&w, nullptr);
    json_put_uint(&w, host_name(host), clock->counts[host]);
    for (node_id id = 0; id <= NODE_MAX; id++)
        if (id != host && clock->counts[id] != 0)
            json_put_uint(&w, host_name(id), clock->counts[id]);
    json_close(&w);
}

static void clock_merge(struct vector_clock *clock, const struct vector_clock *other) {
    for (int i = 0; i <= NODE_MAX; i++)
        if (other->counts[i] > clock->counts[i]) clock->counts[i] = other->counts[i];
}

/* A new event of the host. */
static void write_shiviz_event(struct shiviz *s, const struct report_event *e, node_id host) {
    s->clocks[host].counts[host]++;
    fprintf(s->out, "%s ", host_name(host));
    write_clock(s->out, &s->clocks[host], host);
    fprintf(s->out, " step=%" PRIu64 " time=%" PRIu64 ".%06" PRIu64 " ", e->step,
            e->time_us / 1000000, e->time_us % 1000000);
}

void shiviz_write_event(void *context, const struct cluster *c, const struct report_event *e) {
    struct shiviz *s = context;
    (void)c;
    switch (e->kind) {
    case REPORT_ACTION:
        write_shiviz_event(s, e, event_host(e));
        fprintf(s->out, "%s\n", e->words);
        break;
    case REPORT_SEND:
        if (e->is_copy) { /* The network has made it: nothing happens at the node. */
            s->sent[e->slot] = s->sent[e->original];
            return;
        }
        write_shiviz_event(s, e, e->node);
        fprintf(s->out, "send %s to n%u\n", e->words, e->peer);
        s->sent[e->slot] = s->clocks[e->node];
        break;
    case REPORT_RECEIVE:
        clock_merge(&s->clocks[e->node], &s->sent[e->slot]);
        write_shiviz_event(s, e, e->node);
        fprintf(s->out, "receive %s from n%u\n", e->words, e->peer);
        break;
    case REPORT_LOSE: return; /* No node learns of it. */
    }
    fflush(s->out); /* The node may end the process at any time. */
}
