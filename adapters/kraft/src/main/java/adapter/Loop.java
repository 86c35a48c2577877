package adapter;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import raftsim.Host;

/**
 * Replaces Kafka's threads and clocks. The client's poll() waits in its message queue. This queue
 * returns at once, and the node sets its only timer to the end of that wait.
 */
final class Loop implements RaftMessageQueue, Time, ExpirationService {
    /** In some states the client polls without waiting, which would never end an event. */
    private static final int SPINS_MAX = 8;
    private static final long SPIN_PAUSE_MS = 250;

    private record Queued(RaftMessage message, CompletableFuture<RaftMessage> future)
            implements QueueEntry {}

    private record Deadline(long nanoseconds, CompletableFuture<?> future) {}

    private final Host host;
    private final boolean isOnWallClock;
    private final Queue<QueueEntry> messages = new ArrayDeque<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Deadline> deadlines = new ArrayList<>();
    private long milliseconds;
    private long nanoseconds;
    private long waitMs;
    private boolean isWoken;

    Loop(Host host, boolean isOnWallClock) {
        this.host = host;
        this.isOnWallClock = isOnWallClock;
        readClocks();
    }

    private void readClocks() {
        nanoseconds = host.now().toNanos();
        // The leader takes the time 0 for a replica that has never fetched.
        milliseconds = isOnWallClock ? host.wall().toEpochMilli()
                : Duration.ofDays(1).plusNanos(nanoseconds).toMillis();
    }

    /** Handles an event, and polls the client until it waits. */
    void run(Runnable event, Runnable poll) {
        readClocks();
        event.run();
        int spins = 0;
        do {
            expire();
            isWoken = false;
            poll.run();
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            spins = isWoken ? 0 : spins + 1;
        } while (isWoken || (waitMs <= 0 && spins < SPINS_MAX));

        long delay = Duration.ofMillis(waitMs <= 0 ? SPIN_PAUSE_MS : waitMs).toNanos();
        for (Deadline deadline : deadlines) {
            if (!deadline.future.isDone()) {
                delay = Math.min(delay, deadline.nanoseconds - nanoseconds);
            }
        }
        host.setTimer(0, Duration.ofNanos(delay));
    }

    private void expire() {
        deadlines.removeIf(deadline -> deadline.future.isDone());
        deadlines.stream().filter(deadline -> deadline.nanoseconds <= nanoseconds)
                .sorted(Comparator.comparingLong(Deadline::nanoseconds)).toList()
                .forEach(deadline -> deadline.future.completeExceptionally(new TimeoutException()));
    }

    /** Runs a task when the present poll has returned. */
    void afterPoll(Runnable task) {
        tasks.add(task);
    }

    void after(long delayMs, Runnable task) {
        then(failAfter(delayMs).exceptionally(timeout -> null), nothing -> task.run());
    }

    /** A future would keep an exception to itself. */
    <T> void then(CompletionStage<T> stage, Consumer<T> action) {
        stage.thenAccept(action).exceptionally(error -> {
            host.panic(error.getCause());
            return null;
        });
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        CompletableFuture<T> future = new CompletableFuture<>();
        deadlines.add(new Deadline(nanoseconds + Duration.ofMillis(timeoutMs).toNanos(), future));
        return future;
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        waitMs = timeoutMs;
        isWoken |= !messages.isEmpty();
        return Optional.ofNullable(messages.poll());
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        Queued entry = new Queued(message, new CompletableFuture<>());
        messages.add(entry);
        wakeup();
        return entry.future;
    }

    @Override
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    @Override
    public void wakeup() {
        isWoken = true;
    }

    /** All timeouts of the client use this. In Kafka's server it is the wall clock. */
    @Override
    public long milliseconds() {
        return milliseconds;
    }

    @Override
    public long nanoseconds() {
        return nanoseconds;
    }

    @Override
    public void sleep(long ms) {
        throw new UnsupportedOperationException("a node cannot sleep");
    }
}
