/* node_redeclared.c - keeps one copy of a node's declaration, in which the flags are replaced. */
#include "node_redeclared.h"

#include "node/host/host_tiers.h"
#include "node_facts.h"
#include "node_hosted.h"

static const struct node_impl *original;
static struct node_impl copy;

const struct node_impl *node_redeclare(const struct node_impl *impl, struct host_flag_set flags) {
    host_copy_source = impl->host;
    host_copy_declaration(&host_copy, impl->host);
    host_copy.capabilities = flags.bits[FLAG_CAPABILITY];
    host_copy.requirements = flags.bits[FLAG_REQUIREMENT];
    host_copy.variations = flags.bits[FLAG_VARIATION];
    original = impl;
    if (node_hosted_make(&host_copy, &copy) != nullptr) return nullptr;
    copy.name = impl->name;
    copy.is_strict = impl->is_strict;
    node_facts_fill(&copy, *node_facts(impl));
    return &copy;
}

const struct node_impl *node_as_declared(const struct node_impl *impl) {
    return impl == &copy ? original : impl;
}
