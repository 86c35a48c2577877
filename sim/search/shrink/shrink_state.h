/* shrink_state.h - what the process that shrinks gets from its parent, and what it publishes. */
#ifndef SHRINK_STATE_H
#define SHRINK_STATE_H

#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"
#include "search/campaign/supervisor.h"
#include "search/shrink/engine/signature.h"

/* The failing run, or the failing scenario if that is not nullptr. */
struct shrink_input {
    const struct node_impl *impl;
    const struct node_impl *reference; /* A correct implementation, or nullptr (pass_order.h). */
    check_set enabled;                 /* As in struct campaign. */
    bool passes_warnings;              /* Its runs continue past early warnings. */
    /* A failure that these entries do not accept never shrinks into one that they do; may be nullptr. */
    const struct known_list *known;
    struct cluster_config config;
    struct choices choices;
    const struct scenario *scenario;
    uint64_t seed;       /* The seed of the scenario, or that of a campaign's run. */
    char title[96];      /* The title for a recorded run. */
    char signature[160]; /* That of the violation, if it is known. It saves time for a stall. */
    /* Unless this is nullptr, the run is that of its `seed`, and the scenario may come from another run with
     * the same signature but perhaps another cause: one that shrinks better (short_runs.h). */
    const struct campaign *campaign;
    struct kept_origin origin; /* For the line of the result. A scenario passes its own on. */
    /* Unless this is nullptr, the input ends at an early warning, and is not shrunk. The only result is the recording
     * of a graver failure, from a search that draws its seeds from this campaign (harm_search.h). */
    const struct campaign *further;
    uint32_t seconds;      /* The time limit; 0: none. */
    uint64_t budget;       /* The limit of work (trial.h); 0: none. */
    uint32_t workers;      /* 0: cpu_count(). */
    uint32_t hang_seconds; /* The limit of one step; 0: the default. */
    bool keeps_options;    /* The scenario has the same options of the node as the input. */
    bool is_recorded_only; /* The run is recorded, and not shrunk; it need not fail. */
    bool is_verified;      /* That recording is replayed, to set `export_fault`. */
    bool is_explained;     /* The recording gets comments at its key events. */
    bool is_for_saved_run; /* The recording becomes part of a saved run. */
};

enum {
    SHRINK_TEXT_MAX = 16 * 1024 * 1024,
    /* The work (trial.h) that every command except `raftsim shrink` spends on one failure. */
    SHRINK_BUDGET = 30 * 1000 * 1000
};

/* The work of a search for a harm, and the run of its result. */
struct harm_run {
    uint64_t runs, steps;
    uint64_t number; /* Its place among the further seeds; 0: it continues the input. */
                     /* Those of such a seed, and otherwise those of the input. */
    struct cluster_config config;
    struct choices choices;
};

/* In memory that is shared with the child. */
struct shrink_state {
    struct subprocess_progress progress;
    _Atomic bool stops;       /* Set by the parent. */
    _Atomic uint32_t version; /* The version of the text: texts[version % 2] is complete; 0: there
                                 is none yet. */
    _Atomic uint64_t replays, work;
    _Atomic bool has_stall;     /* The best scenario is published only once that is confirmed. */
    _Atomic bool is_confirming; /* The best scenario is being replayed to confirm its stall. */
    bool is_stall;             /* The failure is a stall, and not only shown by a liveness phase. */
    _Atomic bool is_searching; /* The replays are those of short_runs.h. */
    _Atomic bool is_continuing; /* They are those of harm_search.h. */
    struct harm_run harm;
    size_t length_first, length; /* Statements of the input or its recording, and now. */
    size_t cost;                 /* The rank of the text; see session_cost(). */
    bool has_failure;
    /* Who is at fault if the recording does not repeat its run. */
    enum { EXPORT_REPEATS, EXPORT_FAULT_OF_NODE, EXPORT_FAULT_OF_SIMULATOR } export_fault;
    bool is_too_long; /* A text did not fit into SHRINK_TEXT_MAX bytes. */
    bool
        is_complete; /* The best scenario is a local minimum, and only the budget may have ended later strategies. */
    size_t sizes[2];
    struct signature failures[2];
    struct description descriptions[2]; /* Valid if that failure is found. */
    struct cited_warnings warnings[2];  /* Likewise. */
    bool is_of_other_run[2];
    char texts[2][SHRINK_TEXT_MAX];
    /* A better scenario that awaits its confirmation is drafts[draft_version % 2]; 0: there is none. */
    _Atomic uint32_t draft_version;
    struct shrink_draft {
        size_t length, cost;
        char text[SHRINK_TEXT_MAX / 16];
    } drafts[2];
};

#endif
