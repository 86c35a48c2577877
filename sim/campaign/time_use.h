/* time_use.h - what a campaign has spent its time on, for `run -v`. */
#ifndef TIME_USE_H
#define TIME_USE_H

/* No moment counts twice, so the probes of a stall belong to that stall. */
enum time_purpose {
    TIME_RUNS,        /* Everything else in the workers. */
    TIME_PROBES,      /* See probe.h. */
    TIME_STALLS,      /* Runs that have ended as stalls. */
    TIME_REPETITIONS, /* Other runs of a seed than that which has decided it, and saving. */
    TIME_SHRINKING,   /* With the HTML reports. */
    TIME_PURPOSE_COUNT
};

/* Wall-clock time, summed over all processes. CPU time would miss a node that is a program. */
struct time_use {
    double seconds[TIME_PURPOSE_COUNT];
};

#endif
