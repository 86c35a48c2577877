/* node_mixed.c - passes each call on to the implementation of the node.
 *
 *     mixture    n1: old, new    n2: old, new    n3: mutant, mutant
 *                     |
 *     memory of n1    [its row of the mixture][what it runs as][the memory of that]
 *
 * The row never changes. A start chooses the build by node_config.build. */
#include "node_mixed.h"

#include <stdio.h>
#include <string.h>

#include "node/host/host_flags.h"
#include "node_facts.h"
#include "node_redeclared.h"
#include "raftsim/host.h"

constexpr int MIXTURES_MAX = 32;
constexpr int BUILDS = 2;

static struct mixture {
    const struct node_impl *base;
    const struct node_impl *builds[NODE_MAX + 1][BUILDS]; /* Row 0: nodes that have none. */
    char name[NODE_NAME_SIZE];                            /* "OLD->NEW"; "": that of `base`. */
    struct node_impl impl;
} mixtures[MIXTURES_MAX];
static size_t mixture_count;

struct mixed {
    const struct node_impl *const *builds, *impl;
    alignas(16) unsigned char node[];
};

/* ---- calls ---- */

/* The node that was called last: the world asks for the promises of its packets. What a packet says
 * is told by the first build, so that it does not depend on who reads. */
static const struct node_impl *sender, *reader;

static struct mixed *enter(void *node) {
    struct mixed *m = node;
    sender = m->impl;
    reader = m->builds[0];
    return m;
}

static void mixed_start(void *node, const struct node_config *config, const struct disk *disk,
                        struct node_effects *out) {
    struct mixed *m = node;
    m->impl = m->builds[config->build];
    enter(m)->impl->start(m->node, config, disk, out);
}

static void mixed_step(void *node, const struct node_event *event, struct node_effects *out) {
    struct mixed *m = enter(node);
    m->impl->step(m->node, event, out);
}

/* A node that was down when its cluster was loaded has not run in this memory. */
static void mixed_stop(void *node) {
    struct mixed *m = node;
    if (m->impl != nullptr) m->impl->stop(m->node);
}

static void mixed_view(const void *node, struct node_view *out) {
    const struct mixed *m = node;
    m->impl->view(m->node, out);
}

static struct node_entry mixed_entry(const void *node, uint64_t index) {
    const struct mixed *m = node;
    return m->impl->entry(m->node, index);
}

static enum node_verdict mixed_verdict(const void *node, uint64_t index) {
    const struct mixed *m = node;
    return m->impl->verdict(m->node, index);
}

static void mixed_members(const void *node, struct node_members *out) {
    const struct mixed *m = node;
    m->impl->members(m->node, out);
}

static void mixed_image(const void *node, struct node_image *out) {
    const struct mixed *m = node;
    m->impl->image(m->node, out);
}

static struct node_progress mixed_progress(const void *node, node_id peer) {
    const struct mixed *m = node;
    return m->impl->progress(m->node, peer);
}

static bool mixed_promise(const void *bytes, size_t size, struct promise *out) {
    return sender->promise(bytes, size, out);
}

static void mixed_describe(const void *bytes, size_t size, char *text, size_t text_size) {
    reader->describe(bytes, size, text, text_size);
}

static void save(const void *node, struct bytes_writer *w) {
    const struct mixed *m = node;
    m->impl->save(m->node, w);
}

static bool mixed_load(void *node, const struct node_config *config, struct bytes_reader *r) {
    struct mixed *m = node;
    m->impl = m->builds[config->build];
    return enter(m)->impl->load(m->node, config, r);
}

/* ---- mixtures ---- */

/* nullptr: the implementation is no mixture. */
static const struct mixture *find_mixture(const struct node_impl *impl) {
    impl = node_as_declared(impl);
    for (size_t i = 0; i < mixture_count; i++)
        if (&mixtures[i].impl == impl) return &mixtures[i];
    const struct node_pair *pair = node_pair_find(impl);
    return pair != nullptr && pair->node != impl ? find_mixture(pair->node) : nullptr;
}

