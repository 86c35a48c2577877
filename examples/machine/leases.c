/* leases.c - a lease service with JSON commands, which uses timestamps and earlier replies.
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" leases.c -o libleases.so
 *     cc -shared -fPIC -I"$headers" leases_model.c -o libmodel.so
 *     raftsim run --machine ./libleases.so --model ./libmodel.so
 *
 *     {"grant":200}  ->  {"lease":7}     a lease for 200 ms; its id is the command's log index
 *     {"renew":7}    ->  {"ok":true}     it lasts another 200 ms, unless it has expired
 *     {"count":0}    ->  {"count":1}     a query */
#include <inttypes.h>
#include <raftsim/machine.h>
#include <stdio.h>
#include <string.h>

enum { LEASES_MAX = 4 };

struct leases {
    uint64_t now_ms; /* The highest timestamp so far, because a new leader's clock may be behind. */
    uint64_t count;
    struct lease {
        uint64_t id, length_ms, end_ms;
    } live[LEASES_MAX];
};

static void start(void *machine) { (void)machine; }

static void expire(struct leases *s, uint64_t now_ms) {
    uint64_t kept = 0;
    if (now_ms > s->now_ms) s->now_ms = now_ms;
    for (uint64_t i = 0; i < s->count; i++)
        if (s->now_ms < s->live[i].end_ms) s->live[kept++] = s->live[i];
    s->count = kept;
}

/* NOLINTBEGIN(cert-err34-c): the numbers come from draw(). */

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct leases *s = machine;
    uint64_t number = 0;
    expire(s, c->time_us / 1000);
    if (sscanf(c->text, "{\"grant\":%" SCNu64, &number) == 1 && s->count < LEASES_MAX) {
        s->live[s->count++] = (struct lease){c->index, number, s->now_ms + number};
        return (size_t)snprintf(reply, max, "{\"lease\":%" PRIu64 "}", c->index);
    }
    bool is_renewal = sscanf(c->text, "{\"renew\":%" SCNu64, &number) == 1;
    for (struct lease *l = s->live; is_renewal && l < s->live + s->count; l++) {
        if (l->id != number) continue;
        l->end_ms = s->now_ms + l->length_ms;
        return (size_t)snprintf(reply, max, "{\"ok\":true}");
    }
    return (size_t)snprintf(reply, max, "{\"ok\":false}");
}

/* Renews a lease that one of the last eight commands has got, or asks for a new one. */
static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    struct machine_exchange earlier;
    uint64_t id;
    if (is_question) snprintf(text, max, "{\"count\":0}");
    else if (machine_roll(dice, 3) > 0 && machine_earlier(dice, machine_roll(dice, 8), &earlier) &&
             sscanf(earlier.reply, "{\"lease\":%" SCNu64, &id) == 1)
        snprintf(text, max, "{\"renew\":%" PRIu64 "}", id);
    else snprintf(text, max, "{\"grant\":%u}", 100 * (1 + machine_roll(dice, 5)));
}

/* NOLINTEND(cert-err34-c) */

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)question; /* There is only one. */
    return (size_t)snprintf(reply, max, "{\"count\":%" PRIu64 "}",
                            ((struct leases *)machine)->count);
}

static size_t save(void *machine, void *bytes, size_t max) {
    const struct leases *s = machine;
    size_t size = offsetof(struct leases, live) + s->count * sizeof s->live[0];
    if (size <= max) memcpy(bytes, s, size);
    return size;
}

static bool load(void *machine, const void *bytes, size_t size) {
    if (size < offsetof(struct leases, live) || size > sizeof(struct leases)) return false;
    memcpy(machine, bytes, size);
    return true;
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(struct leases),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
