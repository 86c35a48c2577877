package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;

/** The body of one thread of a node. */
public final class Task extends Continuation implements Comparable<Task> {
    private static final ContinuationScope SCOPE = new ContinuationScope("raftsim");
    private static final long HOLDER = Fields.offset(Thread.class, "holder");
    private static final long STATUS = Fields.offset(
            Fields.UNSAFE.getReference(Thread.currentThread(), HOLDER).getClass(), "threadStatus");

    // These are the JVM's encodings of Thread.State.
    static final int RUNNABLE = 0x5;
    static final int BLOCKED = 0x401;
    static final int WAITING = 0x191;
    static final int TIMED_WAITING = 0x1a1;
    static final int TERMINATED = 0x2;

    final Scheduler scheduler;
    final Thread thread;

    /** The scheduler's, except in the initializer of a shared class. */
    Incarnation incarnation;
    SplittableRandom random;

    boolean isReady;
    long deadline = Scheduler.NEVER;
    long waitNumber; // It orders equal deadlines.
    int shortWaits; // The number of consecutive ones that have expired.
    boolean isInterruptible;
    boolean hasPermit;
    Monitors.Monitor wanted; // It waits to enter this one.

    int polls; // Since it last waited.
    int atomicDepth; // If it is positive, the task has no preemption points.
    int observerDepth; // If it is positive, the task passes locks instead of waiting for them.
    boolean hasPassedLock;
    final List<Object> passedLocks = new ArrayList<>(0);
    Statics.Initializer initializer; // The innermost one that it runs, or null.

    Task(Incarnation incarnation, Thread thread) {
        super(SCOPE, Task::runThread);
        scheduler = incarnation.scheduler;
        this.incarnation = incarnation;
        this.thread = thread;
        random = incarnation.newStream(thread.getName());
        ThreadAccess.seed(thread, random);
        ThreadAccess.setBody(thread, this);
        scheduler.tasks.add(this);
    }

    /** Returns null for a real thread, and for one that has not started or has crashed. */
    static Task of(Thread thread) {
        return ThreadAccess.body(thread) instanceof Task task ? task : null;
    }

    private static void runThread() {
        Task task = Scheduler.running;
        try {
            task.thread.run();
        } catch (Throwable error) {
            task.handle(error);
        }
        task.setState(TERMINATED);
        Monitors.wakeAll(task.thread); // Thread.join waits for this.
    }

    private void handle(Throwable error) {
        try {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
        } catch (Throwable inHandler) {
            Scheduler.fail(Failure.of(inHandler));
        }
    }

    void setState(int state) {
        Fields.UNSAFE.putInt(Fields.UNSAFE.getReference(thread, HOLDER), STATUS, state);
    }

    /** Returns to the scheduler, until that resumes this task. */
    void suspend() {
        Continuation.yield(SCOPE);
    }

    /**
     * The JVM cannot suspend a real class initializer. An exception would leave the class unusable
     * in all later runs, so the process ends instead.
     */
    @Override
    protected void onPinned(Pinned reason) {
        Failure failure = scheduler.failure();
        String cause = failure == null ? "a thread waits" : failure.kind();
        Scheduler.runningThread = null;
        System.err.println("raftsim: " + cause + " in the initializer of a class that all nodes "
                + "share, which is a class of the JDK, of a logger or of raftsim.shared:");
        System.err.println(Stacks.format(new Throwable().getStackTrace()));
        Runtime.getRuntime().halt(1);
    }

    /** Returns whether this observer has passed a lock that another thread holds. */
    public boolean hasPassedLock() {
        return hasPassedLock;
    }

    @Override
    public int compareTo(Task other) {
        int order = Long.compare(deadline, other.deadline);
        return order != 0 ? order : Long.compare(waitNumber, other.waitNumber);
    }
}
