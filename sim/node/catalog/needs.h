/* needs.h - settings that a run gets because of what its node declares. */
#ifndef NEEDS_H
#define NEEDS_H

#include "base/common/config.h"
#include "base/common/text.h"
#include "base/common/violation.h"
#include "raftsim/node.h"

struct node_need {
    uint32_t requirement; /* Of enum host_requirement. */
    const char *field;    /* A name of config.h. */
    uint32_t value;       /* The least that the node needs. */
};
/* Ends with an element without a field. */
extern const struct node_need node_needs[];

/* Whether pre-vote must be on at all nodes or at none, and whether it must be on. */
bool needs_equal_pre_vote(const struct node_impl *impl);
bool needs_pre_vote(const struct node_impl *impl);

/* A fault of the files of host.h that a run has only with its setting. A campaign turns that on for a
 * node that declares the capability. */
struct opt_in_fault {
    const char *field; /* A name of config.h. */
    uint32_t capability;
    const char *capability_name;
    uint32_t one_in;      /* A node that declares it gets the fault in one of so many seeds. */
    uint32_t excluded_by; /* With any of these requirements, the fault cannot occur. */
};
/* Ends with an element without a field. */
extern const struct opt_in_fault opt_in_faults[];

/* False for a node of node.h, and for one whose requirements exclude the fault. */
bool needs_allow_fault(const struct node_impl *impl, const struct opt_in_fault *fault);
bool needs_allow_creation_crash(const struct node_impl *impl);

/* Returns false, and appends the reason, if the node would ignore this value or has ruled it out. `config` has the
 * other settings of a run. */
bool needs_accept(const struct node_impl *impl, struct cluster_config config,
                  const struct config_field *field, uint32_t value, struct text *reason);

/* Raises the settings to what the node needs, and leaves out what it cannot do. */
void needs_apply(const struct node_impl *impl, struct cluster_config *config);
/* Scales all times of a drawn configuration to the timeouts that a hosted node declares. */
void needs_scale(const struct node_impl *impl, struct cluster_config *config);
/* The level of a run: that of the node, unless the setting `observe` lowers it. */
enum level needs_level(const struct node_impl *impl, const struct cluster_config *config);

#endif
