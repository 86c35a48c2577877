import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.commons.io.FileUtils;

/**
 * Reproduces bugs of SOFAJRaft without raftsim. The nodes run in this process, with real threads
 * and RocksDB, and call each other directly. Each bug prints one line, and the exit status is 1 if
 * there was any.
 *
 * <pre>
 * mvn validate dependency:copy-dependencies
 * java -cp 'target/dependency/*' Reproduce.java
 * </pre>
 */
public final class Reproduce {
    private static final int TIMEOUT_MS = 1000;

    private final Path directory = Files.createTempDirectory("jraft");
    private final Map<Integer, NodeImpl> nodes = new ConcurrentHashMap<>();
    private volatile Links links;
    private volatile Links replies = (from, to, request) -> true;
    private Configuration firstVoters;

    private interface Links {
        boolean deliver(int from, int to, Object request);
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
        isFound |= run("removedLeaderRead", Reproduce::removedLeaderRead);
        isFound |= run("uncommittedApplied", Reproduce::uncommittedApplied);
        System.exit(isFound ? 1 : 0);
    }

    private static boolean run(String name, Case test) throws Exception {
        Reproduce cluster = new Reproduce();
        String bug = test.run(cluster);
        System.out.println(bug == null ? name + " is not reproduced" : name + ": " + bug);
        for (int id : cluster.nodes.keySet()) {
            cluster.stop(id);
        }
        FileUtils.deleteDirectory(cluster.directory.toFile());
        return bug != null;
    }

    /** In a joint configuration, a read asks only the new voters. */
    private String staleRead() throws Exception {
        elect(3);
        // The long timeout of node 1 stands for a pause. A safe read must not depend on clocks.
        nodes.get(1).getOptions().setElectionTimeoutMs(60 * TIMEOUT_MS);
        write(1, "old").get();
        links = (from, to, request) -> from != 1 && to != 1;
        nodes.get(1).changePeers(voters(1), status -> { });
        write(awaitLeader(2, 3), "new").get();
        return readAtOldLeader();
    }

    /** A leader that has left its configuration still counts itself for a read. */
    private String removedLeaderRead() throws Exception {
        elect(2);
        nodes.get(1).getOptions().setElectionTimeoutMs(60 * TIMEOUT_MS);
        write(1, "old").get();
        // Node 2 gets both entries of the change, but its reply to the second one is lost.
        long last = nodes.get(1).getLastLogIndex() + 2;
        replies = (from, to, request) -> nodes.get(2).getLastLogIndex() < last;
        nodes.get(1).changePeers(voters(2), status -> { });
        await(() -> nodes.get(2).getLastLogIndex() == last);
        links = (from, to, request) -> false;
        write(awaitLeader(2), "new").get();
        return readAtOldLeader();
    }

