/* node_redeclared.c - keeps one copy of a node's declaration, in which the flags are replaced. */
#include "node_redeclared.h"

#include <string.h>

#include "node_hosted.h"

static const struct node_impl *original;
static struct node_impl copy;

/* A library that was built with an older host.h lacks the members that it does not declare. */
static void copy_declaration(const struct host_impl *from) {
    host_copy_source = from;
    memset(&host_copy, 0, sizeof host_copy);
    memcpy(&host_copy, from, offsetof(struct host_impl, options));
    if (from->capabilities & HOST_OPTIONS)
        memcpy(host_copy.options, from->options, sizeof host_copy.options);
    if (from->variations & HOST_STALL_POINTS) host_copy.stall_points = from->stall_points;
    if (from->capabilities & HOST_DISCONNECTS) host_copy.disconnected = from->disconnected;
    if (from->capabilities & HOST_SHUTDOWNS) host_copy.shutdown = from->shutdown;
    if (from->variations & HOST_FIRST_INDEX) host_copy.first_index = from->first_index;
    const size_t servers = offsetof(struct host_impl, kv_types);
    if (from->version >= HOST_VERSION_SERVER)
        memcpy((char *)&host_copy + servers, (const char *)from + servers,
               sizeof host_copy - servers);
}

const struct node_impl *node_redeclare(const struct node_impl *impl, struct host_flag_set flags) {
    node_hosted_make(impl->host, &copy);
    const uint32_t undeclared = impl->supports & ~copy.supports; /* Such as a second build. */
    copy_declaration(impl->host);
    host_copy.capabilities = flags.bits[FLAG_CAPABILITY];
    host_copy.requirements = flags.bits[FLAG_REQUIREMENT];
    host_copy.variations = flags.bits[FLAG_VARIATION];
    original = impl;
    if (node_hosted_make(&host_copy, &copy) != NULL) return NULL;
    copy.name = impl->name;
    copy.is_strict = impl->is_strict;
    copy.supports |= undeclared;
    return &copy;
}

const struct node_impl *node_as_declared(const struct node_impl *impl) {
    return impl == &copy ? original : impl;
}
