/* connection_history.c - matches segments by their tokens, and counts the closes of each route. */
#include "connection_history.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/wire/segment.h"
#include "node/host/payload.h"

/* ---- following ---- */

/* Returns nullptr if the connection is closed or forgotten. */
static struct past_connection *find(struct connection_history *h, const struct segment *g) {
    for (struct past_connection *k = h->connections; k < h->connections + CONNECTIONS_KEPT; k++)
        if (k->token != 0 && (k->token == g->source_token || k->token == g->target_token)) return k;
    return nullptr;
}

static void count_close(struct connection_history *h, const struct cluster *c,
                        const struct past_connection *k, node_id closer) {
    struct closing_route *r = h->routes, *end = r + h->route_count;
    while (r < end && (r->dialler != k->dialler || r->listener != k->listener ||
                       r->port != k->port || r->closer != closer))
        r++;
    if (r == h->routes + CLOSING_ROUTES_MAX) return;
    if (r == end)
        h->routes[h->route_count++] = (struct closing_route){k->dialler, k->listener, closer,
                                                             k->port, .first_step = c->steps};
    r->count++;
    r->unanswered += !k->has_reply;
    r->last_us = c->clock_us;
}

/* A refused dial is no connection. The kernel of its node reports that. */
static void follow(struct connection_history *h, const struct cluster *c, const struct packet *p,
                   const struct segment *g, bool has_bytes) {
    struct past_connection *k = find(h, g);
    if (k == nullptr && g->kind == SEGMENT_OPEN)
        h->connections[h->opened_count++ % CONNECTIONS_KEPT] =
            (struct past_connection){g->source_token, p->source, p->target, .port = g->target.port};
    if (k == nullptr) return;
    k->is_accepted |= g->kind == SEGMENT_ACCEPT;
    k->has_reply |= has_bytes && p->target == k->dialler;
    if (g->kind != SEGMENT_CLOSE && g->kind != SEGMENT_RESET) return;
    const node_set ends = node_bit(k->dialler) | node_bit(k->listener);
    if (k->is_accepted && c->is_liveness_phase && (ends & ~c->live_quorum) == 0)
        count_close(h, c, k, p->source);
    k->token = 0;
}

void connection_history_add(struct connection_history *h, const struct cluster *c,
                            const struct performed *p) {
    struct segment g;
    if (!c->is_liveness_phase) h->liveness_us = c->clock_us;
    if (p->action->type != ACTION_DELIVER || p->fact_count == 0 || !p->packet->is_segment) return;
    const struct envelope *e = (const void *)p->packet->bytes;
    assert(envelope_content(e) + sizeof g <= p->packet->bytes + p->packet->size);
    memcpy(&g, envelope_content(e), sizeof g);
    follow(h, c, p->packet, &g, e->size > sizeof g);
}

/* ---- evidence ---- */

/* A few closes are usual after the faults, and one that has stopped explains no stall. */
static bool keeps_closing(const struct connection_history *h, const struct cluster *c,
                          const struct closing_route *r) {
    constexpr int COUNT_MIN = 4;
    return r->count >= COUNT_MIN && r->last_us >= c->clock_us - (c->clock_us - h->liveness_us) / 4;
}

static bool is_mostly_unanswered(const struct closing_route *r) {
    return 2 * r->unanswered > r->count;
}

static void cite_closing(const struct closing_route *r, struct violation *v) {
    char line[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(line, sizeof line);
    text_add(&t, "since step %" PRIu64 ", n%u has closed %" PRIu64 " connections ", r->first_step,
             r->closer, r->count);
    if (r->closer == r->dialler) text_add(&t, "to port %u of n%u", r->port, r->listener);
    else text_add(&t, "from n%u to its port %u", r->dialler, r->port);
    if (r->unanswered == r->count) text_add(&t, ", all");
    else if (r->unanswered > 0) text_add(&t, ", %" PRIu64 " of them", r->unanswered);
    if (r->unanswered > 0) text_add(&t, " before a reply had reached n%u", r->dialler);
    violation_add_evidence(v, 0, 0, "%s", line);
}

/* A server may have a connection for each call, so those without a reply come first. */
void connection_history_cite(const struct connection_history *h, const struct cluster *c,
                             struct violation *v) {
    constexpr int LINES_MAX = 3;
    uint32_t count = 0;
    if (v->check != CHECK_PROGRESS) return;
    for (int is_unanswered = 1; is_unanswered >= 0; is_unanswered--)
        for (const struct closing_route *r = h->routes; r < h->routes + h->route_count; r++)
            if (keeps_closing(h, c, r) && is_mostly_unanswered(r) == is_unanswered &&
                count++ < LINES_MAX)
                cite_closing(r, v);
    if (count > LINES_MAX)
        violation_add_evidence(v, 0, 0, "connections keep closing on %u more route%s",
                               count - LINES_MAX, plural(count - LINES_MAX));
}
