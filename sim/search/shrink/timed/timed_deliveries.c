/* timed_deliveries.c - plays up to each delivery, and looks for its packet among the pending events. */
#include "timed_deliveries.h"

#include "base/common/hash.h"
#include "node/host/payload.h"
#include "run/scenario/packets/packet_type.h"
#include "search/campaign/crash_trap.h"

/* Only hosted nodes have tasks. The padding after the content of their envelope holds what earlier packets have left. */
uint64_t timed_deliveries_hash(const struct packet *p) {
    const struct envelope *e = (const void *)p->bytes;
    const size_t size = (size_t)(envelope_content(e) - (const unsigned char *)e) + e->size;
    return XXH3_64bits(p->bytes, size < p->size ? size : p->size);
}

/* Of equal packets, only those that are due now can be meant, and the oldest keeps the order of TCP. */
static void rename_packet(const struct cluster *c, struct statement *s) {
    const struct packet *found = nullptr;
    for (uint32_t position = 0; position < c->queue.count; position++) {
        const struct event event = queue_at(&c->queue, position);
        if (found != nullptr && event.due_us > c->clock_us + 1) break;
        if (event.key != event_key(EVENT_PACKET, s->node)) continue;
        const struct packet *p = &c->network.packets[event.item];
        if (p->source != s->source || timed_deliveries_hash(p) != s->packet_hash) continue;
        if (found == nullptr || p->order < found->order) found = p;
    }
    if (found == nullptr) return;
    const struct packet_name name = {s->source, s->node, s->word, 1};
    const uint32_t nth = packet_nth_after(c, &name, 0, found);
    s->nth = nth == 1 ? 0 : nth;
}

struct delivery_renaming {
    struct simulator *simulator;
    struct scenario *scenario;
};

static void replay_deliveries(void *context) {
    static struct player player;
    static struct play_result result;
    const struct delivery_renaming *r = context;
    const struct play_options options = {.seed = setup_seed(r->scenario), .is_lenient = true};
    scenario_play_begin(&player, r->simulator, r->scenario, &options, &result);
    for (size_t i = 0; i < r->scenario->statement_count; i++) {
        struct statement *s = &r->scenario->statements[i];
        if (s->form != FORM_DELIVER) continue;
        scenario_play_to(&player, i);
        if (result.outcome != PLAY_PASSED) return;
        player_run(&player, player_us(&player, s->clause_us));
        rename_packet(r->simulator->cluster, s);
    }
}

void timed_deliveries_rename(struct simulator *simulator, struct scenario *s) {
    struct crash crash;
    crash_trap_play_unforked(simulator, replay_deliveries,
                             &(struct delivery_renaming){simulator, s}, 0, &crash);
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == FORM_DELIVER) s->statements[i].packet_hash = 0;
}