    private String readAtOldLeader() throws Exception {
        CompletableFuture<Status> read = new CompletableFuture<>();
        nodes.get(1).readIndex(new byte[0], new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
                read.complete(status);
            }
        });
        return !read.get().isOk() || values(1).contains("new") ? null
                : "the write 'new' is acknowledged, and a safe read at node 1 sees " + values(1);
    }

    /**
     * A node that starts counts its whole log as committed if the new side of its joint
     * configuration has one voter. As a leader it passes that commit index on.
     */
    private String uncommittedApplied() throws Exception {
        elect(5);
        write(1, "first").get();
        links = (from, to, request) -> false;
        long last = nodes.get(1).getLastLogIndex();
        write(1, "lost");
        await(() -> nodes.get(1).getLastLogIndex() > last);
        nodes.get(1).changePeers(voters(1), status -> { });
        stop(1);
        start(1);

        // Node 1 gets all votes, but its entries reach only node 2.
        links = (from, to, request) -> from == 1
                && (to == 2 || request instanceof RequestVoteRequest);
        await(() -> nodes.get(2).getLastLogIndex() > last + 2);
        Thread.sleep(TIMEOUT_MS);
        links = (from, to, request) -> from > 2 && to > 2;
        int leader = awaitLeader(3, 4, 5);
        write(leader, "second").get();
        return !values(2).contains("lost") ? null : "node 2 has applied " + values(2)
                + ", and node " + leader + " " + values(leader);
    }

    // ---- the cluster ----

    /** Starts that many voters, and makes node 1 the leader. */
    private void elect(int count) throws Exception {
        firstVoters = voters(IntStream.rangeClosed(1, count).toArray());
        links = (from, to, request) -> from == 1;
        for (int id = 1; id <= count; id++) {
            start(id);
        }
        await(() -> nodes.get(1).isLeader() && nodes.get(1).getLastAppliedLogIndex() > 0);
    }

    private int awaitLeader(int... ids) throws Exception {
        await(() -> IntStream.of(ids).anyMatch(id -> nodes.get(id).isLeader()));
        return IntStream.of(ids).filter(id -> nodes.get(id).isLeader()).findAny().orElseThrow();
    }

    private void start(int id) throws Exception {
        NodeOptions options = new NodeOptions();
        options.setFsm(new Machine());
        options.setInitialConf(firstVoters.copy());
        options.setElectionTimeoutMs(TIMEOUT_MS);
        options.setLogUri(Files.createDirectories(directory.resolve(id + "/log")).toString());
        options.setRaftMetaUri(directory.resolve(id + "/meta").toString());
        options.getRaftOptions().setReplicatorPipeline(false); // It needs connections.
        NodeImpl node = new NodeImpl("group", peer(id));
        NodeManager.getInstance().addAddress(peer(id).getEndpoint());
        if (!node.init(options)) {
            throw new IOException("node " + id + " does not start");
        }
        // The library sends nothing before its first election timeout.
        Field client = AbstractClientService.class.getDeclaredField("rpcClient");
        client.setAccessible(true);
        client.set(node.getRpcService(), transport(id));
        nodes.put(id, node);
    }

    private void stop(int id) throws InterruptedException {
        NodeImpl node = nodes.remove(id);
        node.shutdown();
        node.join();
    }

    private CompletableFuture<Status> write(int id, String value) {
        CompletableFuture<Status> done = new CompletableFuture<>();
        nodes.get(id).apply(new Task(StandardCharsets.UTF_8.encode(value), done::complete));
        return done;
    }

    private List<String> values(int id) {
        return ((Machine) nodes.get(id).getOptions().getFsm()).values;
    }

    private static PeerId peer(int id) {
        return new PeerId("node", id);
    }

    private static Configuration voters(int... ids) {
        return new Configuration(IntStream.of(ids).mapToObj(Reproduce::peer).toList());
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        for (int i = 0; !condition.call(); i++) {
            if (i == 6000) {
                throw new IllegalStateException("the set-up has not finished within a minute");
            }
            Thread.sleep(10);
        }
    }

    /** Every peer counts as connected, and one thread delivers the requests of a node in order. */
    private RpcClient transport(int from) {
        ExecutorService sender = Executors.newSingleThreadExecutor();
        return proxy(RpcClient.class, (client, method, arguments) -> {
            if (method.getName().equals("invokeAsync")) {
                sender.submit(() -> deliver(from, ((Endpoint) arguments[0]).getPort(),
                        arguments[1], (InvokeCallback) arguments[3]));
            }
            return true;
        });
    }

    @SuppressWarnings("unchecked")
    private void deliver(int from, int to, Object request, InvokeCallback callback) {
        if (!nodes.containsKey(to) || !links.deliver(from, to, request)) {
            callback.executor().execute(() -> callback.complete(null, new RemotingException()));
            return;
        }
        RpcProcessor<?> processor = request instanceof AppendEntriesRequest
                ? new AppendEntriesRequestProcessor(null) : request instanceof RequestVoteRequest
                ? new RequestVoteRequestProcessor(null) : new TimeoutNowRequestProcessor(null);
        RpcContext context = proxy(RpcContext.class, (self, sendResponse, arguments) -> {
            if (replies.deliver(to, from, request)) {
                callback.executor().execute(() -> callback.complete(arguments[0], null));
            }
            return null;
        });
        ((RpcProcessor<Object>) processor).handleRequest(context, request);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** A list of the written values. */
    private static final class Machine extends StateMachineAdapter {
        private final List<String> values = new CopyOnWriteArrayList<>();

        @Override
        public void onApply(Iterator commands) {
            for (; commands.hasNext(); commands.next()) {
                ByteBuffer bytes = commands.getData().duplicate();
                values.add(StandardCharsets.UTF_8.decode(bytes).toString());
                if (commands.done() != null) {
                    commands.done().run(Status.OK());
                }
            }
        }
    }
}
