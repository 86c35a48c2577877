package raftsim;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import jdk.internal.raftsim.Failure;
import jdk.internal.raftsim.Incarnation;
import jdk.internal.raftsim.Observers;
import jdk.internal.raftsim.Scheduler;
import jdk.internal.raftsim.Task;

/** The node that the SDK sees. It runs each event of the user's node in a new thread. */
final class ThreadedNode implements Node, DisconnectHandler, ShutdownHandler, Instance.Observed {
    /** It stands for the earliest deadline of the threads. The ids of an executor are larger. */
    private static final long TIMER = (1L << 52) - 1;
    private static final long START_NANOS_MAX = Duration.ofMinutes(1).toNanos();
    private static final int SLACKS_PER_HEARTBEAT = 4;

    /** The number of election timeouts for which a status may wait for what it cannot pass. */
    private static final int BLOCKED_TIMEOUTS_MAX = 10;

    private static final Exception DEFERRED = new Exception("the status is deferred");

    private final Host host;
    private final Config config;
    private final HostDisk disk;
    private final Incarnation incarnation;
    private final Scheduler scheduler;
    private Node node; // It is null until the factory has returned.

    private long aheadNanos; // The time that the start has waited, which the host has not.
    private long listensAt; // Packets are dropped until this time on the host's clock.
    private long timerDeadline = Scheduler.NEVER;

    private boolean mayDefer; // The status of the start cannot be deferred.
    private Task blockedObserver;

    /** For how long the status has met a lock, without the times of syncs and stalls; or -1. */
    private long lockedNanos = -1;

    ThreadedNode(Host host, Config config, Node.Factory factory) {
        this.host = host;
        this.config = config;
        disk = new HostDisk(host, config.isProbe());
        incarnation = new Incarnation(config.seed(), disk,
                config.heartbeat().toNanos() / SLACKS_PER_HEARTBEAT);
        scheduler = incarnation.scheduler;
        host.setBeforeEffect(incarnation::writeBackMappings);
        start(factory);
        disk.endStart();
        endEvent();
    }

    /**
     * The host needs the recovered state at the end of this event, so the node's clock runs ahead
     * while the factory waits. That only shortens timeouts, on which nothing but a lease may rely.
     */
    private void start(Node.Factory factory) {
        scheduler.advance(host.eventNanos(), host.wallOffsetNanos(), 0);
        scheduler.spawn("start", () -> node = factory.start(host, config));
        scheduler.runUntilIdle();
        while (node == null && scheduler.failure() == null) {
            long next = scheduler.nextDeadline();
            if (next - host.eventNanos() > START_NANOS_MAX) {
                panic("start blocks", "the node's constructor has not returned after a minute of "
                        + "virtual time, in which it gets no packets");
                return;
            }
            aheadNanos = next - host.eventNanos();
            scheduler.advance(next, host.wallOffsetNanos(), 0);
            scheduler.runUntilIdle();
        }
        // A node may sleep to outlast a lease that it granted before its crash (D 6.4.1).
        listensAt = config.lease().isZero() ? 0 : host.eventNanos() + aheadNanos;
    }

    /** Runs the threads until all wait. Without an event, only those whose deadline has come. */
    private void handle(String name, Scheduler.Body event) {
        long now = host.eventNanos() + aheadNanos;
        if (lockedNanos >= 0 && !isExcused()) {
            // While a thread is overdue, the whole node is paused, and cannot release a lock.
            long end = Math.min(now, scheduler.nextDeadline());
            lockedNanos += Math.max(end - incarnation.nanos(), 0);
        }
        mayDefer = true;
        Schedule schedule = host.schedule();
        scheduler.advance(now, host.wallOffsetNanos(), schedule.seed());
        scheduler.points.setStall(schedule.stallPoint(), schedule.stall().toNanos(),
                config.isTracing() ? host::log : null);
        if (event != null) {
            scheduler.spawn(name, event);
        }
        scheduler.runUntilIdle();
        if (scheduler.points.cancelStall()) {
            host.call(JsonWriter.call("no_stall"));
        }
        endEvent();
    }

    private void endEvent() {
        if (!hasFailed()) {
            incarnation.writeBackMappings();
            setTimer(scheduler.nextDeadline());
        }
    }

    private void setTimer(long deadline) {
        if (deadline == timerDeadline || config.isProbe()) {
            return;
        }
        timerDeadline = deadline;
        if (deadline == Scheduler.NEVER) {
            host.cancelTimer(TIMER);
        } else {
            host.setTimer(TIMER, Duration.ofNanos(deadline - incarnation.nanos()));
        }
    }

