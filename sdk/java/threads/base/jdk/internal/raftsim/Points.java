package jdk.internal.raftsim;

import java.util.function.Consumer;

/** The preemption points in a node's code, at which a thread may be delayed. */
public final class Points {
    /** A thread that does this much without a wait is polling, so time must pass for it. */
    private static final int POLLS_MAX = 50_000;
    private static final int POLLS_AFTER_SLEEP = 1000;
    private static final int POLLS_PER_YIELD = 200;
    private static final long POLL_SLEEP_NANOS = 1_000_000;

    private long untilStall; // Including the point of the stall; 0: there is none.
    private long stallNanos;
    private Consumer<String> trace;
    private int stalledCount;

    Points() {}

    /** Delays the thread that reaches the nth point from now. The trace may be null. */
    public void setStall(long point, long nanos, Consumer<String> trace) {
        untilStall = point;
        stallNanos = nanos;
        this.trace = trace;
    }

    /** Returns whether the point of the stall has not been reached, and cancels it. */
    public boolean cancelStall() {
        boolean wasPending = untilStall > 0;
        untilStall = 0;
        return wasPending;
    }

    /** Returns whether a thread is delayed. */
    public boolean hasStalledThread() {
        return stalledCount > 0;
    }

    /** Precedes a lock, an access of a volatile field, and a call on a concurrent object. */
    public static void point() {
        if (!Scheduler.isInside() || Scheduler.running.atomicDepth > 0) {
            return;
        }
        Task task = Scheduler.running;
        Points points = task.scheduler.points;
        if (points.untilStall > 0 && --points.untilStall == 0) {
            points.stall(task);
        }
        count(task, 1);
    }

    /** Precedes a call whose declared type does not say whether it synchronizes. */
    public static void pointIfConcurrent(Object receiver) {
        if (Scheduler.isInside() && Scheduler.running.atomicDepth == 0
                && Receivers.isConcurrent(receiver)) {
            point();
        }
    }

    /** Precedes a read of a clock or of a thread's state. */
    public static void poll() {
        if (Scheduler.isInside() && Scheduler.running.atomicDepth == 0) {
            count(Scheduler.running, 1);
        }
    }

    /** Lets the other threads run first. */
    static void yieldToOthers() {
        Task task = Scheduler.running;
        if (task.atomicDepth == 0) {
            task.scheduler.wake(task);
            task.suspend();
            count(task, POLLS_PER_YIELD);
        }
    }

    private static void count(Task task, int polls) {
        task.polls += polls;
        if (task.polls > POLLS_MAX) {
            task.scheduler.block(POLL_SLEEP_NANOS, Task.RUNNABLE);
            task.polls = POLLS_MAX - POLLS_AFTER_SLEEP;
        }
    }

    private void stall(Task task) {
        if (trace != null) {
            String place = Stacks.place(new Throwable().getStackTrace());
            trace.accept("stall of " + stallNanos / 1000 + "us in " + place);
        }
        stalledCount++;
        task.shortWaits = 0; // The checks allow for this delay, but not for a longer one.
        task.scheduler.block(stallNanos, Task.RUNNABLE);
        stalledCount--;
    }
}
