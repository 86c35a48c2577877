package adapter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.Internals;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Declaration.Capability;
import raftsim.Declaration.Requirement;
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

/**
 * Runs Kafka's unmodified KafkaRaftClient on raftsim's network, disk and clock. An epoch is a term,
 * and the record at offset n is entry n + 1.
 */
final class Server implements Node, DisconnectHandler, ShutdownHandler {
    private static final long LATE_APPLY_MS = 100;
    /** Deleting a snapshot aborts its transfer, so frequent cleaning would starve a follower. */
    private static final Duration CLEANING_INTERVAL = Duration.ofSeconds(3);
    /** A snapshot has some 600 bytes, and its transfer must fit between two cleanings. */
    private static final int CHUNK_MIN = 128;
    /** Kafka's KafkaRaftClientDriver allows this long. */
    private static final int SHUTDOWN_TIMEOUT_MS = 5000;

    private final Host host;
    private final Config config;
    private final Loop loop;
    private final Log log;
    private final Channel channel;
    private final KafkaRaftClient<byte[]> client;
    private final QuorumState quorum;
    private final Machine machine;
    private Duration nextCleaning = Duration.ZERO;
    private final Map<Integer, Long> match = new HashMap<>();
    private int matchEpoch;

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        SetOrder.fix();
        HostLogging.install(); // The leader catches the exceptions of a fetch, and only logs them.
        Raftsim.serve(Declaration.level(3)
                .capabilities(Capability.SNAPSHOTS, Capability.MEMBERSHIP, Capability.CHECK_QUORUM,
                        Capability.ENDS_COMMANDS, Capability.ENDS_CHANGES, Capability.DISCONNECTS,
                        Capability.SHUTDOWNS)
                .requirements(Requirement.ALWAYS_PRE_VOTE, Requirement.EQUAL_OPTIONS)
                .timeouts(Duration.ofSeconds(1), Duration.ofSeconds(3),
                        Duration.ofMillis(Internals.FETCH_WAIT_MS))
                .commandMax(256)
                // These are settings of controller.quorum, whose first values are Kafka's.
                .option("election-timeout-ms", 1000, 1500)
                .option("fetch-timeout-ms", 2000, 3000)
                .option("election-backoff-max-ms", 1000, 100)
                .option("append-linger-ms", 25, 0, 200)
                .option("request-timeout-ms", 2000, 5000, 1000)
                .option("retry-backoff-ms", 20, 200)
                .option("fetch-max-bytes", 1 << 20, 1024, 1)
                // With 1, the operator's first requests upgrade the cluster to kraft.version 1.
                .option("static-voters", 0, 1)
                // The log begins at the oldest of this many snapshots.
                .option("kept-snapshots", 1, 3, 64)
                // In the next two, 1 is the behaviour of Kafka's server. It is a known finding, so
                // the default avoids it.
                .option("wall-clock", 0, 1)
                .option("unsynced-recovery", 0, 1)
                // The listener works after each poll, 100 ms later, or within the callback.
                .option("apply-mode", 0, 1, 2), Server::new);
    }

    private Server(Host host, Config config) {
        this.host = host;
        this.config = config;
        loop = new Loop(host, host.option("wall-clock") == 1);
        Disk disk = new Disk(host);
        log = new Log(disk, host.option("kept-snapshots"));
        // Kafka's log does not sync what it recovers, which is a finding.
        if (host.option("unsynced-recovery") == 0) {
            log.flush(false);
        }
        Map<Integer, InetSocketAddress> staticVoters = new HashMap<>();
        List<InetSocketAddress> bootstrapServers =
                IntStream.rangeClosed(1, config.nodeCount()).mapToObj(Cluster::address).toList();
        if (host.option("static-voters") == 1) {
            config.voters().forEach(id -> staticVoters.put(id, Cluster.address(id)));
        } else if (config.voters().contains(config.id()) && log.latestSnapshotId().isEmpty()) {
            format();
        }
        channel = new Channel(host, config.id(), loop);
        client = Internals.newClient(Cluster.key(config.id()), Cluster.endpoints(config.id()),
                Cluster.ID, bootstrapServers, channel, log, new Bytes(), loop, host.random(),
                quorumConfig());
        channel.connect(client);
        client.initialize(staticVoters, new ElectionStore(host), new Metrics(loop), ignored -> {});
        quorum = Internals.quorum(client);
        machine = new Machine(host, client, applyExecutor());
        if (!config.isProbe()) {
            run(() -> client.register(machine));
        }
    }

    /** Stores the first voters, like `kafka-storage format --initial-controllers`. */
    private void format() {
        try (var writer = new RecordsSnapshotWriter.Builder().setTime(loop)
                .setRawSnapshotWriter(log.createNewSnapshotUnchecked(
                        Snapshots.BOOTSTRAP_SNAPSHOT_ID).orElseThrow())
                .setVoterSet(Optional.of(Cluster.voters(config.voters())))
                .build(new Bytes())) {
            writer.freeze();
        }
    }

    private QuorumConfig quorumConfig() {
        Map<String, Integer> values = new HashMap<>();
        for (String name : List.of("election-timeout-ms", "fetch-timeout-ms",
                "election-backoff-max-ms", "append-linger-ms", "request-timeout-ms",
                "retry-backoff-ms", "fetch-max-bytes")) {
            values.put("controller.quorum." + name.replace('-', '.'), (int) host.option(name));
        }
        values.put(QuorumConfig.QUORUM_FETCH_SNAPSHOT_MAX_BYTES_CONFIG,
                Math.max(config.chunkMax(), CHUNK_MIN));
        return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
    }

    /** In Kafka another thread handles the callbacks, so each of these orders is possible. */
    private Executor applyExecutor() {
        return switch ((int) host.option("apply-mode")) {
            case 0 -> loop::afterPoll;
            case 1 -> task -> loop.after(LATE_APPLY_MS, task);
            default -> Runnable::run;
        };
    }

    private void run(Runnable event) {
        loop.run(event, () -> {
            if (client.isRunning()) {
                client.poll();
            }
        });
    }

    @Override
    public void receive(int from, byte[] packet) {
        run(() -> channel.receive(from, packet));
    }

    @Override
    public void disconnectedFrom(int peer) {
        run(() -> channel.disconnect(peer));
    }

    /** A leader resigns, and waits for a successor. Kafka also exits if that wait times out. */
    @Override
    public void beginShutdown() {
        run(() -> client.shutdown(SHUTDOWN_TIMEOUT_MS).whenComplete((done, late) -> host.exit()));
    }

    @Override
    public void timer(long timer) {
        run(() -> {});
    }

    @Override
    public void propose(long request, byte[] command) {
        run(() -> {
            if (!machine.propose(request, command)) {
                host.reply(request, Outcome.REFUSED, leader());
            }
        });
    }

    @Override
    public void compact() {
        run(() -> {
            machine.takeSnapshot();
            if (host.now().compareTo(nextCleaning) >= 0 && log.maybeClean()) {
                nextCleaning = host.now().plus(CLEANING_INTERVAL);
            }
        });
    }

    /** The library adds or removes one voter at a time. All other nodes are observers. */
    @Override
    public void change(long request, Members wanted, boolean isJoint) {
        Set<Integer> voters = voters();
        int[] changed = IntStream.rangeClosed(1, config.nodeCount())
                .filter(id -> voters.contains(id) != wanted.voters().contains(id)).toArray();
        run(() -> {
            if (isJoint || changed.length != 1 || !wanted.learners().isEmpty()) {
                host.reply(request, Outcome.REFUSED, leader());
            } else if (client.kraftVersion().isReconfigSupported()) {
                changeVoter(request, changed[0], voters.contains(changed[0]));
            } else {
                upgrade();
                host.reply(request, Outcome.REFUSED, leader());
            }
        });
    }

    private void changeVoter(long request, int id, boolean isRemoval) {
        ApiMessage change = isRemoval ? RaftUtil.removeVoterRequest(Cluster.ID, Cluster.key(id))
                : RaftUtil.addVoterRequest(Cluster.ID, (int) host.option("request-timeout-ms"),
                        Cluster.key(id), Cluster.endpoints(id), true);
        short version = ApiKeys.forId(change.apiKey()).latestVersion(false);
        var response = client.handle(new RaftRequest.Inbound(
                Cluster.LISTENER, 0, version, change, loop.milliseconds()));
        // The errors of a refusal are also those of a change that may still be committed.
        loop.afterPoll(() -> {
            boolean isAnsweredAtOnce = response.toCompletableFuture().isDone();
            loop.then(response, answer -> {
                short error = answer.data() instanceof AddRaftVoterResponseData added
                        ? added.errorCode()
                        : ((RemoveRaftVoterResponseData) answer.data()).errorCode();
                if (error != 0 && isAnsweredAtOnce) {
                    host.reply(request, Outcome.REFUSED, leader());
                } else {
                    host.reply(request, error == 0 ? Outcome.OK : Outcome.UNKNOWN);
                }
            });
        });
    }

    /** Static voters cannot change, so the operator's requests upgrade the cluster first. */
    private void upgrade() {
        if (quorum.isLeader() && machine.isActive()) {
            try {
                client.upgradeKRaftVersion(quorum.epoch(), KRaftVersion.KRAFT_VERSION_1, false);
            } catch (InvalidUpdateVersionException tooEarly) {
                host.log(tooEarly.getMessage());
            }
        }
    }

    private Set<Integer> voters() {
        Set<Integer> voters = new TreeSet<>();
        for (int id = 1; id <= config.nodeCount(); id++) {
            if (quorum.isVoter(Cluster.key(id))) {
                voters.add(id);
            }
        }
        return voters;
    }

    /** A leader that has resigned still names itself. */
    private int leader() {
        return quorum.isResigned() ? 0 : quorum.leaderId().orElse(0);
    }

    @Override
    public Status status() {
        Role role = quorum.isLeader() ? Role.LEADER : quorum.isCandidate() ? Role.CANDIDATE
                : quorum.isProspective() ? Role.PRE_CANDIDATE : Role.FOLLOWER;
        // A winner stores that it is the leader in place of its vote.
        int vote = quorum.leaderIdOrSentinel() == config.id() ? config.id()
                : quorum.votedKey().map(ReplicaKey::id).orElse(0);
        OffsetAndEpoch base = log.latestSnapshotId().orElse(Snapshots.BOOTSTRAP_SNAPSHOT_ID);
        Set<Integer> voters = voters();
        Status status = new Status().role(role).term(quorum.epoch()).vote(vote).leader(leader())
                .commit(Math.max(log.highWatermark().offset(), base.offset()))
                .base(base.offset(), base.epoch()).last(log.endOffset().offset())
                .members(new Members(voters, Set.of(), Set.of()));
        quorum.maybeLeaderState().ifPresent(leader -> voters.stream()
                .filter(id -> id != config.id())
                .forEach(id -> status.match(id, match(leader, id))));
        return status;
    }

    /**
     * The leader keeps the offset of a voter's last fetch, which a late one lowers. The match index
     * is the highest offset that it has accepted in its epoch.
     */
    private long match(LeaderState<?> leader, int id) {
        if (matchEpoch != leader.epoch()) {
            matchEpoch = leader.epoch();
            match.clear();
        }
        long fetched = leader.getReplicaState(Cluster.key(id))
                .flatMap(LeaderState.ReplicaState::endOffset).map(LogOffsetMetadata::offset)
                .orElse(0L);
        return match.merge(id, fetched, Math::max);
    }

    @Override
    public Entry entry(long index) {
        return log.entry(index - 1);
    }
}
