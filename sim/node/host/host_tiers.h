/* host_tiers.h - reads a declaration of any version of host.h. The versions are tiers of features: each SDK
 * declares the lowest that its node needs, and the struct of a lower one may lack the later members. */
#ifndef HOST_TIERS_H
#define HOST_TIERS_H

#include <string.h>

#include "raftsim/host.h"

static inline bool host_has_known_version(const struct host_impl *host) {
    return host->version >= HOST_VERSION && host->version <= HOST_VERSION_EXTENDED;
}

static inline bool host_is_server(const struct host_impl *host) {
    return host->version >= HOST_VERSION_SERVER;
}

static inline uint32_t host_command_max(const struct host_impl *host) {
    constexpr int COMMAND_MAX_DEFAULT = 64;
    return host->command_max != 0 ? host->command_max : COMMAND_MAX_DEFAULT;
}

/* The options are the first elements of `host->options`, which a node without HOST_OPTIONS may lack. */
static inline uint32_t host_option_count(const struct host_impl *host) {
    uint32_t count = 0;
    if (!(host->capabilities & HOST_OPTIONS)) return 0;
    while (count < HOST_OPTIONS_MAX && host->options[count].name[0] != 0) count++;
    return count;
}

static inline uint32_t host_kv_types(const struct host_impl *host) {
    return host_is_server(host) ? host->kv_types : 0;
}

/* Returns the name of a store's own operation, or nullptr after the last one. */
static inline const char *host_kv_call(const struct host_impl *host, uint32_t number) {
    const bool exists = host->version >= HOST_VERSION_EXTENDED && number < HOST_KV_CALLS_MAX;
    return exists && host->kv_calls[number][0] != 0 ? host->kv_calls[number] : nullptr;
}

static inline bool host_names_leader(const struct host_impl *host) {
    return host_is_server(host) && host->level == 0 && host->leader != nullptr;
}

static inline bool host_has_tcp(const struct host_impl *host) {
    return host_is_server(host) && (host->capabilities & HOST_DISCONNECTS) &&
           host->tcp_fault != nullptr;
}

/* The members that `from` lacks are 0 in the copy. */
static inline void host_copy_declaration(struct host_impl *to, const struct host_impl *from) {
    memset(to, 0, sizeof *to);
    memcpy(to, from,
           from->version >= HOST_VERSION_EXTENDED ? sizeof *to
           : host_is_server(from)                 ? offsetof(struct host_impl, more_capabilities)
                                                  : offsetof(struct host_impl, options));
    if (from->capabilities & HOST_OPTIONS) memcpy(to->options, from->options, sizeof to->options);
    if (from->variations & HOST_STALL_POINTS) to->stall_points = from->stall_points;
    if (from->capabilities & HOST_DISCONNECTS) to->disconnected = from->disconnected;
    if (from->capabilities & HOST_SHUTDOWNS) to->shutdown = from->shutdown;
    if (from->variations & HOST_FIRST_INDEX) to->first_index = from->first_index;
}

#endif
