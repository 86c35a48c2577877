//! The trait of a node, and what a node declares and reports.
use crate::{Host, Members, NODE_MAX, NodeId, NodeSet};
use std::time::Duration;

/// A Raft node. A panic in any method is a finding.
///
/// A node may crash between any two calls to its host. It is then dropped, during which the host
/// ignores all calls, and a new one is started on the files that survived.
#[allow(unused_variables)]
pub trait Node: Sized + 'static {
    /// What the node reports, supports and requires.
    const DECLARATION: Declaration;
    /// Further capabilities and requirements of the node.
    const EXTENSIONS: &'static [Extension] = &[];
    /// The options that each seed draws, and that [`Host::option`] returns. There may be 32.
    const OPTIONS: &'static [NodeOption] = &[];
    /// The index of the first entry of a new cluster, up to 2^52. In the [`Status`] of an empty log,
    /// `base`, `last` and `commit` are the index before it, and `base_term` is 0.
    const FIRST_INDEX: u64 = 1;

    /// Recovers from the node's files. The state machine is empty.
    fn start(host: Host, config: &Config) -> Self;
    /// Handles a packet.
    fn receive(&mut self, from: NodeId, packet: &[u8]);
    /// Handles a timer of [`Host::set_timer`].
    fn timer(&mut self, timer: u64);
    /// Replicates a command, which starts with a [`CommandHeader`] whose id is `request`.
    fn propose(&mut self, request: u64, command: &[u8]);

    /// From level 1: returns the state in memory. It is called after every event.
    fn status(&self) -> Status {
        unimplemented!("the declared level needs Node::status")
    }
    /// From level 2: returns an entry between `base + 1` and `last` of the status.
    fn entry(&self, index: u64) -> Entry {
        unimplemented!("the declared level needs Node::entry")
    }
    /// [`Extension::NextIndexes`]: returns a leader's next index for each peer, by id. It is called
    /// after `status`.
    fn next_indexes(&self) -> [u64; NODE_MAX + 1] {
        unimplemented!("Extension::NextIndexes needs Node::next_indexes")
    }
    /// [`Extension::Recovery`]: returns whether the node has yet to get lost entries back. It is
    /// called after `status`.
    fn is_recovering(&self) -> bool {
        unimplemented!("Extension::Recovery needs Node::is_recovering")
    }
    /// This [`File::sync_async`](crate::File::sync_async) and all earlier ones are complete.
    fn synced(&mut self, token: u64) {
        unimplemented!("sync_async needs Node::synced")
    }
    /// [`Capability::Snapshots`]: takes a snapshot now, if that is possible.
    fn compact(&mut self) {}
    /// [`Capability::Reads`]: starts a linearizable read.
    fn read(&mut self, request: u64) {
        unimplemented!("Capability::Reads needs Node::read")
    }
    /// [`Capability::Sessions`]: opens a client session.
    fn open_session(&mut self, request: u64) {
        unimplemented!("Capability::Sessions needs Node::open_session")
    }
    /// [`Capability::Membership`]: starts a membership change. Only a refusal needs a reply,
    /// unless the node declares [`Extension::EndsChanges`].
    fn change(&mut self, request: u64, wanted: Members, is_joint: bool) {
        unimplemented!("Capability::Membership needs Node::change")
    }
    /// [`Capability::Transfers`]: starts a leadership transfer. Only a refusal needs a reply,
    /// unless the node declares [`Extension::EndsTransfers`].
    fn transfer(&mut self, request: u64, target: NodeId) {
        unimplemented!("Capability::Transfers needs Node::transfer")
    }
    /// [`Extension::Disconnects`]: the connection to the peer was reset, or a send to it has failed.
    /// Packets that the two have sent each other so far may be lost. The next send connects again.
    fn disconnected_from(&mut self, peer: NodeId) {
        unimplemented!("Extension::Disconnects needs Node::disconnected_from")
    }
    /// [`Extension::Shutdowns`]: the operator stops the node cleanly. It calls [`Host::exit`] in
    /// this or a later event, and gets events as usual until then.
    fn begin_shutdown(&mut self) {
        unimplemented!("Extension::Shutdowns needs Node::begin_shutdown")
    }
    /// Returns lines that say where the node waits, for the report of a liveness failure. It must
    /// not call the host.
    fn stacks(&self) -> String {
        String::new()
    }
}

