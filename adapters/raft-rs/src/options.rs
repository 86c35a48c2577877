//! The ways in which servers configure and drive the library.
use raft::{Config, NO_LIMIT, ReadOnlyOption};
use raftsim::{Host, NodeOption};
use std::time::Duration;

pub const TICK: Duration = Duration::from_millis(100);
pub const ELECTION_TICKS: u32 = 5;

pub const DECLARED: &[NodeOption] = &[
    NodeOption { name: "unlimited-appends", values: &[0, 1] },
    NodeOption { name: "max-uncommitted-size", values: &[0, 2048, 200] },
    NodeOption { name: "max-committed-size-per-ready", values: &[0, 200, 1] },
    NodeOption { name: "skip-bcast-commit", values: &[0, 1] },
    NodeOption { name: "batch-append", values: &[0, 1] },
    NodeOption { name: "lease-reads", values: &[0, 1] },
    // The priority of a node is its id modulo 3.
    NodeOption { name: "priorities", values: &[0, 1] },
    // At each tick, a leader turns group commit on or off. Odd and even ids form the groups.
    NodeOption { name: "group-commit", values: &[0, 1] },
    // At each tick, a leader changes the capacity of each window and frees unused buffers.
    NodeOption { name: "resize-inflights", values: &[0, 1] },
    // At a quarter of the ticks, a leader closes a peer's window until that peer's next packet.
    NodeOption { name: "close-inflights", values: &[0, 1] },
    // The server keeps running during a sync, and then calls `on_persist_ready`.
    NodeOption { name: "async-writes", values: &[0, 1] },
    // The server takes a `Ready` this late, so that one holds the results of several events.
    NodeOption { name: "ready-delay-ms", values: &[0, 1, 15] },
    // The server applies committed entries this late, in a batch.
    NodeOption { name: "apply-delay-ms", values: &[0, 5, 80] },
    // Older entries are temporarily unavailable, and `on_entries_fetched` comes this late.
    NodeOption { name: "fetch-delay-ms", values: &[0, 10] },
    NodeOption { name: "trailing-entries", values: &[0, 3, 64] },
    // A follower gets the stored snapshot instead of the present state.
    NodeOption { name: "stored-snapshots", values: &[0, 1] },
    // The values are those of `SnapshotReport`.
    NodeOption { name: "snapshot-report", values: &[0, 1, 2] },
    // A follower sometimes calls `request_snapshot` instead of compacting its log.
    NodeOption { name: "request-snapshots", values: &[0, 1] },
    // A leader reports each peer that was silent for a tick.
    NodeOption { name: "report-unreachable", values: &[0, 1] },
    NodeOption { name: "conf-change-v1", values: &[0, 1] },
    // The server leaves a joint configuration itself, at a tick.
    NodeOption { name: "explicit-joint", values: &[0, 1] },
    // A joint change repeats its parts, and has a cancelled one.
    NodeOption { name: "redundant-changes", values: &[0, 1] },
    // A follower passes a leadership transfer to its leader, instead of refusing it.
    NodeOption { name: "forward-transfers", values: &[0, 1] },
    // A reset connection causes `report_unreachable`, fails a snapshot in flight, and causes `ping`.
    NodeOption { name: "report-disconnects", values: &[0, 1] },
    // The storage reads entries from the disk, which can fail or take time, instead of from a cache.
    NodeOption { name: "uncached-entries", values: &[0, 1] },
    // A `Ready` is not atomic: its snapshot, each entry and its `HardState` are separate writes.
    NodeOption { name: "split-ready", values: &[0, 1] },
];

/// When and how the transport reports a snapshot that it has sent.
#[derive(Clone, Copy, PartialEq)]
pub enum SnapshotReport {
    FinishAtOnce,
    FinishAtTick,
    FailureAtTick,
}

/// The options that are no fields of the library's `Config`.
#[derive(Clone, Copy)]
pub struct Options {
    pub lease_reads: bool,
    pub priorities: bool,
    pub group_commit: bool,
    pub resize_inflights: bool,
    pub close_inflights: bool,
    pub async_writes: bool,
    pub ready_delay: Duration,
    pub apply_delay: Duration,
    pub fetch_delay: Duration,
    pub trailing_entries: u64,
    pub stored_snapshots: bool,
    pub snapshot_report: SnapshotReport,
    pub request_snapshots: bool,
    pub report_unreachable: bool,
    pub conf_change_v1: bool,
    pub explicit_joint: bool,
    pub redundant_changes: bool,
    pub forward_transfers: bool,
    pub report_disconnects: bool,
    pub uncached_entries: bool,
    pub split_ready: bool,
}

impl Options {
    pub fn read(host: &Host, config: &raftsim::Config) -> Self {
        let is_on = |name| host.option(name) != 0;
        let delay = |name| Duration::from_millis(host.option(name));
        Self {
            // A run with a lease has check-quorum at all nodes, which the library requires.
            lease_reads: is_on("lease-reads") && !config.lease.is_zero(),
            priorities: is_on("priorities"),
            group_commit: is_on("group-commit"),
            resize_inflights: is_on("resize-inflights"),
            close_inflights: is_on("close-inflights"),
            async_writes: is_on("async-writes"),
            ready_delay: delay("ready-delay-ms"),
            apply_delay: delay("apply-delay-ms"),
            fetch_delay: delay("fetch-delay-ms"),
            trailing_entries: host.option("trailing-entries"),
            stored_snapshots: is_on("stored-snapshots"),
            snapshot_report: match host.option("snapshot-report") {
                0 => SnapshotReport::FinishAtOnce,
                1 => SnapshotReport::FinishAtTick,
                _ => SnapshotReport::FailureAtTick,
            },
            request_snapshots: is_on("request-snapshots"),
            report_unreachable: is_on("report-unreachable"),
            conf_change_v1: is_on("conf-change-v1"),
            explicit_joint: is_on("explicit-joint"),
            redundant_changes: is_on("redundant-changes"),
            forward_transfers: is_on("forward-transfers"),
            report_disconnects: is_on("report-disconnects"),
            uncached_entries: is_on("uncached-entries"),
            split_ready: is_on("split-ready"),
        }
    }

    pub fn library_config(&self, host: &Host, config: &raftsim::Config, applied: u64) -> Config {
        const ENTRY_SIZE: u64 = 64; // That of a small command.
        let limit = |name| Some(host.option(name)).filter(|&size| size > 0).unwrap_or(NO_LIMIT);
        let max_uncommitted_size = limit("max-uncommitted-size");
        let max_size_per_msg = match config.batch_max {
            _ if host.option("unlimited-appends") != 0 => NO_LIMIT,
            1 => 0, // The library's default, which means one entry.
            count => u64::from(count) * ENTRY_SIZE,
        };
        Config {
            applied,
            election_tick: ELECTION_TICKS as usize,
            heartbeat_tick: 1,
            // The library refuses a message size above the limit of uncommitted entries.
            max_size_per_msg: max_size_per_msg.min(max_uncommitted_size),
            max_inflight_msgs: config.window as usize,
            check_quorum: config.check_quorum,
            pre_vote: config.pre_vote,
            read_only_option: match self.lease_reads {
                true => ReadOnlyOption::LeaseBased,
                false => ReadOnlyOption::Safe,
            },
            skip_bcast_commit: host.option("skip-bcast-commit") != 0,
            batch_append: host.option("batch-append") != 0,
            max_uncommitted_size,
            max_committed_size_per_ready: limit("max-committed-size-per-ready"),
            ..Config::new(config.id.into())
        }
    }
}
