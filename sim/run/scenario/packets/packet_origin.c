/* packet_origin.c - a statement has sent the packets that are younger than its beginning, and older
 * than that of the next one. */
#include "packet_origin.h"

uint32_t origin_find(const struct player *p, const struct packet_name *name,
                     struct packet_origin origin) {
    const struct cluster *c = p->simulator->cluster;
    const struct played *played = p->options->played;
    struct packet_name sent = *name;
    size_t i = p->result->statement;
    while (i > 0 && p->scenario->statements[i - 1].line != origin.line) i--;
    if (i == 0) return 0; /* The statement was left out. */
    sent.nth = origin.nth;
    uint32_t slot = packet_find_after(c, &sent, played[i - 1].since);
    return c->network.packets[slot].order < played[i].since ? slot : 0;
}

void origin_note(struct player *p, const struct packet_name *name, const struct packet *packet) {
    const struct cluster *c = p->simulator->cluster;
    struct played *played = p->options->played;
    size_t here = p->result->statement, i = here;
    while (played[i].since > packet->order) i--;
    played[here].nth = packet_nth_after(c, name, 0, packet);
    played[here].origin.line = p->scenario->statements[i].line;
    played[here].origin.nth = packet_nth_after(c, name, played[i].since, packet);
}