/// What a node declares. Start from [`Declaration::level`].
#[derive(Clone, Copy, Debug)]
pub struct Declaration {
    /// What it reports: 0 only its calls, 1 its role, 2 its log, 3 replication and promises.
    pub level: u32,
    /// What it supports.
    pub capabilities: &'static [Capability],
    /// What it assumes of its environment.
    pub requirements: &'static [Requirement],
    /// Where it differs from the paper.
    pub variations: &'static [Variation],
    /// The size of the largest command to propose; 0: 64 bytes.
    pub command_max: u32,
    /// A node with fixed timeouts declares them, and faults are scaled to fit. Zero: it uses those
    /// of its [`Config`].
    pub election_min: Duration,
    /// See `election_min`.
    pub election_max: Duration,
    /// See `election_min`.
    pub heartbeat: Duration,
    /// Element `n` is the quorum of an election among `n` voters; 0 or missing: a majority.
    pub election_quorum: &'static [u8],
    /// The same for committing an entry.
    pub commit_quorum: &'static [u8],
}

impl Declaration {
    /// Declares a level, and nothing else.
    pub const fn level(level: u32) -> Self {
        Self {
            level,
            capabilities: &[],
            requirements: &[],
            variations: &[],
            command_max: 0,
            election_min: Duration::ZERO,
            election_max: Duration::ZERO,
            heartbeat: Duration::ZERO,
            election_quorum: &[],
            commit_quorum: &[],
        }
    }
}

/// A part of the node's own configuration, such as a limit or a mode. All nodes of a run get the
/// same value, also after restarts. Every combination of values must be valid.
#[derive(Clone, Copy, Debug)]
pub struct NodeOption {
    /// Up to 39 of a-z, 0-9 and '-', and not the name of a setting.
    pub name: &'static str,
    /// 2 to 8 numbers below 2^32. The first is the default, and shrinking prefers earlier ones.
    pub values: &'static [u64],
}

/// An optional feature of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capability {
    /// Log compaction.
    Snapshots = 1,
    /// Membership changes. They need level 2.
    Membership = 2,
    /// Linearizable reads.
    Reads = 4,
    /// Leadership transfers.
    Transfers = 8,
    /// Client sessions (D 6.3).
    Sessions = 16,
    /// The node obeys [`Config::pre_vote`].
    PreVote = 32,
    /// The node obeys [`Config::check_quorum`].
    CheckQuorum = 64,
    /// A pending read may be requested again, also at another node.
    RepeatedReads = 128,
}

/// In an [`Extension`], the flag of a requirement is rotated to a bit that no capability there has.
pub(crate) const REQUIREMENT_SHIFT: u32 = 24;
/// The bits that those requirements take. All others are capabilities.
pub(crate) const REQUIREMENT_BITS: u32 = Extension::EqualPreVote as u32
    | Extension::AlwaysPreVote as u32
    | Extension::NoCreationCrash as u32
    | Extension::SetupPhase as u32;

