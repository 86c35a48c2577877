/* draw_environment.c - draws the settings that no kind of run sets: those of the clocks, the disks, TCP and
 * Linux. Every kind therefore meets all of them. */
#include "draw.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/node_pair.h"
#include "node/machine/machines.h"

/* No built-in node reads a wall clock. */
void draw_clocks(struct draw *d) {
    const uint32_t node_seed = between(d, 1, UINT32_MAX), jump_us = scaled(d, 125 * MS, 4000 * MS);
    const bool has_node_seed = d->request->has_node_seed;
    if (has_node_seed || node_seed <= UINT32_MAX / 3) d->config->node_seed = node_seed;
    if (coin(d) && has_node_seed && d->kind != PROFILE_CALM) d->config->wall_jump_us = jump_us;
}

static bool has_rate(const struct draw *d, enum choice_label label) {
    return d->probabilities->by_label[label] != CHOICE_NEVER;
}

/* Only one node has the fault, because a start that takes steps lengthens every scenario. */
static void draw_creation_crash(struct draw *d) {
    if (!has_rate(d, CHOICE_CRASH) || coin(d)) return;
    const uint32_t id = between(d, 1, d->config->nodes + d->config->spares);
    if (d->request->impl == nullptr || needs_allow_creation_crash(d->request->impl))
        d->config->creation_crash = 1u << id % 8;
}

/* Each fault takes its random number, so one declaration changes no other setting of a seed. A node
 * pays for file-corruption with slower writes, which are wasted in a seed that corrupts nothing. */
static void draw_declared_faults(struct draw *d, const struct node_impl *impl) {
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++) {
        if (between(d, 1, fault->one_in) != 1 || !needs_allow_fault(impl, fault)) continue;
        if (fault->capability == HOST_FILE_CORRUPTION && !has_rate(d, CHOICE_CORRUPT)) continue;
        if (node_has(impl, fault->capability)) config_set(d->config, config_find(fault->field), 1);
    }
}

/* Range syncs only add outcomes to a power loss, so every seed has them. The other two may break a node
 * at once, and would then hide its other bugs. */
static void draw_file_calls(struct draw *d, const struct node_impl *impl) {
    constexpr int ORDERS = 999;
    if (!node_has_tasks(impl) && !machine_is_threaded(node_machine(impl))) return;
    d->config->range_syncs = 1;
    if (coin(d)) d->config->directory_order = between(d, 1, ORDERS);
    d->config->split_writes = node_has_tasks(impl) && between(d, 0, 3) == 0;
}

/* Linux's timers make each outage longer, so few seeds have them. */
static void draw_sockets(struct draw *d, const struct node_impl *impl) {
    struct cluster_config *config = d->config;
    config->tcp_model = between(d, 0, 3) == 0 ? TCP_SILENT : TCP_LINUX;
    if (!node_facts(impl)->has_kernel) return;
    if (coin(d)) config->socket_buffer = 1024u << 2 * between(d, 1, 3);
    config->tcp_timers = between(d, 0, 3) == 0;
    config->stall_calls = coin(d);
    config->pause_model = coin(d);
    config->dial_model = config->kernel_model = 1;
}

/* Without blocks, even a log of a few bytes meets a full disk, in the middle of a record. An executable can see its
 * blocks, so it always has them. */
static void draw_full_disks(struct draw *d, const struct node_impl *impl) {
    const bool has_kernel = node_facts(impl)->has_kernel;
    if (has_kernel || (coin(d) && d->config->file_errors != 0)) d->config->space_model = 1;
    if (has_kernel && has_rate(d, CHOICE_FAIL)) set_percent(d, CHOICE_FAIL_START, 40);
}

void draw_environment(struct draw *d) {
    static const uint8_t call_percents[] = {0, 3, 10, 30};
    const struct node_impl *impl = d->request->impl;
    const struct cluster_config of_kind = *d->config;
    draw_creation_crash(d);
    if (impl == nullptr) return;
    draw_declared_faults(d, impl);
    draw_file_calls(d, impl);
    if (profile_node(d->request, node_is_server)) draw_sockets(d, impl);
    assert(!has_rate(d, CHOICE_KV_CALL));
    /* Calls of own operations would use up the steps that a hot key needs for its writes. */
    if (profile_node(d->request, node_is_store) && d->kind != PROFILE_HOT_KEY)
        set_percent(d, CHOICE_KV_CALL, call_percents[between(d, 0, 3)]);
    draw_full_disks(d, impl);
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT; f++)
        assert(config_get(&of_kind, f) == 0 || config_get(&of_kind, f) == config_get(d->config, f));
}
