package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs the threads of one incarnation, one at a time, until all of them wait.
 *
 * <p>A timer wheel wakes every millisecond, mostly for nothing, and an event for each tick would
 * dominate a run. So a thread that keeps waiting for short times is a <i>ticker</i>, whose deadline
 * may pass by the <i>slack</i> without an event. The next event first runs the missed ticks, each
 * with the clock at its deadline. The thread sees exact times, and only its effects are late.
 */
public final class Scheduler {
    /** The deadline of a node whose threads all wait without one. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int SWITCHES_MAX = 1_000_000;
    private static final int THREADS_MAX = 10_000;
    private static final int TICKER_WAITS = 8;

    static Task running;
    static Thread runningThread;

    /** The preemption points of this event. */
    public final Points points = new Points();

    final Set<Task> tasks = new LinkedHashSet<>();
    final List<Monitors.Monitor> monitors = new ArrayList<>(); // Only those in use.

    private final Incarnation incarnation;
    private final long slackNanos;
    private final List<Task> ready = new ArrayList<>();
    private final TreeSet<Task> timed = new TreeSet<>();
    private SplittableRandom shuffle; // Null: first in, first out.
    private long waitCount;
    private boolean hasNewLockWait;
    private Failure failure;

    /** The code of a thread that the runtime starts. */
    public interface Body {
        /** Runs in that thread. */
        void run() throws Throwable;
    }

    Scheduler(Incarnation incarnation, long slackNanos) {
        this.incarnation = incarnation;
        this.slackNanos = slackNanos;
    }

    /** Returns whether the caller is a thread of a node. */
    public static boolean isInside() {
        return runningThread != null && Thread.currentThread() == runningThread;
    }

    /** Calls the runtime's own code with the real JDK, and without an effect on the node. */
    public static <T> T outside(Supplier<T> work) {
        Thread thread = runningThread;
        runningThread = null;
        try {
            return work.get();
        } finally {
            runningThread = thread;
        }
    }

    // ---- for the event loop ----

    /**
     * Runs the missed ticks, sets the clocks, and wakes the threads whose deadline has come.
     *
     * @param order the seed of the order of the threads from now on; 0 is first in, first out
     */
    public void advance(long nanos, long wallOffsetNanos, long order) {
        incarnation.wallOffsetNanos = wallOffsetNanos;
        shuffle = order == 0 ? null : new SplittableRandom(incarnation.seed ^ order);
        while (failure == null && !timed.isEmpty() && isTicker(timed.first())
                && timed.first().deadline < nanos) {
            // A node that was paused must see its clock jump.
            setClock(Math.max(timed.first().deadline, nanos - slackNanos));
            runUntilIdle();
        }
        setClock(nanos);
    }

    private void setClock(long nanos) {
        incarnation.nanos = Math.max(incarnation.nanos, nanos);
        while (!timed.isEmpty() && timed.first().deadline <= incarnation.nanos) {
            Task task = timed.first();
            int shortWaits = task.shortWaits;
            wake(task);
            task.shortWaits = shortWaits;
        }
    }

    /** Adds a thread for the next {@link #runUntilIdle}. Whatever it throws ends the node. */
    public void spawn(String name, Body body) {
        wake(newTask(name, () -> {
            try {
                body.run();
            } catch (Throwable error) {
                fail(Failure.of(error));
            }
        }));
    }

    /** Runs threads until all wait, or the node fails. */
    public void runUntilIdle() {
        for (int switches = 0; failure == null && !ready.isEmpty(); switches++) {
            if (switches == SWITCHES_MAX) {
                failure = new Failure("busy loop", "the threads wake each other without end");
                return;
            }
            resume(ready.remove(select(ready.size())));
        }
        if (failure == null && hasNewLockWait) {
            hasNewLockWait = false;
            failure = Deadlocks.find(tasks);
        }
    }

    /** Runs only this thread, as an observer (see {@link Observers}), until it ends or waits. */
    public Task observe(Runnable body) {
        Task task = newTask("status", body);
        task.atomicDepth = 1;
        task.observerDepth = 1;
        resume(task);
        task.observerDepth = 0; // If it continues later, it must obey the locks.
        return task;
    }

    /** Returns the time at which the node needs its next event. */
    public long nextDeadline() {
        long next = ready.isEmpty() ? NEVER : incarnation.nanos;
        for (Task task : timed) {
            if (task.deadline >= next) {
                break;
            }
            next = Math.min(next, task.deadline + (isTicker(task) ? slackNanos : 0));
        }
        return next;
    }

    /** Returns what has ended the node, or null. */
    public Failure failure() {
        return failure;
    }

    /** Says where the threads wait. */
    public String stacks() {
        return Stacks.describe(tasks);
    }

    void dropTasks() {
        for (Task task : tasks) {
            ThreadAccess.setBody(task.thread, null);
        }
        tasks.clear();
        ready.clear();
        timed.clear();
        monitors.clear();
    }

    private boolean isTicker(Task task) {
        return task.shortWaits >= TICKER_WAITS;
    }

    private Task newTask(String name, Runnable body) {
        Thread thread = new Thread(null, body, name, 0, false);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        Fields.setLong(thread, "tid", incarnation.nextThreadId++);
        return new Task(incarnation, thread);
    }

    private void resume(Task task) {
        task.isReady = false;
        task.setState(Task.RUNNABLE);
        running = task;
        runningThread = task.thread;
        ThreadAccess.runAs(task.thread, task);
        runningThread = null;
        if (task.isDone()) {
            tasks.remove(task);
        }
    }

    // ---- for the running thread ----

    void start(Thread thread) {
        if (tasks.size() >= THREADS_MAX) {
            fail(new Failure("too many threads", "raftsim allows a node " + THREADS_MAX));
        }
        Task task = new Task(incarnation, thread);
        task.setState(Task.RUNNABLE);
        wake(task);
    }

    void wake(Task task) {
        if (task.isReady) {
            return;
        }
        if (task.deadline != NEVER) {
            timed.remove(task);
            task.deadline = NEVER;
        }
        task.shortWaits = 0;
        task.isReady = true;
        ready.add(task);
    }

    /** Suspends the running thread until it is woken, or for at most this time. */
    void block(long nanos, int state) {
        Task task = running;
        // The sum must not overflow, also with the slack.
        if (nanos < NEVER / 2) {
            task.deadline = incarnation.nanos + nanos;
            task.waitNumber = waitCount++;
            task.shortWaits = nanos < slackNanos ? Math.min(task.shortWaits + 1, TICKER_WAITS) : 0;
            timed.add(task);
        } else if (Deadlocks.holder(task) != null) {
            hasNewLockWait = true;
        }
        task.polls = 0;
        task.setState(state);
        task.suspend();
    }

    /** Blocks like {@link #block}, but an interrupt or an unpark also ends the wait. */
    void blockInterruptibly(long nanos) {
        Task task = running;
        if (ThreadAccess.isInterrupted(task.thread)) {
            return;
        }
        task.isInterruptible = true;
        block(nanos, nanos == NEVER ? Task.WAITING : Task.TIMED_WAITING);
        task.isInterruptible = false;
    }

    /** Selects one of several threads, as the schedule of this event says. */
    int select(int count) {
        return shuffle == null ? 0 : shuffle.nextInt(count);
    }

    /** Ends the running node. It does not return, so the node's code cannot catch the failure. */
    public static void fail(Failure cause) {
        if (running.scheduler.failure == null) {
            running.scheduler.failure = cause;
        }
        running.suspend();
    }
}