/// A capability or a requirement that a node declares in [`Node::EXTENSIONS`]. [`Capability`] and
/// [`Requirement`] cannot grow, because their users may match them exhaustively.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[repr(u32)]
pub enum Extension {
    /// A leader sends the entries that a follower lacks at once, not at its next heartbeat.
    PromptReplication = 256,
    /// The node syncs a directory to make a name in it durable.
    StrictNames = 512,
    /// The node survives arbitrary bytes in writes that a power loss has torn.
    Garbage = 1024,
    /// The node handles failed file calls, if only by a panic that names the error.
    FileErrors = 2048,
    /// The node repairs corrupt sectors, or refuses to start.
    FileCorruption = 4096,
    /// A leader's next index for a peer is always above its match index, and the node reports it.
    /// It needs level 3.
    NextIndexes = 8192,
    /// The node handles each packet in the event that delivers it, and a follower that answers its
    /// leader has reset its election timer. It needs level 2.
    TimerResets = 16384,
    /// After file corruption, the node may start without some entries. It takes no part in
    /// elections until it has fetched them again. It needs level 2.
    Recovery = 32768,
    /// With [`Config::check_quorum`], a leader whose syncs do not complete steps down or blocks.
    HungDisks = 65536,
    /// The node calls [`Host::stat`], [`File::stat`](crate::File::stat), [`Host::link`] or
    /// [`Host::sync_directory_async`], which also work without this.
    ExtendedFiles = 262144,
    /// A node that stays up replies to every command in bounded time, in any role and also if the
    /// leader changes. The reply may be a refusal or an unknown outcome.
    EndsCommands = 1 << 19,
    /// The same holds for every read.
    EndsReads = 1 << 20,
    /// The same holds for every leadership transfer.
    EndsTransfers = 1 << 21,
    /// The same holds for every membership change.
    EndsChanges = 1 << 22,
    /// A leader repairs a follower that returns with an empty disk. It needs level 2.
    Wipes = 1 << 23,
    /// The node implements [`Node::disconnected_from`].
    Disconnects = 1 << 24,
    /// The node implements [`Node::begin_shutdown`].
    Shutdowns = 1 << 25,
    /// Reads of a file may fail until the node restarts. It needs `FileErrors`.
    LastingErrors = 1 << 26,
    /// Reads of files and [`Host::snapshot`] may block the node for a time that grows with their
    /// size.
    SlowReads = 1 << 27,
    /// The node serves reads with [`Host::reply_read`].
    ReadIndexes = 1 << 28,
    /// A node with [`Variation::Forwards`] executes each command at most once, even without a
    /// session.
    AtMostOnce = 1 << 29,
    /// [`Config::pre_vote`] is the same at all nodes. It implies that the node has pre-vote.
    EqualPreVote = 64 << REQUIREMENT_SHIFT,
    /// [`Config::pre_vote`] is always true, because the node cannot disable it.
    AlwaysPreVote = 128 << REQUIREMENT_SHIFT,
    /// No crash interrupts the file calls of a start on an empty disk.
    NoCreationCrash = 256u32.rotate_left(REQUIREMENT_SHIFT),
    /// Faults wait until a command is acknowledged, and every voter has applied one.
    SetupPhase = 512u32.rotate_left(REQUIREMENT_SHIFT),
}

/// A limit on the faults and requests that a node gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// Packets are neither reordered nor duplicated, as with TCP.
    OrderedLinks = 1,
    /// A removed node never rejoins under its id.
    FreshIds = 2,
    /// The cluster never has a single voter.
    TwoVoters = 4,
    /// [`Config::check_quorum`] is on everywhere.
    EqualOptions = 8,
    /// Only processes crash, so unsynced writes survive.
    NoPowerLoss = 16,
    /// Nodes never crash or restart, so they need not store anything.
    NoCrashes = 32,
}

/// A design that the checks must allow for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variation {
    /// A configuration takes effect when it is applied, not when it is appended.
    MembersOnApply = 1,
    /// Proposals travel between nodes, and may be reordered or duplicated.
    Forwards = 2,
    /// Heartbeats travel through followers.
    Relays = 4,
    /// The node runs its tasks on an [`Executor`](crate::task::Executor), and raftsim varies their
    /// order.
    Tasks = 8,
    /// [`Status::commit`] is 0 or any lower bound, and raftsim infers the commit index from what the
    /// node applies. It needs level 2.
    UnknownCommit = 128,
}

