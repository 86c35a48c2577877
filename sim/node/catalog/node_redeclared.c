/* node_redeclared.c - keeps one copy of a node's declaration, in which the flags are replaced. */
#include "node_redeclared.h"

#include <string.h>

#include "node_hosted.h"

static const struct node_impl *original;
static struct node_impl copy;
static struct host_impl declaration;

/* A library that was built with an older host.h lacks the members that it does not declare. */
static void copy_declaration(const struct host_impl *from) {
    memset(&declaration, 0, sizeof declaration);
    memcpy(&declaration, from, offsetof(struct host_impl, options));
    if (from->capabilities & HOST_OPTIONS)
        memcpy(declaration.options, from->options, sizeof declaration.options);
    if (from->variations & HOST_STALL_POINTS) declaration.stall_points = from->stall_points;
    if (from->capabilities & HOST_DISCONNECTS) declaration.disconnected = from->disconnected;
    if (from->capabilities & HOST_SHUTDOWNS) declaration.shutdown = from->shutdown;
    if (from->variations & HOST_FIRST_INDEX) declaration.first_index = from->first_index;
    const size_t servers = offsetof(struct host_impl, kv_types);
    if (from->version >= HOST_VERSION_SERVER)
        memcpy((char *)&declaration + servers, (const char *)from + servers,
               sizeof declaration - servers);
}

const struct node_impl *node_redeclare(const struct node_impl *impl, struct host_flag_set flags) {
    node_hosted_make(impl->host, &copy);
    const uint32_t undeclared = impl->supports & ~copy.supports; /* Such as a second build. */
    copy_declaration(impl->host);
    declaration.capabilities = flags.bits[FLAG_CAPABILITY];
    declaration.requirements = flags.bits[FLAG_REQUIREMENT];
    declaration.variations = flags.bits[FLAG_VARIATION];
    original = impl;
    if (node_hosted_make(&declaration, &copy) != NULL) return NULL;
    copy.name = impl->name;
    copy.is_strict = impl->is_strict;
    copy.supports |= undeclared;
    return &copy;
}

const struct node_impl *node_as_declared(const struct node_impl *impl) {
    return impl == &copy ? original : impl;
}
