/* leases_model.c - what leases.c should do, for --model. It keeps every lease ever granted, and needs
 * neither snapshots nor a workload. */
#include <inttypes.h>
#include <raftsim/machine.h>
#include <stdio.h>
#include <stdlib.h>

struct model {
    uint64_t now_ms;
    struct lease {
        uint64_t id, length_ms, end_ms;
        struct lease *next;
    } *leases;
};

static void start(void *machine) { (void)machine; }

static void stop(void *machine) {
    for (struct lease *l = ((struct model *)machine)->leases, *next; l != NULL; l = next) {
        next = l->next;
        free(l);
    }
}

static unsigned count_live(const struct model *m) {
    unsigned count = 0;
    for (const struct lease *l = m->leases; l != NULL; l = l->next) count += l->end_ms > m->now_ms;
    return count;
}

/* Both commands have a name of five letters. */
static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct model *m = machine;
    bool is_grant = c->text[2] == 'g';
    uint64_t number = strtoull(c->text + sizeof "{\"grant\"", NULL, 10);
    if (c->time_us / 1000 > m->now_ms) m->now_ms = c->time_us / 1000;
    if (is_grant && count_live(m) < 4) {
        struct lease *l = malloc(sizeof *l);
        if (l == NULL) abort();
        *l = (struct lease){c->index, number, m->now_ms + number, m->leases};
        m->leases = l;
        return (size_t)snprintf(reply, max, "{\"lease\":%" PRIu64 "}", l->id);
    }
    struct lease *l = m->leases;
    while (l != NULL && l->id != number) l = l->next;
    bool is_renewed = !is_grant && l != NULL && l->end_ms > m->now_ms;
    if (is_renewed) l->end_ms = m->now_ms + l->length_ms;
    return (size_t)snprintf(reply, max, "{\"ok\":%s}", is_renewed ? "true" : "false");
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)question;
    return (size_t)snprintf(reply, max, "{\"count\":%u}", count_live(machine));
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(struct model),
    .start = start,
    .stop = stop,
    .apply = apply,
    .query = query,
};
