import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.LifeCycle.State;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.TimeDuration;

/**
 * Reproduces bugs of Apache Ratis without raftsim. The servers run in this process, with real
 * threads and files, and call each other directly. Each bug prints one line, and the exit status
 * is 1 if there was any.
 *
 * <pre>
 * mvn validate dependency:copy-dependencies
 * javac -cp 'target/dependency/*' -d target Reproduce.java
 * java -cp 'target:target/dependency/*' Reproduce
 * </pre>
 */
public final class Reproduce {
    private static final RaftGroupId GROUP = RaftGroupId.randomId();
    private static final ClientId CLIENT = ClientId.randomId();
    private static final AtomicLong CALLS = new AtomicLong();
    private static final int TIMEOUT_MS = 1000;

    private final Path directory = Files.createTempDirectory("ratis");
    private final Map<String, RaftServer> servers = new ConcurrentHashMap<>();
    private volatile Links links = (from, to, call) -> true;
    private boolean logsCommitIndex = true;

    private interface Links {
        boolean deliver(String from, String to, String call);
    }

    private interface Case {
        /** Returns a description of the bug, or null if the library is correct. */
        String run(Reproduce cluster) throws Exception;
    }

    private Reproduce() throws IOException {}

    /** Runs all cases. */
    public static void main(String[] arguments) throws Exception {
        // The library's threads would keep the process alive after a failure.
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2);
        });
        boolean isFound = run("staleRead", Reproduce::staleRead);
        isFound |= run("earlyRead", Reproduce::earlyRead);
        isFound |= run("wrongFirstEntry", Reproduce::wrongFirstEntry);
        isFound |= run("twoQuorums", Reproduce::twoQuorums);
        isFound |= run("lostConfiguration", Reproduce::lostConfiguration);
        isFound |= run("snapshotWithoutVoters", Reproduce::snapshotWithoutVoters);
        isFound |= run("unsyncedVote", Reproduce::unsyncedVote);
        isFound |= run("unsyncedSnapshot", Reproduce::unsyncedSnapshot);
        isFound |= run("unsyncedLog", Reproduce::unsyncedLog);
        System.exit(isFound ? 1 : 0);
    }

    private static boolean run(String name, Case test) throws Exception {
        Reproduce cluster = new Reproduce();
        String bug = test.run(cluster);
        System.out.println(bug == null ? name + " is not reproduced" : name + ": " + bug);
        cluster.links = (from, to, call) -> false;
        for (RaftServer server : cluster.servers.values()) {
            server.close();
        }
        FileUtils.deleteFully(cluster.directory);
        return bug != null;
    }

    /** A leader asks no quorum for a read if an earlier read had the same commit index. */
    private String staleRead() throws Exception {
        elect("a", "b", "c");
        write("a", "old");
        await(() -> division("a").getRaftLog().getNextIndex()
                == division("b").getRaftLog().getLastCommittedIndex() + 1);
        submit("a", "", RaftClientRequest.readRequestType()).get();

        // The transfer only saves the wait for a timeout. Nothing else reaches or leaves a.
        links = (from, to, call) -> call.equals("startLeaderElection") || !isLink("a", from, to);
        servers.get("a").transferLeadershipAsync(new TransferLeadershipRequest(
                CLIENT, id("a"), GROUP, CALLS.incrementAndGet(), id("b"), TIMEOUT_MS));
        await(() -> division("b").getInfo().isLeaderReady());
        write("b", "new");
        RaftClientReply reply = submit("a", "", RaftClientRequest.readRequestType()).get();
        String value = reply.isSuccess() ? reply.getMessage().getContent().toStringUtf8() : "new";
        return value.contains("new") ? null
                : "b has acknowledged 'new', and a linearizable read at a returns " + value;
    }

    /**
     * A sole voter serves a read before it has committed an entry of its term. The read races with
     * the sync of that entry. By default the log also holds the commit index, and a crash must lose
     * that record first.
     */
    private String earlyRead() throws Exception {
        logsCommitIndex = false;
        elect("a");
        write("a", "first");
        for (int restarts = 0; restarts < 20; restarts++) {
            servers.remove("a").close();
            start("a", peers("a"));
            RaftClientReply reply;
            do {
                reply = submit("a", "", RaftClientRequest.readRequestType()).get();
            } while (!reply.isSuccess());
            String value = reply.getMessage().getContent().toStringUtf8();
            if (!value.contains("first")) {
                return "a has acknowledged 'first', and its linearizable read returns " + value;
            }
        }
        return null;
    }

    /** A follower takes a request without a previous entry for a match of its first entry. */
    private String wrongFirstEntry() throws Exception {
        links = (from, to, call) -> from.equals("a") && call.equals("requestVote");
        for (String name : List.of("a", "b", "c")) {
            start(name, peers("a", "b", "c"));
        }
        await(() -> division("a").getRaftLog().getFlushIndex() >= 0);
        links = (from, to, call) -> from.equals("b") && to.equals("c");
        await(() -> division("b").getInfo().isLeaderReady());
        links = (from, to, call) -> from.equals("b");
        await(() -> division("a").getRaftLog().getLastCommittedIndex() >= 0);
        TermIndex own = division("a").getRaftLog().getTermIndex(0);
        TermIndex leaders = division("b").getRaftLog().getTermIndex(0);
        return own.equals(leaders) ? null : "a has committed " + own + ", and b " + leaders;
    }

    /** A new leader leaves a joint configuration that is not committed. */
    private String twoQuorums() throws Exception {
        elect("a", "b", "c");
        write("a", "first");

        // Only a gets the joint configuration. It loses its office, and wins the next election.
        links = (from, to, call) -> from.equals("a") && call.equals("requestVote");
        long term = division("a").getInfo().getCurrentTerm();
        servers.get("a").setConfigurationAsync(new SetConfigurationRequest(
                CLIENT, id("a"), GROUP, CALLS.incrementAndGet(), peers("a")));
        await(() -> division("a").getInfo().isLeader()
                && division("a").getInfo().getCurrentTerm() > term);

        links = (from, to, call) -> !isLink("a", from, to);
        await(() -> division("b").getInfo().isLeaderReady()
                || division("c").getInfo().isLeaderReady());
        String other = division("b").getInfo().isLeader() ? "b" : "c";
        write(other, "right");
        return !write("a", "left") ? null : "both sides acknowledge a write: a has applied "
                + machine("a").values + ", and " + other + " " + machine(other).values;
    }

    /** A follower adopts the configurations in a request, and drops them as it truncates. */
    private String lostConfiguration() throws Exception {
        elect("a", "b", "c", "d");
        links = (from, to, call) -> !isLink("a", from, to) && from.equals("b");
        submit("a", "conflict", RaftClientRequest.writeRequestType());
        await(() -> division("b").getInfo().isLeaderReady());
        servers.get("b").setConfiguration(new SetConfigurationRequest(
                CLIENT, id("b"), GROUP, CALLS.incrementAndGet(), peers("a", "b", "c")));
        links = (from, to, call) -> from.equals("b");
        write("b", "last");
        await(() -> machine("a").values.contains("last"));
        var voters = division("a").getRaftConf().getCurrentPeers();
        return voters.size() == 3 ? null : "a has applied the removal of d, and has the voters "
                + voters.stream().map(peer -> peer.getId().toString()).sorted().toList();
    }

    /**
     * A follower stores the configuration of a snapshot only after it has installed that. A write
     * that fails, which the library only logs, leaves the same files as a crash before it.
     */
    private String snapshotWithoutVoters() throws Exception {
        elect("a");
        write("a", "first");
        servers.get("a").snapshotManagement(SnapshotManagementRequest.newCreate(
                CLIENT, id("a"), GROUP, CALLS.incrementAndGet(), 30 * TIMEOUT_MS, 1));
        start("b", peers());
        Path obstacle = Files.createDirectory(division("b").getRaftStorage().getStorageDir()
                .getCurrentDir().toPath().resolve("raft-meta.conf.tmp"));
        links = (from, to, call) -> call.equals("installSnapshot");
        servers.get("a").setConfigurationAsync(new SetConfigurationRequest(
                CLIENT, id("a"), GROUP, CALLS.incrementAndGet(), peers("a", "b")));
        await(() -> machine("b").values.contains("first")
                && !division("b").getRaftConf().getCurrentPeers().isEmpty());
        links = (from, to, call) -> false;
        servers.remove("b").close();
        Files.deleteIfExists(obstacle);
        start("b", peers());
        return !division("b").getRaftConf().getCurrentPeers().isEmpty() ? null
                : "b restarts with the snapshot " + machine("b").values + ", but without voters";
    }

    /** The rename of the file with the term and the vote is not synced. */
    private String unsyncedVote() throws Exception {
        List<String> synced = syncsDuring(() -> elect("a", "b", "c"));
        String current = division("b").getRaftStorage().getStorageDir().getCurrentDir().getPath();
        return !synced.contains(current + "/raft-meta.tmp") || synced.contains(current) ? null
                : "b has voted, and has synced raft-meta.tmp, but not its rename to raft-meta";
    }

    /** A follower acknowledges a snapshot that it has not synced. */
    private String unsyncedSnapshot() throws Exception {
        elect("a", "b", "c");
        write("a", "first");
        servers.get("a").snapshotManagement(SnapshotManagementRequest.newCreate(
                CLIENT, id("a"), GROUP, CALLS.incrementAndGet(), 30 * TIMEOUT_MS, 1));
        start("d", peers());
        List<String> synced = syncsDuring(() -> servers.get("a").setConfiguration(
                new SetConfigurationRequest(CLIENT, id("a"), GROUP, CALLS.incrementAndGet(),
                        peers("a", "b", "c", "d"))));
        String file = machine("d").getLatestSnapshot().getFiles().get(0).getPath().getFileName()
                .toString();
        return synced.isEmpty() || synced.stream().anyMatch(path -> path.endsWith(file)) ? null
                : "d has become a voter by installing " + file + ", which it has never synced";
    }

    /**
     * A server that starts counts its whole log as synced. The copy of its directory stands for
     * the writes of a killed process, which are in the page cache too.
     */
    private String unsyncedLog() throws Exception {
        elect("a", "b", "c");
        write("a", "first");
        await(() -> machine("b").values.contains("first"));
        links = (from, to, call) -> false;
        servers.remove("b").close();
        Path old = Files.move(directory.resolve("b"), directory.resolve("old"));
        try (Stream<Path> files = Files.walk(old)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve("b").resolve(old.relativize(file)));
            }
        }
        List<String> synced = syncsDuring(() -> start("b", peers("a", "b", "c")));
        long flushed = division("b").getRaftLog().getFlushIndex();
        return flushed < 1 || synced.stream().anyMatch(path -> path.contains("/log_")) ? null
                : "b counts its log up to index " + flushed + " as flushed, without any sync of it";
    }

    // ---- the cluster ----

    /** Starts servers, of which the first becomes the leader. */
    private Void elect(String... names) throws Exception {
        links = (from, to, call) -> from.equals(names[0]);
        for (String name : names) {
            start(name, peers(names));
        }
        await(() -> Stream.of(names).allMatch(
                name -> division(name).getRaftLog().getLastCommittedIndex() >= 0));
        await(() -> division(names[0]).getInfo().isLeaderReady());
        links = (from, to, call) -> true;
        return null;
    }

    private RaftServer start(String name, List<RaftPeer> peers) throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new Type());
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.resolve(name).toFile()));
        RaftServerConfigKeys.Read.setOption(
                properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        TimeDuration timeout = TimeDuration.valueOf(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, timeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, timeout.multiply(2));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, timeout);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, logsCommitIndex);
        Parameters parameters = new Parameters();
        parameters.put("factory", new Factory(), RpcFactory.class);
        RaftServer server = RaftServer.newBuilder().setServerId(id(name))
                .setGroup(RaftGroup.valueOf(GROUP, peers)).setProperties(properties)
                .setParameters(parameters).setStateMachine(new Machine())
                .setOption(RaftStorage.StartupOption.RECOVER).build();
        server.start();
        servers.put(name, server);
        return server;
    }

    private boolean write(String name, String value) throws Exception {
        return submit(name, value, RaftClientRequest.writeRequestType()).get().isSuccess();
    }

    private CompletableFuture<RaftClientReply> submit(
            String name, String text, RaftClientRequest.Type type) throws IOException {
        return servers.get(name).submitClientRequestAsync(RaftClientRequest.newBuilder()
                .setClientId(CLIENT).setServerId(id(name)).setGroupId(GROUP).setType(type)
                .setCallId(CALLS.incrementAndGet()).setMessage(Message.valueOf(text)).build());
    }

    private RaftServer.Division division(String name) {
        try {
            return servers.get(name).getDivision(GROUP);
        } catch (IOException error) {
            throw new IllegalStateException(error);
        }
    }

    private Machine machine(String name) {
        return (Machine) division(name).getStateMachine();
    }

    private static boolean isLink(String end, String from, String to) {
        return from.equals(end) || to.equals(end);
    }

    private static RaftPeerId id(String name) {
        return RaftPeerId.valueOf(name);
    }

    private static List<RaftPeer> peers(String... names) {
        return Stream.of(names).map(name -> RaftPeer.newBuilder().setId(name).build()).toList();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        for (int i = 0; !condition.call(); i++) {
            if (i == 6000) {
                throw new IllegalStateException("the set-up has not finished within a minute");
            }
            Thread.sleep(10);
        }
    }

    /** Returns the files and directories that the JVM syncs during the action. */
    private List<String> syncsDuring(Callable<?> action) throws Exception {
        Path events = directory.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            action.call();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> event.getString("path")).toList();
    }

    /** The library creates this class by its name. */
    public static final class Type implements RpcType {
        @Override
        public String name() {
            return Type.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.get("factory", RpcFactory.class);
        }
    }

    /** Makes a transport that calls the method of the same name at the other server. */
    private final class Factory implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return new Type();
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer owner) {
            return (RaftServerRpc) Proxy.newProxyInstance(Reproduce.class.getClassLoader(),
                    new Class<?>[] {RaftServerRpc.class}, (proxy, method, arguments) ->
                            method.getReturnType().getName().endsWith("ReplyProto")
                                    ? call(method.getName(), arguments[0]) : null);
        }

        private Object call(String name, Object request) throws Exception {
            Class<?> type = request.getClass();
            var header = (RaftRpcRequestProto) type.getMethod("getServerRequest").invoke(request);
            String to = header.getReplyId().toStringUtf8();
            if (!servers.containsKey(to)
                    || !links.deliver(header.getRequestorId().toStringUtf8(), to, name)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS / 3));
                throw new IOException("no reply from " + to);
            }
            // The interruption of a caller must not reach the other server.
            var reply = new FutureTask<>(
                    () -> RaftServer.class.getMethod(name, type).invoke(servers.get(to), request));
            new Thread(reply).start();
            try {
                return reply.get();
            } catch (ExecutionException | InterruptedException error) {
                throw new IOException(error);
            }
        }
    }

    /** A list of the written values. */
    private static final class Machine extends BaseStateMachine {
        private final List<String> values = new CopyOnWriteArrayList<>();
        private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

        @Override
        public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
                throws IOException {
            super.initialize(server, group, raftStorage);
            storage.init(raftStorage);
            reinitialize();
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            values.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
            return super.applyTransaction(transaction);
        }

        @Override
        public CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(Message.valueOf(values.toString()));
        }

        @Override
        public long takeSnapshot() throws IOException {
            TermIndex last = getLastAppliedTermIndex();
            File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
            Files.write(file.toPath(), values);
            MD5FileUtil.computeAndSaveMd5ForFile(file);
            storage.loadLatestSnapshot();
            return last.getIndex();
        }

        @Override
        public void pause() {
            if (getLifeCycle().compareAndTransition(State.RUNNING, State.PAUSING)) {
                getLifeCycle().transition(State.PAUSED);
            }
        }

        @Override
        public void reinitialize() throws IOException {
            getLifeCycle().startAndTransition(() -> {
                var snapshot = storage.loadLatestSnapshot();
                if (snapshot != null) {
                    values.clear();
                    values.addAll(Files.readAllLines(snapshot.getFile().getPath()));
                    setLastAppliedTermIndex(snapshot.getTermIndex());
                }
            });
        }

        @Override
        public StateMachineStorage getStateMachineStorage() {
            return storage;
        }
    }
}
