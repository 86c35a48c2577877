/* scripted_node.h - the node of node.h that the unit tests of the world and of the checks share. It
 * has no logic: it shows the state in its script, and its next step returns the scripted effects.
 *
 *     scripts[1].view.commit = 7;
 *     scripts[1].effects.apply_to = 7;
 *
 * A start loads the script from the disk, as a correct node would. */
#ifndef SCRIPTED_NODE_H
#define SCRIPTED_NODE_H

#include "raftsim/node.h"

struct script {
    /* The state that the node shows. */
    struct node_view view;
    struct node_image image;
    struct node_progress peers[NODE_MAX + 1];
    struct node_entry log[NODE_LOG_MAX]; /* By index modulo NODE_LOG_MAX, like the next two. */
    uint64_t indexes[NODE_LOG_MAX];      /* An index that is not here has default_entry(). */
    uint8_t verdicts[NODE_LOG_MAX];      /* enum node_verdict */

    /* Its next step. Later steps have no effects, except that they set `default_timer`. */
    struct node_effects effects;
    struct promise packets[NODE_MAX]; /* The bytes of the packets in `effects`. */
    uint64_t written;                 /* The number of the newest write of script_write(). */
    bool is_forged;                   /* The fixture does not make the step obey node.h. */

    /* What it has received. */
    struct node_config config;
    struct node_event event; /* The last one. */

    /* A start keeps the fields from here on. */
    enum node_timer default_timer;
    bool derives_last_term;  /* It shows the term of its last entry instead of view.last_term. */
    bool has_forged_members; /* It shows these instead of the configuration in its log. */
    struct node_members forged_members;
    uint64_t start_term, start_commit; /* What a start shows; 0: what the disk says. */
    bool forgets;                      /* A start does not show that the disk has lost entries. */
    void (*at_start)(struct script *s, struct node_effects *out); /* May change the effects. */
    void (*before_step)(struct script *s);
};

extern const struct node_impl scripted_impl;
extern struct script scripts[NODE_MAX + 1];
/* The number of incarnations that have begun in all runs. */
extern uint32_t start_count;

/* Every fifth entry is a no-op, and the others are commands of client 0. */
struct node_entry default_entry(uint64_t index);
struct node_entry script_entry(const struct script *s, uint64_t index);
/* The log ends with that entry at `index`. */
void script_set_entry(struct script *s, uint64_t index, struct node_entry entry);
/* The configuration in force at `index` of its log. */
struct node_members script_members(const struct script *s, uint64_t index);
void script_set_verdicts(struct script *s, enum node_verdict verdict);

/* The next step writes. Returns the number of the write. */
uint64_t script_write(struct script *s);
/* The next step sends a packet that leaves when the write `after` is durable. Its bytes are a
 * struct promise, or a uint64_t that promises a vote in that term, so that FACT_LEAVE shows which
 * packet leaves. The number 0 promises nothing. */
void script_send(struct script *s, node_id target, const void *bytes, size_t size, uint64_t after);

/* Fails the test unless the cluster has stopped every incarnation that it started. */
void assert_nodes_stopped(void);

#endif
