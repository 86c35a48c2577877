import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.LogManager;

/**
 * Reproduces two safety bugs of MicroRaft 0.9 with only the library, in its default configuration,
 * in virtual time and without a crash. Neither has been reported upstream.
 *
 * <p>With the JAR files of MicroRaft and SLF4J in DIR, run {@code java -cp 'DIR/*' Reproduce.java}.
 * It prints a line for each bug that occurs, and then exits with 1.
 */
final class Reproduce extends Clock implements RaftNodeExecutor, Transport, StateMachine {
    private record Endpoint(Integer getId) implements RaftEndpoint {}

    private record Task(long due, long order, Runnable action) {}

    private interface Network {
        boolean delivers(int from, int to, RaftMessage message);
    }

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::order));
    private final List<RaftNode> nodes = new ArrayList<>();
    private final Map<Long, Set<Object>> applied = new TreeMap<>(); // By any node.
    private Network network = (from, to, message) -> false;
    private long now = 1_000_000;
    private long order;

    public static void main(String[] arguments) {
        LogManager.getLogManager().reset();
        System.exit(new Reproduce().twoLeaders() | new Reproduce().lostCommit() ? 1 : 0);
    }

    /** Starts the voters 0 to 3. Node 0 is the last, so its pre-vote is the first to be heard. */
    private Reproduce() {
        List<RaftEndpoint> members =
                List.of(new Endpoint(0), new Endpoint(1), new Endpoint(2), new Endpoint(3));
        for (RaftEndpoint member : members) {
            nodes.add(RaftNode.newBuilder().setGroupId("group").setLocalEndpoint(member)
                    .setInitialGroupMembers(members).setExecutor(this).setTransport(this)
                    .setStateMachine(this).setClock(this).setRandom(new Random(1)).build());
        }
        nodes.subList(1, 4).forEach(RaftNode::start);
        run(100);
        network = (from, to, message) -> true;
        nodes.get(0).start();
        run(5000);
    }

    /**
     * A node whose log removes it counts its own vote towards a majority of the other three
     * (dissertation, 4.2.2), while two of those elect a leader too.
     */
    private boolean twoLeaders() {
        // The others receive the removal of node 0, but their replies are lost, and it steps down.
        network = (from, to, message) -> from == 0;
        nodes.get(0).changeMembership(new Endpoint(0), MembershipChangeMode.REMOVE_MEMBER, 0);
        run(15_000);

        // Nodes 0 and 1 are on one side of a partition, and 2 and 3 on the other.
        network = (from, to, message) -> from / 2 == to / 2;
        run(10_000);

        int term = nodes.get(0).getTerm().getTerm();
        if (leads(0) && leads(2) && nodes.get(2).getTerm().getTerm() == term) {
            System.out.println("twoLeaders: nodes 0 and 2 both lead term " + term);
            return true;
        }
        return false;
    }

    private boolean leads(int node) {
        return new Endpoint(node).equals(nodes.get(node).getTerm().getLeaderEndpoint());
    }

    /**
     * Two of four voters may commit. That quorum need not meet a majority of three voters, which a
     * node uses if it has an uncommitted removal in its log.
     */
    private boolean lostCommit() {
        // Only node 0 has the removal of node 1. Node 3 votes for node 2, but gets no entries.
        network = (from, to, message) -> from != 0 && to != 0
                && !(to == 3 && message instanceof AppendEntriesRequest);
        nodes.get(0).changeMembership(new Endpoint(1), MembershipChangeMode.REMOVE_MEMBER, 0);
        run(20_000);
        var result = nodes.get(2).replicate("acknowledged");
        run(1000);

        network = (from, to, message) -> from % 3 == 0 && to % 3 == 0; // Only nodes 0 and 3.
        run(20_000);

        Set<Object> operations = result.isDone() && !result.isCompletedExceptionally()
                ? applied.get(result.join().getCommitIndex()) : Set.of();
        if (operations.size() > 1) {
            System.out.println("lostCommit: one index was applied as " + operations);
        }
        return operations.size() > 1;
    }

    private void run(long millis) {
        long end = now + millis;
        while (tasks.peek().due() <= end) {
            now = tasks.peek().due();
            tasks.remove().action().run();
        }
        now = end;
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void submit(Runnable task) {
        execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        tasks.add(new Task(now + unit.toMillis(delay), order++, task));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        int from = (Integer) message.getSender().getId();
        int to = (Integer) target.getId();
        // The pre-votes of nodes 1 and 3 are lost, so that elections have a known winner.
        boolean isLost = from % 2 == 1 && message instanceof PreVoteRequest;
        if (!isLost && network.delivers(from, to, message)) {
            schedule(() -> nodes.get(to).handle(message), 1, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public Object runOperation(long commitIndex, Object operation) {
        applied.computeIfAbsent(commitIndex, index -> new TreeSet<>()).add(operation);
        return null;
    }

    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {}

    @Override
    public void installSnapshot(long commitIndex, List<Object> chunks) {}

    @Override
    public Object getNewTermOperation() {
        return "no-op";
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(now);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