/* A rule that one of them follows counts for the cluster; an ability must be common to all. */
static void add_impl(struct node_impl *all, const struct node_impl *one) {
    const uint32_t any = NODE_RELAYS_HEARTBEATS | NODE_LOGS_WITHOUT_LIMIT | NODE_STORES_MEMBERS |
                         NODE_NEEDS_TCP | NODE_NEEDS_NEW_IDS | NODE_NEEDS_TWO_VOTERS |
                         NODE_NEEDS_EQUAL_OPTIONS | NODE_NEEDS_SECTORS | NODE_IS_MUTANT;
    all->supports = (all->supports & one->supports) | ((all->supports | one->supports) & any);
    if (one->size > all->size) all->size = one->size;
    if (one->log_max < all->log_max) all->log_max = one->log_max;
    if (one->version < all->version) all->version = one->version;
    if (one->describe == nullptr) all->describe = nullptr;
    if (one->save == nullptr) all->save = nullptr;
    if (one->save == nullptr) all->load = nullptr;
    all->is_strict |= one->is_strict;
    struct node_facts facts = *node_facts(all);
    if (node_facts(one)->runtime > facts.runtime) facts.runtime = node_facts(one)->runtime;
    if (node_facts(one)->decoder == nullptr) facts.decoder = nullptr;
    facts.has_library |= node_facts(one)->has_library;
    facts.replaces_members &= node_facts(one)->replaces_members;
    facts.repeats_writes |= node_facts(one)->repeats_writes;
    if (facts.nodes_min < node_facts(one)->nodes_min) facts.nodes_min = node_facts(one)->nodes_min;
    if (node_facts(one)->nodes_max != 0 &&
        (facts.nodes_max == 0 || facts.nodes_max > node_facts(one)->nodes_max))
        facts.nodes_max = node_facts(one)->nodes_max;
    node_facts_fill(all, facts);
}

static void forward_calls(struct node_impl *impl) {
    impl->size += sizeof(struct mixed);
    impl->start = mixed_start, impl->step = mixed_step, impl->stop = mixed_stop,
    impl->view = mixed_view;
    impl->entry = mixed_entry, impl->verdict = mixed_verdict, impl->members = mixed_members,
    impl->image = mixed_image;
    impl->progress = mixed_progress, impl->promise = mixed_promise;
    if (impl->describe != nullptr) impl->describe = mixed_describe;
    if (impl->save != nullptr) impl->save = save, impl->load = mixed_load;
}

/* Completes the mixture behind the last one, unless it is there already. */
static const struct node_impl *add_mixture(void) {
    struct mixture *new = &mixtures[mixture_count];
    struct node_impl *impl = &new->impl;
    for (size_t i = 0; i < mixture_count; i++)
        if (memcmp(&mixtures[i], new, offsetof(struct mixture, impl)) == 0)
            return &mixtures[i].impl;
    *impl = *new->base;
    for (node_id id = 1; id <= NODE_MAX; id++)
        for (int build = 0; build < BUILDS; build++) add_impl(impl, new->builds[id][build]);
    if (new->name[0] != 0) {
        struct node_facts facts = *node_facts(impl);
        facts.capabilities |= HAS_TWO_BUILDS;
        node_facts_fill(impl, facts);
        impl->name = new->name;
    }
    if (impl->host == nullptr) forward_calls(impl); /* A hosted node starts with node_host(). */
    mixture_count++;
    return impl;
}

/* host_flags.h says in which flags they may differ. */
static bool have_same_interface(const struct node_impl *a, const struct node_impl *b) {
    if (a->host == nullptr || b->host == nullptr) return a->host == b->host;
    if (node_facts(a)->index_origin != node_facts(b)->index_origin) return false;
    if (host_kv_types(a->host) != host_kv_types(b->host)) return false;
    if (host_kv_types(a->host) != 0 && (a->host->kv_value_max != b->host->kv_value_max ||
                                        node_takes_commands(a) != node_takes_commands(b)))
        return false;
    struct host_impl second;
    memcpy(&second, b->host, offsetof(struct host_impl, start));
    second.version = a->host->version; /* A newer SDK may make newer calls. */
    second.capabilities &= a->host->capabilities | ~host_flags_mixing(MIXING_OPTIONAL);
    const uint32_t own = host_flags_mixing(MIXING_OWN);
    second.capabilities ^= (second.capabilities ^ a->host->capabilities) & own;
    /* The checks follow each deferral, and not this declaration. */
    second.variations ^= (second.variations ^ a->host->variations) & HOST_DEFERRED_STATUS;
    if (memcmp(a->host, &second, offsetof(struct host_impl, start)) != 0) return false;
    return !(second.variations & HOST_FIRST_INDEX) || a->host->first_index == b->host->first_index;
}
static const char other_interface[] =
    "a node of host.h can only be combined with another one that declares the same";