    /** Reports the failure, if there is a new one. */
    private boolean hasFailed() {
        Failure failure = scheduler.failure();
        if (failure != null && !host.hasPanicked()) {
            if (failure.error() != null) {
                host.panic(failure.error());
            } else {
                panic(failure.kind(), failure.text());
            }
        }
        return host.hasPanicked();
    }

    private void panic(String kind, String text) {
        host.panic(kind, text + "\n" + scheduler.stacks());
    }

    // ---- the status ----

    /**
     * A sync or a stall ends in time, and defers the status until then. Any other wait under a lock
     * may last for ever, so it hides the node only for an election timeout.
     */
    @Override
    public <T> T observe(Callable<T> reader) throws Exception {
        if (blockedObserver != null && !blockedObserver.isDone()) {
            return deferWhileBlocked();
        }
        FutureTask<T> result = new FutureTask<>(reader);
        disk.setInStatus(true);
        Task observer = scheduler.observe(result);
        disk.setInStatus(false);
        if (hasFailed()) {
            return null;
        }
        if (!observer.isDone()) {
            blockedObserver = observer;
            return deferWhileBlocked();
        }
        lockedNanos = observer.hasPassedLock() ? Math.max(lockedNanos, 0) : -1;
        if (observer.hasPassedLock() && defer(config.electionMax())) {
            return null;
        }
        if (result.state() == Future.State.FAILED) {
            host.panic(result.exceptionNow());
            return null;
        }
        if (result.resultNow() == null && !mayDefer) {
            host.panic("status is null", "the status of a start cannot be deferred");
        }
        return result.resultNow();
    }

    /** The observer continues as an ordinary thread, whose result is dropped. */
    private <T> T deferWhileBlocked() {
        lockedNanos = Math.max(lockedNanos, 0);
        if (!defer(config.electionMax().multipliedBy(BLOCKED_TIMEOUTS_MAX))) {
            panic("status blocks", "status or entry does not return; no other thread runs during "
                    + "these calls");
        }
        return null;
    }

    /** Returns false if the status has been deferred for too long. */
    private boolean defer(Duration patience) {
        if (!canDefer(patience)) {
            return false;
        }
        long left = patience.toNanos() - lockedNanos;
        // An event must follow when the patience ends, even if no thread has a deadline.
        long end = isExcused() ? Scheduler.NEVER : incarnation.nanos() + left;
        setTimer(Math.min(end, scheduler.nextDeadline()));
        return true;
    }

    private boolean canDefer(Duration patience) {
        return mayDefer && (isExcused() || lockedNanos < patience.toNanos());
    }

    private boolean isExcused() {
        return disk.hasPendingSync() || scheduler.points.hasStalledThread();
    }

    @Override
    public Status status() throws Exception {
        return node.status();
    }

    /** A library may stop itself if it is asked for an entry of a status that is half done. */
    @Override
    public Entry entry(long index) throws Exception {
        if (Observers.hasPassedAny() && canDefer(config.electionMax())) {
            throw DEFERRED;
        }
        return node.entry(index);
    }

    @Override
    public String stacks() {
        return scheduler.stacks();
    }

    // ---- events ----

    @Override
    public void receive(int from, byte[] packet) {
        handle("receive", host.eventNanos() < listensAt ? null : () -> node.receive(from, packet));
    }

    @Override
    public void timer(long timer) {
        if (timer == TIMER) {
            timerDeadline = Scheduler.NEVER;
        }
        handle("timer", timer == TIMER ? null : () -> node.timer(timer));
    }

    @Override
    public void synced(long token) {
        handle("synced", () -> disk.synced(token));
    }

    @Override
    public void propose(long request, byte[] command) {
        handle("propose", () -> node.propose(request, command));
    }

    @Override
    public void compact() {
        handle("compact", () -> node.compact());
    }

    @Override
    public void read(long request) {
        handle("read", () -> node.read(request));
    }

    @Override
    public void openSession(long request) {
        handle("openSession", () -> node.openSession(request));
    }

    @Override
    public void change(long request, Members wanted, boolean isJoint) {
        handle("change", () -> node.change(request, wanted, isJoint));
    }

    @Override
    public void transfer(long request, int target) {
        handle("transfer", () -> node.transfer(request, target));
    }

    @Override
    public void disconnectedFrom(int peer) {
        handle("disconnectedFrom",
                () -> Instance.as(node, DisconnectHandler.class).disconnectedFrom(peer));
    }

    @Override
    public void beginShutdown() {
        handle("beginShutdown", () -> Instance.as(node, ShutdownHandler.class).beginShutdown());
    }

    @Override
    public void stop() {
        incarnation.crash();
    }
}
