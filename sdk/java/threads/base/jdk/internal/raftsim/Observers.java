package jdk.internal.raftsim;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * An observer reads a node without affecting its schedule: it reports the status, or formats a log
 * line that only a traced run has. It has no preemption points, and passes a lock that another
 * thread holds. So it always finishes, and releases the locks that it did take.
 */
public final class Observers {
    private static final String LOCK = "java.util.concurrent.locks.ReentrantLock";
    private static final String READ = "java.util.concurrent.locks.ReentrantReadWriteLock$ReadLock";
    private static final String WRITE =
            "java.util.concurrent.locks.ReentrantReadWriteLock$WriteLock";

    private Observers() {}

    /** Makes the running thread an observer, until {@link #end}. */
    public static void begin() {
        if (Scheduler.isInside()) {
            Scheduler.running.atomicDepth++;
            Scheduler.running.observerDepth++;
        }
    }

    /** Ends {@link #begin}. */
    public static void end() {
        if (Scheduler.isInside()) {
            Scheduler.running.atomicDepth--;
            Scheduler.running.observerDepth--;
        }
    }

    static void pass(Object lock) {
        Task task = Scheduler.running;
        task.passedLocks.add(lock);
        // A log line within the status must not defer it only in a traced run.
        task.hasPassedLock |= task.observerDepth == 1;
    }

    /** Returns whether the running thread has passed this lock, and forgets that. */
    static boolean leave(Object lock) {
        int index = indexOf(lock);
        if (index >= 0) {
            Scheduler.running.passedLocks.remove(index);
        }
        return index >= 0;
    }

    private static int indexOf(Object lock) {
        List<Object> passed = Scheduler.running.passedLocks;
        int index = passed.size() - 1;
        while (index >= 0 && passed.get(index) != lock) {
            index--;
        }
        return index;
    }

    /** Returns whether the running thread has passed a lock since it began. */
    public static boolean hasPassedAny() {
        return Scheduler.running.hasPassedLock;
    }

    /** The condition of the hooks that take a lock. */
    public static boolean isObserver() {
        return Scheduler.isInside() && Scheduler.running.observerDepth > 0;
    }

    /** The condition of the hooks that concern a lock which was passed. */
    public static boolean hasPassed(Object lock) {
        return Scheduler.isInside() && indexOf(lock) >= 0;
    }

    @Replaces(in = {LOCK, READ, WRITE}, names = {"lock", "lockInterruptibly"}, when = "isObserver")
    public static void lock(Object lock) {
        if (!((Lock) lock).tryLock()) {
            pass(lock);
        }
    }

    @Replaces(in = {LOCK, READ, WRITE}, when = "isObserver")
    public static boolean tryLock(Object lock, long timeout, TimeUnit unit) {
        lock(lock);
        return true;
    }

    @Replaces(in = {LOCK, READ, WRITE}, when = "hasPassed")
    public static void unlock(Object lock) {
        leave(lock);
    }

    @Replaces(in = {LOCK, WRITE}, when = "hasPassed")
    public static boolean isHeldByCurrentThread() {
        return true;
    }
}
