import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import raftsim.Declaration;
import raftsim.HostLogging;
import raftsim.Node;
import raftsim.Raftsim;

/** Each command makes the next call, and prints whether a stall has delayed it as it should. */
public final class PointCalls implements Node {
    private interface Counter {
        long addAndGet(long delta);
    }

    private static final class OwnCounter extends AtomicLong implements Counter {
        private static final long serialVersionUID = 1;
    }

    private final Map<String, String> map = new ConcurrentHashMap<>();
    private final Map<String, String> plain = new HashMap<>();
    private final Set<String> keys = Collections.unmodifiableMap(map).keySet();
    private final Iterator<String> iterator = keys.iterator();
    private final Queue<String> queue = new ConcurrentLinkedQueue<>();
    private final Counter counter = new OwnCounter();
    private final VarHandle element = MethodHandles.arrayElementVarHandle(int[].class);
    private volatile int shared;
    private int next;

    private final List<Runnable> delayed = List.of(() -> map.put("key", "value"),
            () -> keys.size(), () -> iterator.hasNext(), () -> queue.add("x"), queue::poll,
            () -> Collections.synchronizedMap(plain).size(), () -> counter.addAndGet(1),
            () -> new OwnCounter().get(), () -> element.compareAndSet(new int[1], 0, 0, 1),
            () -> Math.abs(shared));

    private final List<Runnable> immediate = List.of(() -> plain.put("key", "value"), plain::size,
            () -> Collections.unmodifiableMap(plain).size(), () -> element.get(new int[1], 0),
            () -> Logger.getGlobal().log(Level.INFO, () -> "only traced " + ++shared));

    /** Serves raftsim. */
    public static void main(String[] arguments) throws IOException {
        HostLogging.install();
        Raftsim.serve(Declaration.level(0), (host, config) -> new PointCalls());
    }

    @Override
    public void receive(int from, byte[] packet) {}

    @Override
    public void propose(long request, byte[] command) {
        boolean hasPoint = next < delayed.size();
        long start = System.nanoTime();
        (hasPoint ? delayed.get(next) : immediate.get(next - delayed.size())).run();
        boolean isRight = hasPoint == System.nanoTime() > start;
        System.out.println("call " + ++next + (isRight ? " is right" : " is wrong"));
    }
}
