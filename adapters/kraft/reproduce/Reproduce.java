import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.Snapshots;

/**
 * Reproduces four bugs of KRaft 4.4.0 with only the library: its default configuration, and its
 * own log and quorum state in a temporary directory. The network and the time are virtual. The
 * first two end in conflicting commits. The others show a commit before a sync, but no loss.
 *
 * <p>Run {@code mvn validate dependency:copy-dependencies}, and then
 * {@code java -cp 'target/dependency/*' Reproduce.java}. It prints a line for each bug that occurs,
 * and then exits with 1.
 */
final class Reproduce implements Time, ExpirationService {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final KafkaScheduler SCHEDULER = new KafkaScheduler(1);

    private record Task(long due, Runnable action) {}

    private static final class Crash extends RuntimeException {}

    private final Path directory;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<Task> tasks = new ArrayList<>();
    private final Map<Long, Set<String>> committed = new TreeMap<>(); // At any node.
    private BiPredicate<Integer, Integer> isLinked = (a, b) -> true;
    private BiPredicate<Integer, ApiMessage> isLost = (sender, request) -> false;
    private long now = 1_000_000;

    public static void main(String[] arguments) throws IOException {
        SCHEDULER.startup();
        Path root = Files.createTempDirectory("kraft");
        List<String> bugs = new ArrayList<>();
        try {
            new Reproduce(root.resolve("a"), 3, 5).twoQuorums().ifPresent(bugs::add);
            new Reproduce(root.resolve("b"), 3, 3).twoLeaders().ifPresent(bugs::add);
            new Reproduce(root.resolve("c"), 2, 2).unsyncedCopy().ifPresent(bugs::add);
            new Reproduce(root.resolve("d"), 1, 1).earlyCommit().ifPresent(bugs::add);
        } finally {
            Utils.delete(root.toFile());
        }
        bugs.forEach(System.out::println);
        System.exit(bugs.isEmpty() ? 0 : 1);
    }

    /** After a truncation, a node looks for voters only beyond the previous end of its log. */
    private Optional<String> twoQuorums() {
        writeNoOps();
        Node old = elect(nodes.keySet());
        split(Set.of(old.id));
        // The lost records must outnumber those that the next leader writes up to its changes.
        for (int i = 0; i < 200; i++) {
            old.append("lost");
        }
        Set<Integer> others = new TreeSet<>(Set.of(1, 2, 3));
        others.remove(old.id);
        Node leader = elect(others);
        for (int id = 4; id <= 5; id++) {
            run(20_000);
            leader.call(RaftUtil.addVoterRequest("cluster", 2000, key(id), endpoints(id), true));
        }
        run(1000);
        split(Set.of());
        run(5000);

        // The former leader still counts three voters, so one other vote elects it.
        others.remove(leader.id);
        split(Set.of(old.id, others.iterator().next()));
        run(20_000);
        return conflict().map(conflict -> "twoQuorums: " + conflict);
    }

    private Optional<String> conflict() {
        return committed.entrySet().stream().filter(entry -> entry.getValue().size() > 1)
                .map(entry -> "offset " + entry.getKey() + " was committed as " + entry.getValue())
                .findFirst();
    }

    /** Like Kafka's controller, each leader writes a record every 500 ms. */
    private void writeNoOps() {
        nodes.values().stream().filter(Node::leads)
                .forEach(leader -> leader.append("no-op of n" + leader.id));
        tasks.add(new Task(now + 500, this::writeNoOps));
    }

    /** A node that has lost an election restarts as a candidate of that epoch. */
    private Optional<String> twoLeaders() {
        // n3 votes for itself in epoch 1, and n1 wins that epoch.
        isLost = (sender, request) -> request instanceof VoteRequestData vote
                && (sender != 3 || !vote.topics().get(0).partitions().get(0).preVote());
        runUntil(() -> nodes.get(3).epoch() == 1);
        split(Set.of(3));
        isLost = (sender, request) -> sender == 2 && request instanceof VoteRequestData;
        Node first = elect(Set.of(1));
        split(Set.of());
        run(5000);

        // n3 becomes the only voter. The leader accepts records until its removal commits.
        first.call(RaftUtil.removeVoterRequest("cluster", key(2)));
        run(1000);
        long end = first.client.logEndOffset();
        isLost = (sender, request) -> sender == 3 && nodes.get(3).client.logEndOffset() > end;
        first.call(RaftUtil.removeVoterRequest("cluster", key(1)));
        run(200);
        first.append("record of n1");
        first.append("record of n1");
        run(200);

        Node second = restart(3);
        run(200);
        if (!second.leads() || second.epoch() != first.epoch()) {
            return Optional.empty();
        }
        int epoch = second.epoch();
        second.append("record of n3");
        run(200);

        // In the next epoch, n1 keeps its records, because they have the leader's epoch.
        isLost = (sender, request) -> false;
        restart(1);
        restart(3);
        run(10_000);
        return conflict().map(
                conflict -> "twoLeaders: n1 and n3 led epoch " + epoch + ", and " + conflict);
    }

