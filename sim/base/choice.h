/* choice.h - the only way in which nondeterminism enters a run.
 *
 * The engine says what can happen; the source of choices says what does happen. A run is its list
 * of choices: the same answers lead to the same run. */
#ifndef CHOICE_H
#define CHOICE_H

#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The kinds of choices. In brackets, the meaning of 0, the default answer: always legal, and the
 * least eventful one. */
enum choice_label {
    CHOICE_EVENT,           /* The event within the slack that happens next (the first due). */
    CHOICE_LATENCY,         /* Microseconds above the shortest latency of a packet. */
    CHOICE_TIMEOUT,         /* The election timeout, anywhere in its range (an offset unique to
                             * the node). */
    CHOICE_LOSS,            /* 1: the packet is lost. */
    CHOICE_DUPLICATE,       /* 1: the packet travels twice. */
    CHOICE_DELAY,           /* Extra microseconds: the packet arrives long after later ones. */
    CHOICE_SYNC_TIME,       /* Microseconds above the shortest time of a sync. */
    CHOICE_SYNC_LEFT,       /* The number of pending writes that this sync leaves pending (none). */
    CHOICE_CRASH,           /* The node that crashes (none). */
    CHOICE_CRASH_POINT,     /* The effect of its next step before which it crashes (at once). */
    CHOICE_CRASH_KEEP,      /* The number of pending writes that survive the crash (none). */
    CHOICE_DOWN_TIME,       /* Microseconds until it restarts (the shortest). */
    CHOICE_PAUSE,           /* The node that pauses (none). */
    CHOICE_PAUSE_TIME,      /* Microseconds (1). */
    CHOICE_PARTITION,       /* The shape of the partition that begins (none). */
    CHOICE_PARTITION_NODE,  /* The node, or the order of nodes, that the partition is about. */
    CHOICE_HEAL,            /* 1: all links work again. */
    CHOICE_CLIENT_TIME,     /* Microseconds added to the time until the next command. */
    CHOICE_CLIENT_TARGET,   /* The node that gets it (the leader that the client knows). */
    CHOICE_CLIENT_READ,     /* 1: its next operation is a read. */
    CHOICE_CLIENT_FORGET,   /* 1: it forgets its session and its pending operation. */
    CHOICE_CHANGE,          /* The kind of configuration change that the operator asks for
                             * (none). */
    CHOICE_CHANGE_NODE,     /* The node that the change is about, or whether a node is in it. */
    CHOICE_OPERATOR_TARGET, /* The node that the operator asks (the newest leader). */
    CHOICE_TRANSFER,        /* The target of a leadership transfer that the operator asks for
                             * (none). */
    CHOICE_DRIFT,           /* Per mille that a node's clock is slow (0). */
    CHOICE_CORE,            /* 1: the node stays outside the core of the calm phase. */
    CHOICE_OUTSIDE,         /* The links of a node outside the core (cut off from all). */
    CHOICE_OUTSIDE_LINK,    /* The node of the core to which it keeps a link. */
    CHOICE_STAY,            /* 1: once the core has settled, the leader must stay. */
    CHOICE_HANDOVER,        /* The voter to which the leader must then hand over (none). */
    CHOICE_VICTIM,          /* 1: the fault hits the newest leader (the node that was chosen). */
    CHOICE_MOMENT,          /* The fault at a critical moment (none). */
    CHOICE_LATE,            /* 1: packets long in flight to a leader arrive now. */
    CHOICE_HANG,            /* The node whose disk hangs (none). */
    CHOICE_HANG_TIME,       /* Microseconds (1). */
    CHOICE_STOP,            /* The node that stops for good (none). */
    CHOICE_RENEW,           /* 1: a removed machine comes back, wiped, under a new id. */
    CHOICE_WIPE,            /* 1: the crash wipes the disk. */
    CHOICE_CLIENT_STAY,     /* 1: the client asks the same node again. */
    CHOICE_RETURN,          /* The node that had stopped for good and starts after all (none). */
    CHOICE_CLIENT_AHEAD,    /* 1: the client's next command comes before the one that it follows. */
    CHOICE_CLIENT_PAUSE,    /* 1: no client asks for anything for a while. */
    CHOICE_SUCCESSION,      /* 1: a leader is cut off as the successor that it has asked starts. */
    CHOICE_FAIL,            /* 1: the sync fails; 2: so do all while the disk is full (it works). */
    CHOICE_REPEAT,          /* The client that asks for its read again (none). */
    CHOICE_STORE,           /* 1: the state machine has stored all that it had applied (nothing). */
    CHOICE_TEAR,            /* The pending writes that the next crash tears, as bits (none). */
    CHOICE_SNAPSHOT_TIME,   /* Microseconds for which a snapshot is written (none). */
    CHOICE_DAMAGE,          /* The record on the disk that a crash damages (none). */
    CHOICE_UPGRADE,         /* The node that ends and starts as its other build (none). */
    CHOICE_OPTION,          /* The option that changes then (none). */
    CHOICE_INTERRUPT,       /* The write in which a start is killed or loses power (none). */
    CHOICE_SNAPSHOT_FAULT,  /* The fault that hits a node as it writes a snapshot (none). */
    CHOICE_LABEL_COUNT
};

