package raftsim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Takes the place of a library's single thread. Its tasks run in order, within the events. */
public final class HostExecutor implements Executor {
    /** The ids of its timers start here, and so leave the smaller ones to the node. */
    private static final long FIRST_TIMER = 1L << 52;

    private final Host host;
    private final Queue<Runnable> ready = new ArrayDeque<>();
    private final Map<Long, Runnable> delayed = new HashMap<>();
    private long nextTimer = FIRST_TIMER;

    HostExecutor(Host host) {
        this.host = host;
    }

    /** Runs the task in this event, after the node's method has returned. */
    @Override
    public void execute(Runnable task) {
        ready.add(task);
    }

    /** Runs the task as an event of its own, after the delay. */
    public void schedule(Runnable task, Duration delay) {
        delayed.put(nextTimer, task);
        host.setTimer(nextTimer++, delay);
    }

    /** Returns false if the timer is the node's own. */
    boolean expire(long timer) {
        Runnable task = delayed.remove(timer);
        return task != null && ready.add(task);
    }

    void drain() {
        while (!ready.isEmpty() && !host.hasPanicked()) {
            ready.remove().run();
        }
    }
}
