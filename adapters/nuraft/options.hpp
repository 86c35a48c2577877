// options.hpp - the parts of NuRaft's configuration that a seed draws. The first value is NuRaft's
// default, so a scenario without `set option` runs the library as it comes.
#pragma once

#include "codec.hpp"

namespace adapter {

// By default NuRaft takes no snapshots and keeps 100,000 entries, but raftsim follows only 1,024.
// With this number for both, a node behaves as with the defaults until it has applied as many.
constexpr int long_log = 300;

inline void declare_options(raftsim::Declaration &d) {
    raftsim::add_option(d, "reserved-log-items", {long_log, 16, 2, 0});
    // From 1, the snapshot distance is the setting compact-after; 2 also randomizes it.
    raftsim::add_option(d, "automatic-snapshots", {0, 1, 2});
    raftsim::add_option(d, "max-append-size", {100, 0});
    raftsim::add_option(d, "log-sync-stop-gap", {99999, 4, 1});
    raftsim::add_option(d, "log-sync-batch-size", {1000, 2});
    // A leadership expires after 20 heartbeats, never, or after one second.
    raftsim::add_option(d, "leadership-expiry", {0, 1, 2});
    raftsim::add_option(d, "max-log-gap-in-stream", {0, 64, 4});
    raftsim::add_option(d, "max-bytes-in-stream", {0, 256});
    raftsim::add_option(d, "bg-urgent-commit", {1, 0});
    raftsim::add_option(d, "bg-snapshot-io", {0, 1});
    raftsim::add_option(d, "single-mutex", {0, 1});
    raftsim::add_option(d, "async-handler", {0, 1});
    raftsim::add_option(d, "new-joiner", {0, 1});
    raftsim::add_option(d, "parallel-log-appending", {0, 1});
    // 1 is a grace period of 500 ms. With 2, a new leader waits for its state machine, and with 3
    // the application also refuses commands meanwhile.
    raftsim::add_option(d, "lagging-state-machine", {0, 1, 2, 3});
    raftsim::add_option(d, "full-consensus", {0, 1});
    raftsim::add_option(d, "track-peers-sm-commit", {0, 1});
    // These belong to the application.
    raftsim::add_option(d, "snapshot-objects", {2, 1, 4});
    // The state machine asks for this many bytes in one request.
    raftsim::add_option(d, "batch-size-hint", {0, 100});
    raftsim::add_option(d, "apply-delay-ms", {0, 1, 5});
    // For this time after an election, the winner respects its predecessor's lease.
    raftsim::add_option(d, "leader-lease-ms", {0, 1500, 4000});
    // A request with entries waits up to this long for a worker thread.
    raftsim::add_option(d, "worker-wait-ms", {0, 15, 30});
    // With 1, a former leader may commit on a late reply, as in NuRaft's examples.
    raftsim::add_option(d, "late-commits", {0, 1});
}

inline int option(const char *name) { return static_cast<int>(host().option(name)); }

inline nuraft::raft_params draw_params() {
    const raftsim::Config &config = host().config();
    nuraft::raft_params p;
    p.reserved_log_items_ = option("reserved-log-items");
    const bool obeys_hint = option("automatic-snapshots") != 0 && config.compact_after != 0;
    p.snapshot_distance_ =
        obeys_hint ? std::min(static_cast<int>(config.compact_after), long_log) : long_log;
    p.enable_randomized_snapshot_creation_ = option("automatic-snapshots") == 2;
    if (option("max-append-size") == 0 && config.batch_max != 0)
        p.max_append_size_ = static_cast<int>(config.batch_max);
    p.log_sync_stop_gap_ = option("log-sync-stop-gap");
    p.log_sync_batch_size_ = option("log-sync-batch-size");
    const int expiries[] = {p.leadership_expiry_, -1, 2 * p.election_timeout_upper_bound_};
    p.leadership_expiry_ = expiries[option("leadership-expiry")];
    p.max_log_gap_in_stream_ = option("max-log-gap-in-stream");
    p.max_bytes_in_flight_in_stream_ = option("max-bytes-in-stream");
    p.use_bg_thread_for_urgent_commit_ = option("bg-urgent-commit") != 0;
    p.use_bg_thread_for_snapshot_io_ = option("bg-snapshot-io") != 0;
    if (option("single-mutex") != 0) p.locking_method_type_ = nuraft::raft_params::single_mutex;
    if (option("async-handler") != 0) p.return_method_ = nuraft::raft_params::async_handler;
    p.use_new_joiner_type_ = option("new-joiner") != 0;
    p.parallel_log_appending_ = option("parallel-log-appending") != 0;
    p.wait_for_sm_catchup_on_becoming_leader_ = option("lagging-state-machine") >= 2;
    if (option("lagging-state-machine") == 1)
        p.grace_period_of_lagging_state_machine_ = p.election_timeout_upper_bound_;
    p.use_full_consensus_among_healthy_members_ = option("full-consensus") != 0;
    p.track_peers_sm_commit_idx_ = option("track-peers-sm-commit") != 0;
    return p;
}

} // namespace adapter