/// The settings of one start of a node.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Config {
    /// The node's own id.
    pub id: NodeId,
    /// Ids are `1..=node_count`.
    pub node_count: u32,
    /// The first configuration. Other nodes wait until they are added.
    pub voters: NodeSet,
    /// It differs for each run, node and restart, and seeds [`Host::random`].
    pub seed: u64,
    /// The shortest election timeout.
    pub election_min: Duration,
    /// The longest election timeout.
    pub election_max: Duration,
    /// The interval of heartbeats.
    pub heartbeat: Duration,
    /// The leader's lease; zero: no lease.
    pub lease: Duration,
    /// A hint: the most entries in a packet.
    pub batch_max: u32,
    /// A hint: the most entries in flight.
    pub window: u32,
    /// A hint: the most bytes in a chunk of a snapshot.
    pub chunk_max: u32,
    /// A hint for a node that compacts by itself.
    pub compact_after: u32,
    /// See [`Capability::PreVote`].
    pub pre_vote: bool,
    /// See [`Capability::CheckQuorum`].
    pub check_quorum: bool,
    /// If false, labels and log lines are dropped without being formatted.
    pub is_tracing: bool,
    /// The node is a throw-away copy on the durable files, and only reports its status and entries.
    pub is_probe: bool,
    /// Synced sectors may change in this run. Otherwise they never do.
    pub file_corruption: bool,
}

/// The role of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
#[allow(missing_docs)]
pub enum Role {
    #[default]
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// The state of a node in memory. Fields above the declared level keep their defaults.
#[derive(Clone, Debug, PartialEq, Eq)]
#[repr(C)]
pub struct Status {
    /// Level 1.
    pub role: Role,
    /// Level 1: the vote in this term, or 0.
    pub vote: NodeId,
    /// Level 1: the leader of this term, or 0.
    pub leader: NodeId,
    /// Level 1.
    pub term: u64,
    /// Level 2: the commit index.
    pub commit: u64,
    /// Level 2: the index before the first entry of the log.
    pub base: u64,
    /// Level 2: the term of the entry `base`.
    pub base_term: u64,
    /// Level 2: the index of the last entry.
    pub last: u64,
    /// The configuration in force; needed only with [`Capability::Membership`].
    pub members: Members,
    /// Level 3: the target of a leadership transfer, or 0.
    pub transfer: NodeId,
    /// Level 3: a leader's match index of each peer, by id.
    pub match_index: [u64; NODE_MAX + 1],
}

impl Default for Status {
    fn default() -> Self {
        Self {
            role: Role::Follower,
            vote: 0,
            leader: 0,
            term: 0,
            commit: 0,
            base: 0,
            base_term: 0,
            last: 0,
            members: Members::default(),
            transfer: 0,
            match_index: [0; NODE_MAX + 1],
        }
    }
}

/// An entry of the log. One with neither a command nor voters is a no-op, or anything else that is
/// not applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
pub struct Entry {
    /// The term in which it was created.
    pub term: u64,
    /// The [id](CommandHeader::id) of its command, or 0.
    pub command: u64,
    /// The configuration that results from a membership change.
    pub members: Members,
}

impl Entry {
    /// Describes an entry that holds this command, or a no-op if `command` is empty.
    pub fn new(term: u64, command: &[u8]) -> Self {
        let command = CommandHeader::parse(command).map_or(0, |header| header.id);
        Self { term, command, members: Members::default() }
    }
}

/// The first 24 bytes of every command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandHeader {
    /// The id of the command, and of the request that proposed it.
    pub id: u64,
    /// Its session, or 0.
    pub session: u64,
    /// Its serial number in that session.
    pub serial: u64,
}

impl CommandHeader {
    /// Returns `None` if the bytes are too short to be a command.
    pub fn parse(command: &[u8]) -> Option<Self> {
        let word = |at: usize| Some(u64::from_le_bytes(command.get(at..at + 8)?.try_into().ok()?));
        Some(Self { id: word(0)?, session: word(8)?, serial: word(16)? })
    }
}