    /** A restarted follower fetches from the end of a log that it has not synced. */
    private Optional<String> unsyncedCopy() throws IOException {
        Node leader = elect(nodes.keySet());
        Node follower = nodes.get(3 - leader.id);
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            follower.beforeFlush = () -> {
                throw new Crash();
            };
            long offset = leader.append("x");
            runUntil(() -> committed.containsKey(offset));
            Path dump = directory.resolve("syncs.jfr");
            recording.dump(dump);
            Map<Boolean, Long> syncs = RecordingFile.readAllEvents(dump).stream()
                    .map(event -> String.valueOf(event.getString("path")))
                    .filter(path -> path.endsWith(".log")).collect(Collectors.partitioningBy(
                            path -> path.startsWith(follower.home.toString()),
                            Collectors.counting()));
            boolean isOnlyAtLeader = syncs.get(false) > 0 && syncs.get(true) == 0;
            return !committed.containsKey(offset) || !isOnlyAtLeader ? Optional.empty()
                    : Optional.of("unsyncedCopy: offset " + offset
                            + " was committed, but only one of two voters has synced it");
        }
    }

    /** An only voter advances its high watermark before it flushes its log. */
    private Optional<String> earlyCommit() {
        Node leader = elect(nodes.keySet());
        long offset = leader.append("x");
        List<Boolean> wasCommitted = new ArrayList<>();
        leader.beforeFlush = () -> wasCommitted.add(committed.containsKey(offset));
        run(1000);
        return !wasCommitted.get(0) ? Optional.empty() : Optional.of(
                "earlyCommit: the listener got offset " + offset + " before the log was flushed");
    }

    private Reproduce(Path directory, int voterCount, int nodeCount) throws IOException {
        this.directory = directory;
        Map<Integer, VoterSet.VoterNode> voters = new TreeMap<>();
        for (int id = 1; id <= voterCount; id++) {
            voters.put(id, VoterSet.VoterNode.of(
                    key(id), endpoints(id), Feature.KRAFT_VERSION.supportedVersionRange()));
        }
        for (int id = 1; id <= nodeCount; id++) {
            nodes.put(id, new Node(id, id <= voterCount ? VoterSet.fromMap(voters) : null));
        }
    }

    private static ReplicaKey key(int id) {
        return ReplicaKey.of(id, new Uuid(1, id));
    }

    private static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("n" + id, id);
    }

    private static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    private void split(Set<Integer> side) {
        isLinked = (a, b) -> side.contains(a) == side.contains(b);
    }

    private Node restart(int id) {
        try {
            nodes.put(id, new Node(id, null));
        } catch (IOException error) {
            throw new IllegalStateException(error);
        }
        return nodes.get(id);
    }

    private Node elect(Set<Integer> candidates) {
        runUntil(() -> candidates.stream().map(nodes::get).anyMatch(Node::leads));
        run(1000);
        return candidates.stream().map(nodes::get).filter(Node::leads).findFirst().orElseThrow();
    }

    private void run(long ms) {
        long end = now + ms;
        runUntil(() -> now >= end);
    }

    private boolean runUntil(BooleanSupplier condition) {
        for (long end = now + 120_000; now < end && !condition.getAsBoolean(); now += 20) {
            List<Task> due = tasks.stream().filter(task -> task.due <= now).toList();
            tasks.removeAll(due);
            due.forEach(task -> task.action.run());
            List.copyOf(nodes.values()).forEach(Node::poll);
        }
        return condition.getAsBoolean();
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long ms) {
        CompletableFuture<T> future = new CompletableFuture<>();
        tasks.add(new Task(now + ms, () -> future.completeExceptionally(new TimeoutException())));
        return future;
    }

    @Override
    public long milliseconds() {
        return now;
    }

    @Override
    public long nanoseconds() {
        return now * 1_000_000;
    }

    @Override
    public void sleep(long ms) {
        now += ms;
    }

    private final class Node implements NetworkChannel, RaftClient.Listener<String> {
        private final int id;
        private final Path home;
        private final KafkaRaftClient<String> client;
        private Runnable beforeFlush = () -> {};
        private int correlationId;

        /** Starts a node, which is first formatted if it gets voters. */
        Node(int id, VoterSet voters) throws IOException {
            this.id = id;
            home = Files.createDirectories(directory.resolve(id + "/__cluster_metadata-0"));
            correlationId = (int) now;
            RaftLog log = KafkaRaftLog.createLog(new TopicPartition("__cluster_metadata", 0),
                    Uuid.METADATA_TOPIC_ID, home.toFile(), Reproduce.this, SCHEDULER,
                    new MetadataLogConfig(
                            new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of())), id);
            if (voters != null) {
                try (var writer = new RecordsSnapshotWriter.Builder().setRawSnapshotWriter(
                        log.createNewSnapshotUnchecked(Snapshots.BOOTSTRAP_SNAPSHOT_ID).get())
                        .setVoterSet(Optional.of(voters)).build(new StringSerde())) {
                    writer.freeze();
                }
            }
            RaftLog watched = (RaftLog) Proxy.newProxyInstance(RaftLog.class.getClassLoader(),
                    new Class<?>[] {RaftLog.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("flush")) {
                            beforeFlush.run();
                        }
                        return method.invoke(log, arguments);
                    });
            client = new KafkaRaftClient<>(OptionalInt.of(id), key(id).directoryId().get(),
                    new StringSerde(), this, watched, Reproduce.this, Reproduce.this,
                    new LogContext(), true, "cluster", List.of(address(1), address(2), address(3)),
                    endpoints(id), Feature.KRAFT_VERSION.supportedVersionRange(),
                    new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of())));
            client.initialize(Map.of(), new FileQuorumStateStore(
                    new File(home.toFile(), "quorum-state")), new Metrics(), ignored -> {});
        }

        /** A repeated registration only wakes the client, so that it does not wait in real time. */
        void poll() {
            try {
                for (int i = 0; i < 3; i++) {
                    client.register(this);
                    client.poll();
                }
            } catch (Crash crash) {
                restart(id);
            }
        }

        int epoch() {
            return client.leaderAndEpoch().epoch();
        }

        /** A leader that has resigned still names itself, but refuses this call. */
        boolean leads() {
            try {
                client.schedulePreparedAppend();
                return client.highWatermark().isPresent();
            } catch (NotLeaderException error) {
                return false;
            }
        }

        long append(String record) {
            long offset = client.prepareAppend(epoch(), List.of(record));
            client.schedulePreparedAppend();
            return offset;
        }

        CompletionStage<ApiMessage> call(ApiMessage request) {
            ApiKeys key = ApiKeys.forId(request.apiKey());
            if (key == ApiKeys.API_VERSIONS) {
                ApiVersionsResponseData versions = new ApiVersionsResponseData();
                versions.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey()
                        .setName("kraft.version").setMaxVersion((short) 1));
                return CompletableFuture.completedFuture(versions);
            }
            return client.handle(new RaftRequest.Inbound(LISTENER, 0, key.latestVersion(false),
                    request, now)).thenApply(response -> inMemory(response.data()));
        }

        /** A socket would copy the records out of the leader's file. */
        private ApiMessage inMemory(ApiMessage response) {
            if (response instanceof FetchResponseData fetch) {
                var partition = fetch.responses().get(0).partitions().get(0);
                if (partition.records() instanceof FileRecords file) {
                    ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
                    file.batches().forEach(batch -> batch.writeTo(bytes));
                    partition.setRecords(MemoryRecords.readableRecords(bytes.flip()));
                }
            }
            return response;
        }

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            CompletableFuture<RaftResponse.Inbound> future = new CompletableFuture<>();
            int to = request.destination().port();
            if (nodes.containsKey(to) && isLinked.test(id, to)
                    && !isLost.test(id, request.data())) {
                CompletionStage<ApiMessage> response = nodes.get(to).call(request.data());
                response.thenAccept(data -> tasks.add(new Task(now, () -> {
                    if (isLinked.test(to, id)) {
                        future.complete(new RaftResponse.Inbound(
                                request.correlationId(), data, request.destination()));
                    }
                })));
            }
            return future;
        }

        @Override
        public int newCorrelationId() {
            return correlationId++;
        }

        @Override
        public ListenerName listenerName() {
            return LISTENER;
        }

        @Override
        public void close() {}

        @Override
        public void handleCommit(BatchReader<String> reader) {
            try (reader) {
                reader.forEachRemaining(batch -> {
                    long offset = batch.baseOffset();
                    for (String record : batch) {
                        committed.computeIfAbsent(offset++, absent -> new TreeSet<>()).add(record);
                    }
                });
            }
        }

        @Override
        public void handleLoadSnapshot(SnapshotReader<String> reader) {
            reader.close();
        }

        @Override
        public void handleLoadBootstrap(SnapshotReader<String> reader) {
            reader.close();
        }
    }
}
