package adapter;

import io.microraft.MembershipChangeMode;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import raftsim.Codec;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Declaration.Capability;
import raftsim.DisconnectHandler;
import raftsim.Entry;
import raftsim.Host;
import raftsim.HostLogging;
import raftsim.Members;
import raftsim.Node;
import raftsim.Outcome;
import raftsim.Raftsim;
import raftsim.Role;
import raftsim.ShutdownHandler;
import raftsim.Status;

/** Runs the unmodified MicroRaft on raftsim's network, disk and clock. */
final class Server implements Node, DisconnectHandler, ShutdownHandler, RaftNodeExecutor {
    // The library counts heartbeats in seconds, and looks for their timeout once per period.
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration ELECTION = Duration.ofSeconds(2);
    private static final Duration SILENCE = Duration.ofSeconds(3);

    // The largest value of the setting batch-max stands for the library's default.
    private static final int BATCH_MAX = 8;

    private final Host host;
    private final RaftNodeImpl raft;
    private final RaftState state;
    private final Set<Integer> unreachable = new HashSet<>(); // Until their next packet.
    private boolean isConnected;
    private Members members;
    private Object membersSource; // The library makes a new set for each configuration.
    private Duration nextSnapshot = Duration.ZERO;

    public static void main(String[] arguments) throws IOException {
        HostLogging.install(); // The library catches exceptions, and only logs them.
        // An even number of voters above 2 commits with half of them, as in Flexible Paxos.
        Integer[] quorums = IntStream.range(0, 64).mapToObj(n -> n > 2 ? (n + 1) / 2 : n)
                .toArray(Integer[]::new);
        Raftsim.serve(Declaration.level(3).commitQuorum(quorums)
                .capabilities(Capability.SNAPSHOTS, Capability.MEMBERSHIP, Capability.READS,
                        Capability.TRANSFERS, Capability.PROMPT_REPLICATION,
                        Capability.NEXT_INDEXES, Capability.TIMER_RESETS, Capability.ENDS_COMMANDS,
                        Capability.ENDS_READS, Capability.ENDS_TRANSFERS, Capability.ENDS_CHANGES,
                        Capability.DISCONNECTS, Capability.SHUTDOWNS)
                .requirements(Declaration.Requirement.FRESH_IDS)
                .option("commits-per-snapshot", 50000, 256, 32)
                .option("max-pending-entries", 5000, 256, 8)
                .option("snapshots-from-followers", 1, 0)
                // The state machine splits a snapshot into this many chunks.
                .option("snapshot-chunks", 2, 1, 5)
                // For this time, other events may overtake a flush of the log.
                .option("flush-delay-ms", 0, 30)
                .timeouts(ELECTION, SILENCE.plus(PERIOD), PERIOD), Server::new);
    }

    private Server(Host host, Config config) throws IOException {
        this.host = host;
        Store store = new Store(host);
        RestoredRaftState restored = store.restored();
        // A node asks for pre-votes as it starts. On its first start it has no connections yet.
        Network network = new Network(host, config.isTracing(), this::termAt,
                () -> isConnected || restored != null, unreachable);
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder().setGroupId(0).setStore(store)
                .setExecutor(this).setStateMachine(new Machine(host))
                .setTransport(network)
                // At the epoch, a new node would believe that it has just heard from a leader.
                .setRandom(host.random()).setClock(Clock.offset(host.clock(), Duration.ofDays(1)))
                .setConfig(configuration(host, config));
        if (restored != null) {
            builder.setRestoredState(restored);
        } else {
            builder.setLocalEndpoint(new Endpoint(config.id())).setInitialGroupMembers(
                    config.voters().stream().<RaftEndpoint>map(Endpoint::new).toList());
        }
        raft = (RaftNodeImpl) builder.build();
        state = raft.state();
        raft.start();
        execute(() -> isConnected = true);
    }

    private static RaftConfig configuration(Host host, Config config) {
        RaftConfig.RaftConfigBuilder builder = RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(PERIOD.toSeconds())
                .setLeaderHeartbeatTimeoutSecs(SILENCE.toSeconds())
                .setLeaderElectionTimeoutMillis(ELECTION.toMillis())
                .setCommitCountToTakeSnapshot((int) host.option("commits-per-snapshot"))
                .setMaxPendingLogEntryCount((int) host.option("max-pending-entries"))
                .setTransferSnapshotsFromFollowersEnabled(
                        host.option("snapshots-from-followers") == 1);
        if (config.batchMax() < BATCH_MAX) {
            builder.setAppendEntriesRequestBatchSize(config.batchMax());
        }
        return builder.build();
    }

    @Override
    public void execute(Runnable task) {
        host.executor().execute(task);
    }

