"""The values that a node and its host exchange. include/raftsim/host.h defines their meaning."""
from collections.abc import Collection, Mapping, Sequence
from typing import Literal, NamedTuple

type Role = Literal["follower", "pre_candidate", "candidate", "leader"]
type Verdict = Literal["executed", "duplicate", "expired"]
type Outcome = Literal["ok", "refused", "unknown", "by_lease", "no_session"]
type Capability = Literal["snapshots", "membership", "reads", "transfers", "sessions", "pre_vote", "check_quorum", "repeated_reads",
                          "prompt_replication", "strict_names", "garbage", "file_errors", "file_corruption", "next_indexes", "timer_resets",
                          "recovery", "hung_disks", "ends_commands", "ends_reads", "ends_transfers", "ends_changes", "wipes", "disconnects",
                          "shutdowns", "lasting_errors", "slow_reads", "read_indexes", "at_most_once"]
type Requirement = Literal["ordered_links", "fresh_ids", "two_voters", "equal_options", "no_power_loss", "no_crashes",
                           "equal_pre_vote", "always_pre_vote", "no_creation_crash", "setup_phase"]
type Variation = Literal["members_on_apply", "forwards", "relays", "tasks", "unknown_commit"]
type OpenFlag = Literal["create", "exclusive", "truncate", "append"]

_from_bytes = int.from_bytes  # Looking it up takes as long as calling it.


class Declaration(NamedTuple):
    """What an implementation reports, supports and needs."""

    level: int = 0  # 0: only calls of the host, 1: the role, 2: the log, 3: replication.
    capabilities: Collection[Capability] = ()
    requirements: Collection[Requirement] = ()
    variations: Collection[Variation] = ()
    command_max: int = 0
    # A node with fixed timeouts declares all three. 0: it uses those of Config.
    election_min_us: int = 0
    election_max_us: int = 0
    heartbeat_us: int = 0
    # Quorum sizes by the number of voters, where they are not a majority.
    election_quorum: Mapping[int, int] = {}
    commit_quorum: Mapping[int, int] = {}
    # Up to 32 options that each seed draws, for Host.option(). Each has 2 to 8 values below 2^32, of which the first is the default.
    options: Mapping[str, Sequence[int]] = {}
    # The index of the first entry of a new cluster, up to 2^52. An empty log has base = last = commit = first_index - 1, and base_term = 0.
    first_index: int = 1


class Stat(NamedTuple):
    id: int  # It is equal for all names of a file, also after restarts, and is reused once the file is gone.
    size: int
    links: int  # The number of its names.
    is_directory: bool


class Config(NamedTuple):
    id: int
    node_count: int  # Ids are 1..node_count.
    voters: frozenset[int]  # The first configuration. Other nodes wait until they are added.
    seed: int
    election_min_us: int
    election_max_us: int
    heartbeat_us: int
    lease_us: int  # 0: no lease.
    batch_max: int
    window: int
    chunk_max: int
    compact_after: int
    pre_vote: bool
    check_quorum: bool
    is_tracing: bool  # If false, labels and log lines are dropped.
    is_probe: bool  # A throw-away copy on the durable files, which only reports its state.
    file_corruption: bool = False  # Synced sectors may change in this run. Otherwise they never do.


class Schedule(NamedTuple):
    """With the variation "tasks": how to run the node's tasks during one event."""

    seed: int = 0  # Selects among runnable tasks. 0: first in, first out.
    stall_point: int = 0  # The nth preemption point of the event, from 1; 0: none.
    stall_us: int = 0  # The task that reaches that point first sleeps for this long.


class Members(NamedTuple):
    voters: Collection[int] = ()
    outgoing: Collection[int] = ()  # The old voters of a joint configuration.
    learners: Collection[int] = ()


class Status(NamedTuple):
    """A node's state in memory. Fill in the fields up to the declared level; 0 and None stand for no node."""

    role: Role = "follower"  # Level 1.
    term: int = 0
    vote: int | None = 0
    leader: int | None = 0
    commit: int = 0  # Level 2. With the variation "unknown_commit", 0 or any lower bound.
    base: int = 0  # The log holds the entries base + 1..last.
    base_term: int = 0
    last: int = 0
    members: Members | None = None  # Only with the capability "membership".
    transfer: int | None = 0  # Level 3.
    match: Mapping[int, int] | None = None  # A leader's match index of each peer.
    next: Mapping[int, int] | None = None  # With the capability "next_indexes": a leader's next index for each peer.
    is_recovering: bool = False  # With the capability "recovery": the node has yet to get lost entries back.


class Entry(NamedTuple):
    """An entry with neither a command nor members is a no-op, or anything else that is not applied."""

    term: int
    command: int | None = 0  # The id of the command.
    members: Members | None = None


class Promise(NamedTuple):
    """Level 3: what the receiver of a packet will rely on."""

    type: Literal["vote", "append", "pre_vote"]
    term: int
    candidate: int = 0
    last: int = 0  # An append acknowledges the entry at this index, which has the term `last_term`.
    last_term: int = 0


class Command(NamedTuple):
    """The header of a command. A node otherwise treats commands as opaque bytes."""

    id: int  # Also the id of the request.
    session: int
    serial: int

    @staticmethod
    def of(command: bytes) -> Command:
        return Command(*(int.from_bytes(command[at:at + 8], "little") for at in (0, 8, 16)))

    @staticmethod
    def id_of(command: bytes) -> int:
        """Returns the id alone, or 0 for empty bytes."""
        return _from_bytes(command[:8], "little")