const char *choice_label_name(enum choice_label label);

/* The subject is the node that the choice is about, or the link, as choice_link(). */
struct choice {
    uint16_t label, subject;
    uint32_t bound, value;
};
static inline uint16_t choice_link(uint8_t source, uint8_t target) {
    return (uint16_t)(source << 8 | target);
}

/* Choices in the order in which they were taken. The array belongs to the caller. Choices beyond
 * its capacity are counted but not recorded. */
struct choice_list {
    struct choice *items;
    size_t count, capacity;
};

/* The probability, as a fraction of 2^32 for each label, that a random source gives an answer
 * other than 0. */
enum { CHOICE_NEVER = 0 };
#define CHOICE_UNIFORM UINT32_MAX /* All answers, including 0, are equally likely. */
struct choice_odds {
    uint32_t odds[CHOICE_LABEL_COUNT];
};

enum { CHOICE_ALL_DEPTH_MAX = 64 };

static_assert((int)CHOICE_LABEL_COUNT <= 64, "a set of labels is one word");

/* A source of answers. It is a plain value; the arrays that it points to must outlive it. */
struct choices {
    uint32_t (*next)(struct choices *, enum choice_label, uint16_t subject, uint32_t bound);
    uint64_t defaults; /* Bit i: label i takes its default answer, and the source is not
                        * asked. */
    bool is_exhausted; /* Replay, bytes, all: the source has run out; its answers are 0. */
    bool has_diverged; /* Replay: the run asked for another choice than the recorded one. */
    struct choice_list *record; /* The list that records each choice; NULL: none. */
    union {
        struct {
            uint64_t state;
            struct choice_odds odds;
        } random;
        struct {
            const struct choice *items;
            size_t count, position;
        } replay;
        struct {
            const uint8_t *data;
            size_t size, position;
        } bytes;
        struct {
            uint32_t depth, used, depth_max;
            uint32_t bounds[CHOICE_ALL_DEPTH_MAX], values[CHOICE_ALL_DEPTH_MAX];
        } all;
    } u;
};

/* From here on every answer is 0. */
static inline void choice_calm(struct choices *c) { c->defaults = UINT64_MAX; }

/* Answers in [0, bound). If only one answer is possible, the source is not asked and nothing is
 * recorded. */
static inline uint32_t choice_take(struct choices *c, enum choice_label label, uint16_t subject,
                                   uint32_t bound) {
    if (bound <= 1 || (c->defaults >> label & 1)) return 0;
    uint32_t value = c->next(c, label, subject, bound);
    if (c->record != NULL) {
        if (c->record->count < c->record->capacity)
            c->record->items[c->record->count] =
                (struct choice){(uint16_t)label, subject, bound, value};
        c->record->count++;
    }
    return value;
}

/* A seeded source; the odds are copied. Labels without odds take their default answer without
 * asking the source, unless a record is kept: a replay must find every choice there is. */
void choices_random(struct choices *c, uint64_t seed, const struct choice_odds *odds,
                    struct choice_list *record);
/* A recorded list. The run must ask for the same labels, subjects and bounds; otherwise it has
 * diverged. */
void choices_replay(struct choices *c, const struct choice *items, size_t count);
/* Takes each answer from the next one or two bytes. For labels of faults most bytes mean 0. */
void choices_bytes(struct choices *c, const uint8_t *data, size_t size);
/* Every sequence of answers to the first `depth_max` choices, in order: the digits of an odometer.
 *     choices_all(&c, depth); do { run } while (choices_all_next(&c)); */
void choices_all(struct choices *c, uint32_t depth_max);
bool choices_all_next(struct choices *c);

/* A stream of random numbers, for values that are drawn before a run begins. Any state is a
 * valid start. */
uint64_t random_next(uint64_t *state);

#endif
