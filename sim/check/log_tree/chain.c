/* chain.c - how the committed chain grows. */
#include "chain.h"

#include <assert.h>

#include "base/common/hash.h"

void chain_reset(struct chain *chain) {
    chain->last = 0;
    chain->applied = chain->compared = 0;
    *chain_edit(chain, 0) = (struct chain_entry){.record = TREE_ROOT};
}

/* A stale leader may commit an entry late that a leader of a later term has committed before it:
 * the lowest term counts, and it counts for all earlier entries, too. */
void chain_extend(struct chain *chain, const struct log_shadow *log, uint64_t index, uint64_t term,
                  struct origin origin) {
    assert(shadow_holds(log, index));
    if (index <= chain->last) {
        struct chain_entry *e = chain_edit(chain, index);
        if (e->term <= term) return;
        e->term = term;
        e->committed = origin;
        return;
    }
    if (!chain_is_held(chain, log, chain->last)) return;
    for (uint64_t i = chain->last + 1; i <= index; i++) {
        chain_edit(chain, i)->record = shadow_at(log, i);
        chain_edit(chain, i)->term = term;
        chain_edit(chain, i)->committed = origin;
    }
    chain->last = index;
}

void chain_apply(struct chain *chain, const struct node_entry *entry, enum node_verdict verdict,
                 struct origin origin) {
    bool is_executed = entry->type == NODE_COMMAND && verdict == NODE_EXECUTED;
    const struct chain_entry *before = chain_at(chain, chain->applied);
    struct chain_entry *e = chain_edit(chain, ++chain->applied);
    e->verdict = (uint8_t)verdict;
    e->is_skipped = false;
    e->applied = origin;
    e->state = is_executed ? hash_apply(before->state, entry->term, entry->command) : before->state;
    e->command = is_executed ? entry->command : 0;
    e->executed_at = is_executed ? chain->applied : before->executed_at;
}

void chain_skip(struct chain *chain, uint64_t index, struct origin origin) {
    while (chain->applied < index) {
        chain_apply(chain, &(struct node_entry){0}, NODE_EXPIRED, origin);
        chain_edit(chain, chain->applied)->is_skipped = true;
    }
}

uint64_t chain_committed_before(const struct chain *chain, uint64_t base, uint64_t term) {
    uint64_t index = chain->last;
    while (index > base && chain_at(chain, index)->term >= term) index--;
    return index;
}

uint64_t chain_find_execution(const struct chain *chain, uint64_t command, uint64_t end) {
    for (uint64_t i = end - 1; i > 0 && end - i < TREE_INDEXES_MAX / 2; i--)
        if (chain_at(chain, i)->command == command) return i;
    return 0;
}
