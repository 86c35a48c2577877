/* grammar.h - the forms of statements: what can be written in a scenario.
 *
 * A pattern has the words of the statement. A word in capitals is an argument (argument.h); what
 * stands in brackets may be left out. Reading, printing, the list of `raftsim list statements` and
 * the suggestions for misspelt words all follow from form_table.h. */
#ifndef GRAMMAR_H
#define GRAMMAR_H

#include "base/common/violation.h"
#include "cluster/world/action.h"

enum form_kind {
    KIND_HEAD,     /* Describes the run; comes before all others. */
    KIND_ACTION,   /* Something that happens. */
    KIND_CONDITION /* Follows `expect`, `run until` or `tick NODE until`, and maybe `not`. */
};

enum form {
#define FORM(name, ...) FORM_##name,
#include "form_table.h"
#undef FORM
    FORM_COUNT
};

enum form_trait {
    TRAIT_TIMED = 1 << 0,         /* It needs time to pass by itself. */
    TRAIT_LINK_QUALITY = 1 << 1,  /* It sets a loss or a latency until `heal`. */
    TRAIT_PLANNED_FAULT = 1 << 2, /* It hits a packet or a reset that is yet to come. */
    TRAIT_SETUP_MARK = 1 << 3,    /* It begins or ends a set-up. */
    TRAIT_ENDING = 1 << 4,        /* It says how the run ends. */
    TRAIT_LET = 1 << 5,           /* It defines an alias. */
    TRAIT_REQUEST = 1 << 6,       /* A client sends it. */
    TRAIT_KV_REQUEST = 1 << 7,    /* Only a store takes it. */
    TRAIT_KEY = 1 << 8,           /* It is a request for one key. */
    TRAIT_KV_CONDITION = 1 << 9,  /* It is about the history of a store. */
    TRAIT_AS_KV = 1 << 10,    /* On a store, it stands for requests or results (kv_commands.h). */
    TRAIT_LIVENESS = 1 << 11, /* It describes the liveness phase. */
    TRAIT_STAGE = 1 << 12,    /* It adds a stage to that phase. */
    TRAIT_PENDING = 1 << 13,  /* It restores an event or a client for that phase. */
    TRAIT_SCHEDULE = 1 << 14, /* It orders or delays the tasks of a node. */
    TRAIT_PREPARATION = 1 << 15, /* It takes effect in a later event of its node. */
    TRAIT_CRASH = 1 << 16,       /* A node that rules out crashes cannot have it. */
    TRAIT_SYNCS = 1 << 17,       /* Nor can one that rules out power losses. */
    TRAIT_ALSO_DOWN = 1 << 18,   /* The condition can hold while its node is down. */
    TRAIT_EACH = 1 << 19,        /* The action also takes a set in the place of its NODE. */
    TRAIT_UNTIL = 1 << 20, /* Its TIME, if it has one, is the moment at which its fault ends. */
    TRAIT_EACH_COMMAND = 1 << 21 /* It applies to each of its COMMANDS. */
};

/* What an action of a recording leaves behind, which a shrinker must keep when it removes the span around it. */
enum form_effect {
    EFFECT_PASSING, /* Nothing, or only what `settle` or an election does too. */
    EFFECT_EVENT,   /* The same, and in mode timed it would also happen by itself, but later. */
    EFFECT_COMMAND,
    EFFECT_SNAPSHOT,
    EFFECT_MEMBERS,
    EFFECT_LINKS, /* It changes some links, until an EFFECT_HEAL. */
    EFFECT_HEAL,
    EFFECT_DOWN, /* It takes its node down, until an EFFECT_UP of that node. */
    EFFECT_DISK, /* It is part of a crash, or makes a difference only until the next start. */
    EFFECT_UP,
    EFFECT_LASTING
};

struct grammar_row {
    enum form_kind kind;
    enum action_type action; /* Of KIND_ACTION; ACTION_TYPE_COUNT: no single type. */
    const char *pattern, *example, *meaning;
    uint64_t capability; /* The flag of capability_set that the statement requires; 0: none. */
    uint32_t traits;     /* A set of enum form_trait. */
    enum form_effect effect;
    enum level level; /* What a node must reveal for it, whatever its operands are. */
};
extern const struct grammar_row grammar_table[FORM_COUNT];

#endif
