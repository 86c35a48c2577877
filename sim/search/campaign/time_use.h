/* time_use.h - what a campaign has spent its time on, for `run -v`. */
#ifndef TIME_USE_H
#define TIME_USE_H

/* The purposes do not overlap. For example, the probes of a run that stalls count as
 * TIME_STALLS. */
enum time_purpose {
    TIME_RUNS,        /* Everything else in the workers. */
    TIME_PROBES,      /* See probe.h. */
    TIME_STALLS,      /* Runs that have ended as stalls. */
    TIME_REPETITIONS, /* The additional runs of a seed, and saving its finding. */
    TIME_SHRINKING,   /* Includes the HTML reports. */
    TIME_PURPOSE_COUNT
};

/* Wall-clock time, summed over all processes. CPU time would miss a node that is a program. */
struct time_use {
    double seconds[TIME_PURPOSE_COUNT];
};

#endif
