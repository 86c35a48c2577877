/* host_flags.h - the capabilities, requirements and variations of host.h, one row for each. */
#ifndef HOST_FLAGS_H
#define HOST_FLAGS_H

#include "raftsim/host.h"

enum host_flag_kind { FLAG_CAPABILITY, FLAG_REQUIREMENT, FLAG_VARIATION };

/* How the two builds of an upgrade, or the nodes of a mixed cluster, may differ in a flag. The world
 * reads the declarations of the first one. */
enum host_flag_mixing {
    MIXING_EQUAL,
    MIXING_OPTIONAL, /* The second may add it: it only allows more faults or checks. */
    MIXING_OWN       /* Each has its own: it matters only between that node and its host. */
};

struct host_flag {
    enum host_flag_kind kind;
    uint32_t bit;
    const char *name; /* In host.h. */
    /* In the pipe protocol. nullptr: a program has no word for it, because other fields imply it. */
    const char *json;
    uint32_t level;          /* The lowest level at which a node may declare it. */
    const char *below_level; /* Why a node of a lower level is refused. */
    uint32_t variation;      /* It has a meaning only with this variation; 0: with any. */
    enum host_flag_mixing mixing;
    bool is_fault;       /* It turns on an opt-in fault, as a setting also can. */
    const char *meaning; /* For `raftsim list flags`. */
};

/* Ends with a row whose `bit` is 0. */
extern const struct host_flag host_flags[];

struct host_flag_set {
    uint32_t bits[FLAG_VARIATION + 1]; /* By kind. */
};

/* REQUIRES: there is such a flag. */
const struct host_flag *host_flag_find(enum host_flag_kind kind, uint32_t bit);
struct host_flag_set host_flags_of(const struct host_impl *impl);
bool host_flag_is_in(const struct host_flag *flag, struct host_flag_set set);
/* False if the flag has no meaning with these variations. */
[[nodiscard]] bool host_flag_fits(const struct host_flag *flag, uint32_t variations);
/* Returns all flags of that kind. */
uint32_t host_flags_all(enum host_flag_kind kind);
/* Returns the capabilities that mix in this way. */
uint32_t host_flags_mixing(enum host_flag_mixing mixing);

/* check-node tries other flags in a copy of a node's declaration. */
extern struct host_impl host_copy;
extern const struct host_impl *host_copy_source;
/* Leads from config.impl to the struct whose first member is the node's own declaration. */
static inline void *host_container(const struct host_config *config) {
    return (void *)(uintptr_t)(config->impl == &host_copy ? host_copy_source : config->impl);
}

#endif
