/* change_sequences.c - a sequence is a number with one octal digit for each change. */
#include "change_sequences.h"

#include "cluster/world/view_change.h"

enum change {
    STARTED,
    ELECTED,
    DEPOSED,
    TRUNCATED,
    INSTALLED,
    INSTALLED_OVER_CONFLICT,
    NEW_MEMBERS,
    COMPACTED,
    CHANGE_COUNT
};

static void add(struct change_sequences *s, node_id id, enum change change) {
    s->recent[id] =
        (uint16_t)((s->recent[id] * CHANGE_COUNT + (int)change) % CHANGE_SEQUENCE_COUNT);
    s->is_reached[s->recent[id]] = true;
}

void change_sequences_observe(struct change_sequences *s, const struct cluster *c) {
    const node_id id = c->record.node;
    if (s->start_counts[id] != c->processes[id].start_count) add(s, id, STARTED);
    s->start_counts[id] = c->processes[id].start_count;
    const uint32_t changes = view_changes(c);
    if (changes & VIEW_ELECTED) add(s, id, ELECTED);
    if (changes & VIEW_DEPOSED) add(s, id, DEPOSED);
    if (changes & VIEW_INSTALLED)
        add(s, id, changes & VIEW_TRUNCATED ? INSTALLED_OVER_CONFLICT : INSTALLED);
    else if (changes & VIEW_TRUNCATED) add(s, id, TRUNCATED);
    if (changes & VIEW_MEMBERS_APPENDED) add(s, id, NEW_MEMBERS);
    if (changes & VIEW_COMPACTED) add(s, id, COMPACTED);
}
