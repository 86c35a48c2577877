/* packet_type.c - the type of a packet is the first word of what its implementation says of it. */
#include "packet_type.h"

#include <string.h>

#include "run/scenario/syntax/argument.h"

uint8_t packet_type(const struct cluster *c, const struct packet *p) {
    char text[256];
    if (c->impl->describe == nullptr) return 0;
    c->impl->describe(p->bytes, p->size, text, sizeof text);
    return reader_find_word(argument_types, text, strcspn(text, " "));
}

bool packet_is_named(const struct cluster *c, const struct packet *p,
                     const struct packet_name *name) {
    return (name->source == 0 || p->source == name->source) &&
           (name->target == 0 || p->target == name->target) &&
           (name->type == 0 || packet_type(c, p) == name->type);
}

uint32_t packet_nth_after(const struct cluster *c, const struct packet_name *name, uint64_t order,
                          const struct packet *p) {
    uint32_t nth = 1;
    for (uint32_t slot = 1; slot <= c->network.used; slot++) {
        const struct packet *other = &c->network.packets[slot];
        bool is_between = other->order > order && other->order < p->order;
        nth += is_between && packet_is_named(c, other, name);
    }
    return nth;
}

struct packet_name packet_name_of(const struct cluster *c, const struct packet *p) {
    struct packet_name name = {p->source, p->target, packet_type(c, p), 1};
    name.nth = packet_nth_after(c, &name, 0, p);
    return name;
}

/* The oldest packet of that name that is younger than `order`. The type is asked for last: it takes
 * longest. */
static uint32_t find_after(const struct cluster *c, const struct packet_name *name,
                           uint64_t order) {
    uint64_t least = UINT64_MAX;
    uint32_t found = 0;
    for (uint32_t slot = 1; slot <= c->network.used; slot++) {
        const struct packet *p = &c->network.packets[slot];
        if (p->order <= order || p->order >= least || !packet_is_named(c, p, name)) continue;
        least = p->order;
        found = slot;
    }
    return found;
}

uint32_t packet_find_after(const struct cluster *c, const struct packet_name *name,
                           uint64_t order) {
    uint32_t slot = 0;
    for (uint32_t nth = 0; nth < name->nth; nth++) {
        slot = find_after(c, name, order);
        if (slot == 0) return 0;
        order = c->network.packets[slot].order;
    }
    return slot;
}

uint32_t packet_find(const struct cluster *c, const struct packet_name *name) {
    return packet_find_after(c, name, 0);
}