    /** The library submits its flushes, which wait behind other events on a busy node. */
    @Override
    public void submit(Runnable task) {
        long delay = host.option("flush-delay-ms");
        if (delay == 0) {
            execute(task);
        } else {
            schedule(task, delay, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        host.executor().schedule(task, Duration.ofNanos(unit.toNanos(delay)));
    }

    @Override
    public void receive(int from, byte[] packet) {
        unreachable.remove(from);
        raft.handle((RaftMessage) Codec.decode(packet));
    }

    @Override
    public void disconnectedFrom(int peer) {
        unreachable.add(peer);
    }

    @Override
    public void beginShutdown() {
        raft.terminate().whenComplete((result, error) -> {
            if (error == null) {
                host.exit();
            } else {
                host.panic(error);
            }
        });
    }

    private void reply(long request, CompletableFuture<?> future) {
        future.whenComplete((result, error) -> {
            if (error instanceof IndeterminateStateException || error instanceof TimeoutException) {
                host.reply(request, Outcome.UNKNOWN);
            } else if (error != null) {
                host.reply(request, Outcome.REFUSED, Endpoint.id(state.leader()));
            } else {
                host.reply(request, Outcome.OK);
            }
        });
    }

    @Override
    public void propose(long request, byte[] command) {
        reply(request, raft.replicate(command));
    }

    @Override
    public void read(long request) throws ReflectiveOperationException {
        Object[] arguments = {Machine.NOTHING, QueryPolicy.LINEARIZABLE, Optional.empty(),
            Optional.empty()};
        for (var method : RaftNode.class.getMethods()) {
            if (method.getName().equals("query")) { // It has three parameters in 0.5.
                reply(request, (CompletableFuture<?>) (method.getParameterCount() == 3
                        ? method.invoke(raft, arguments[0], arguments[1], 0L)
                        : method.invoke(raft, arguments)));
            }
        }
    }

    /** A new snapshot aborts the transfer of the last one, so frequent ones starve a follower. */
    @Override
    public void compact() {
        if (host.now().compareTo(nextSnapshot) >= 0) {
            nextSnapshot = host.now().plus(SILENCE);
            raft.takeSnapshot();
        }
    }

    @Override
    public void transfer(long request, int target) {
        reply(request, raft.transferLeadership(new Endpoint(target)));
    }

    /** The library changes one member at a time, and does not demote voters. */
    @Override
    public void change(long request, Members wanted, boolean isJoint) {
        Members now = currentMembers();
        int[] changed = IntStream.range(1, 64).filter(id -> mode(now, id) != mode(wanted, id))
                .toArray();
        if (isJoint || changed.length != 1) {
            host.reply(request, Outcome.REFUSED, Endpoint.id(state.leader()));
            return;
        }
        reply(request, raft.changeMembership(new Endpoint(changed[0]), mode(wanted, changed[0]),
                state.committedGroupMembers().getLogIndex()));
    }

    private static MembershipChangeMode mode(Members members, int id) {
        return members.voters().contains(id) ? MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER
                : members.learners().contains(id) ? MembershipChangeMode.ADD_LEARNER
                : MembershipChangeMode.REMOVE_MEMBER;
    }

    private Members currentMembers() {
        if (membersSource != state.votingMembers()) {
            membersSource = state.votingMembers();
            members = members(state.members(), state.votingMembers());
        }
        return members;
    }

    private static Members members(Collection<RaftEndpoint> all, Collection<RaftEndpoint> voting) {
        Set<Integer> voters = new HashSet<>();
        Set<Integer> learners = new HashSet<>();
        all.forEach(node -> (voting.contains(node) ? voters : learners).add(Endpoint.id(node)));
        return new Members(voters, Set.of(), learners);
    }

    @Override
    public Status status() {
        Role role = switch (state.role()) {
            case LEADER -> Role.LEADER;
            case CANDIDATE -> Role.CANDIDATE;
            default -> Role.FOLLOWER; // The library has no role for a pre-candidate.
        };
        long base = state.log().snapshotIndex();
        Status status = new Status().role(role).term(state.term())
                .vote(Endpoint.id(state.votedEndpoint())).leader(Endpoint.id(state.leader()))
                .commit(state.commitIndex()).base(base, termAt(base))
                .last(state.log().lastLogOrSnapshotIndex())
                .members(currentMembers());
        if (state.leaderState() != null) {
            for (var peer : state.leaderState().getFollowerStates().entrySet()) {
                status.match(Endpoint.id(peer.getKey()), peer.getValue().matchIndex())
                        .next(Endpoint.id(peer.getKey()), peer.getValue().nextIndex());
            }
        }
        var transfer = state.leadershipTransferState();
        return status.transfer(transfer == null ? 0 : Endpoint.id(transfer.endpoint()));
    }

    private long termAt(long index) {
        return index == state.log().snapshotIndex() ? state.log().snapshotEntry().getTerm()
                : state.log().containsLogEntry(index) ? state.log().getLogEntry(index).getTerm()
                : 0;
    }

    @Override
    public Entry entry(long index) {
        LogEntry entry = state.log().getLogEntry(index);
        return entry.getOperation() instanceof UpdateRaftGroupMembersOp op
                ? new Entry(entry.getTerm(), 0, members(op.getMembers(), op.getVotingMembers()))
                : Entry.of(entry.getTerm(), (byte[]) entry.getOperation());
    }
}
