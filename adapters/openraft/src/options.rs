//! The ways in which servers configure and drive the library.
use raftsim::{Host, NodeOption};
use std::{sync::LazyLock, time::Duration};

pub const DECLARED: &[NodeOption] = &[
    NodeOption { name: "large-batches", values: &[0, 1] },
    // The default of 5,000 entries is more than the checks can follow.
    NodeOption { name: "logs-since-last", values: &[256, 16, 2] },
    NodeOption { name: "trailing-entries", values: &[1000, 0, 3] },
    NodeOption { name: "purge-batch-size", values: &[1, 4] },
    // In 0.10, heartbeats continue during this timeout, so a long one would look like a wait for them.
    #[cfg(feature = "v0-9")]
    NodeOption { name: "install-snapshot-timeout-ms", values: &[200, 2000] },
    // The server calls `purge_log` with each request for a snapshot.
    NodeOption { name: "purge-on-request", values: &[0, 1] },
    // The first voters call `Raft::initialize`, instead of starting with its entry.
    NodeOption { name: "initialize", values: &[0, 1] },
    // Changes use `AddVoters` and `RemoveVoters` where they suffice, not `ReplaceAllVoters`.
    NodeOption { name: "add-voters", values: &[0, 1] },
    // One of 16 nodes gets a membership change before it is initialized.
    NodeOption { name: "early-change", values: &[0, 1] },
    // One of 8 nodes triggers an election once a second while it is a leader or a candidate.
    NodeOption { name: "trigger-elections", values: &[0, 1] },
    // The state machine stores what it applies, instead of only snapshots.
    NodeOption { name: "durable-machine", values: &[0, 1] },
    // The commit index is not stored.
    NodeOption { name: "unsaved-commit", values: &[0, 1] },
    // `append` returns at once, and a task calls back after the sync.
    NodeOption { name: "async-append", values: &[0, 1] },
    // A purge is written only after the snapshot that covers it, which avoids a known bug.
    #[cfg(feature = "v0-9")]
    NodeOption { name: "late-purge", values: &[0, 1] },
    // The state machine waits this long, and then handles all calls that have queued up.
    NodeOption { name: "apply-delay-ms", values: &[0, 5, 60] },
    // A task of the library waits this long for entries, while the log may change.
    NodeOption { name: "read-delay-ms", values: &[0, 5] },
    // Building a snapshot takes this long, while the state machine continues.
    NodeOption { name: "build-delay-ms", values: &[0, 60] },
    // A larger request with several entries is cut, or in 0.9 fails with `PayloadTooLarge`; 0 is no limit.
    NodeOption { name: "append-bytes-max", values: &[0, 300] },
    // The network sends only half of the entries.
    NodeOption { name: "partial-appends", values: &[0, 1] },
    // The values are those of `RpcError`.
    NodeOption { name: "rpc-error", values: &[0, 1, 2] },
    // A former leader starts an election as soon as it has restarted.
    #[cfg(feature = "v0-10")]
    NodeOption { name: "leader-restore", values: &[1, 0] },
];

/// How an RPC without a reply ends.
#[derive(Clone, Copy, PartialEq)]
pub enum RpcError {
    LibraryTimeout,
    Network,
    Unreachable,
}

/// The options that are no fields of the library's `Config`.
#[derive(Clone, Copy)]
pub struct Options {
    pub purge_on_request: bool,
    pub initialize: bool,
    pub add_voters: bool,
    pub early_change: bool,
    pub trigger_elections: bool,
    pub durable_machine: bool,
    pub unsaved_commit: bool,
    pub async_append: bool,
    pub late_purge: bool,
    pub apply_delay: Duration,
    pub read_delay: Duration,
    pub build_delay: Duration,
    pub append_bytes_max: Option<usize>,
    pub partial_appends: bool,
    pub rpc_error: RpcError,
}

impl Options {
    pub fn read(host: &Host) -> Self {
        let is_on = |name| host.option(name) != 0;
        let delay = |name| Duration::from_millis(host.option(name));
        Self {
            purge_on_request: is_on("purge-on-request"),
            initialize: is_on("initialize"),
            add_voters: is_on("add-voters"),
            early_change: is_on("early-change"),
            trigger_elections: is_on("trigger-elections"),
            durable_machine: is_on("durable-machine"),
            unsaved_commit: is_on("unsaved-commit"),
            async_append: is_on("async-append"),
            late_purge: cfg!(feature = "v0-9") && is_on("late-purge"),
            apply_delay: delay("apply-delay-ms"),
            read_delay: delay("read-delay-ms"),
            build_delay: delay("build-delay-ms"),
            append_bytes_max: Some(host.option("append-bytes-max") as usize).filter(|&size| size > 0),
            partial_appends: is_on("partial-appends"),
            rpc_error: match host.option("rpc-error") {
                0 => RpcError::LibraryTimeout,
                1 => RpcError::Network,
                _ => RpcError::Unreachable,
            },
        }
    }
}

pub fn library_config(host: &Host, config: &raftsim::Config) -> openraft::Config {
    static DEFAULTS: LazyLock<openraft::Config> = LazyLock::new(Default::default); // It is slow.
    openraft::Config {
        max_payload_entries: match host.option("large-batches") {
            0 => config.batch_max.into(),
            _ => DEFAULTS.max_payload_entries,
        },
        snapshot_policy: openraft::SnapshotPolicy::LogsSinceLast(host.option("logs-since-last")),
        #[cfg(feature = "v0-9")]
        snapshot_max_chunk_size: config.chunk_max.into(),
        max_in_snapshot_log_to_keep: host.option("trailing-entries"),
        purge_batch_size: host.option("purge-batch-size"),
        #[cfg(feature = "v0-9")]
        install_snapshot_timeout: host.option("install-snapshot-timeout-ms"),
        #[cfg(feature = "v0-10")]
        enable_leader_restore: Some(host.option("leader-restore") != 0),
        ..DEFAULTS.clone()
    }
}