const struct node_impl *node_mix(const struct node_impl *base,
                                 const struct node_impl *const by_id[NODE_MAX + 1],
                                 struct node_problem *problem) {
    const char *obstacle =
        mixture_count == MIXTURES_MAX ? "there are too many mixed clusters" : nullptr;
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (by_id[id] != nullptr && !have_same_interface(base, by_id[id]))
            obstacle = other_interface;
    if (obstacle != nullptr) {
        snprintf(problem->text, sizeof problem->text, "%s", obstacle);
        return nullptr;
    }
    struct mixture *new = memset(&mixtures[mixture_count], 0, sizeof *new);
    const struct mixture *inner = find_mixture(base);
    new->base = base;
    for (node_id id = 0; id <= NODE_MAX; id++)
        for (int build = 0; build < BUILDS; build++)
            new->builds[id][build] = by_id[id] != nullptr ? by_id[id]
                                     : inner != nullptr   ? inner->builds[id][build]
                                                          : base;
    return add_mixture();
}

/* nullptr, or why nodes cannot change from one to the other and back. */
static const char *find_obstacle(const struct node_impl *old, const struct node_impl *new) {
    if (node_has(old, HAS_TWO_BUILDS) || node_has(new, HAS_TWO_BUILDS))
        return "there are more than two builds";
    if (node_has_machine(new)) return "an upgrade keeps the state machine; expected only a node";
    if (!have_same_interface(old, new)) return other_interface;
    if (old->log_max != new->log_max) return "its log has another limit (log_max)";
    if ((old->supports ^ new->supports) & (NODE_APPLIES_MEMBERS | NODE_LOGS_FIRST_MEMBERS))
        return "the builds differ in when they log or apply a configuration";
    return mixture_count == MIXTURES_MAX ? "there are too many mixed clusters" : nullptr;
}

/* Returns false if the name is too long. */
static bool name_builds(const struct node_impl *old, const struct node_impl *new,
                        char name[NODE_NAME_SIZE]) {
    struct node_name parts, other;
    if (!node_name_parse(old->name, &parts) || !node_name_parse(new->name, &other)) return false;
    memcpy(parts.upgrade, other.node, sizeof parts.upgrade);
    return node_name_format(&parts, name);
}

const struct node_impl *node_with_upgrade(const struct node_impl *old, const struct node_impl *new,
                                          struct node_problem *problem) {
    const struct node_pair *pair = node_pair_find(old);
    if (pair != nullptr) old = pair->node;
    char name[NODE_NAME_SIZE];
    const char *obstacle = find_obstacle(old, new);
    if (obstacle == nullptr && !name_builds(old, new, name)) obstacle = "the paths are too long";
    if (obstacle != nullptr) {
        snprintf(problem->text, sizeof problem->text, "%s", obstacle);
        return nullptr;
    }
    struct mixture *mixture = memset(&mixtures[mixture_count], 0, sizeof *mixture);
    snprintf(mixture->name, sizeof mixture->name, "%s", name);
    mixture->base = old;
    for (node_id id = 0; id <= NODE_MAX; id++)
        mixture->builds[id][0] = old, mixture->builds[id][1] = new;
    const struct node_impl *impl = add_mixture();
    struct node_name parts;
    if (pair == nullptr || !node_name_parse(pair->name, &parts)) return impl;
    return node_with_machine(impl, parts.machine, parts.model, problem);
}

/* ---- questions about implementations ---- */

const struct node_impl *node_build(const struct node_impl *impl, uint32_t build) {
    const struct mixture *mixture = find_mixture(impl);
    const struct node_pair *pair = node_pair_find(impl);
    if (mixture != nullptr) return mixture->builds[0][build];
    return pair != nullptr ? pair->node : impl;
}

const struct host_impl *node_host(const struct node_impl *impl, node_id id, uint32_t build) {
    const struct mixture *mixture = find_mixture(impl);
    return (mixture != nullptr ? mixture->builds[id][build] : node_as_declared(impl))->host;
}

void node_prepare(const struct node_impl *impl, node_id id, void *node) {
    const struct mixture *mixture = find_mixture(impl);
    if (mixture != nullptr) ((struct mixed *)node)->builds = mixture->builds[id];
}

uint32_t node_log_max(const struct node_impl *impl, node_id id) {
    const struct mixture *mixture = find_mixture(impl);
    return mixture != nullptr ? mixture->builds[id][0]->log_max : impl->log_max;
}
