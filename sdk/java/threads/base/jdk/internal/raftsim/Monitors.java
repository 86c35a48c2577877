package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Replaces {@code synchronized}, {@code wait} and {@code notify} in a node's classes, and in those
 * of the JDK that wait or call back under a monitor. A real monitor would block the one real thread
 * that runs all nodes. The JVM's own threads share no such object with it, so outside a node these
 * monitors exclude nothing.
 */
public final class Monitors {
    private Monitors() {}

    static final class Monitor {
        final Object object;
        final List<Task> entering = new ArrayList<>(0);
        final List<Task> waiting = new ArrayList<>(0);
        Task owner;
        int depth;

        Monitor(Object object) {
            this.object = Objects.requireNonNull(object);
        }
    }

    /** Few monitors are in use at a time, and all objects have the same identity hash code. */
    private static Monitor find(Object object) {
        List<Monitor> all = Scheduler.running.scheduler.monitors;
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).object == object) {
                return all.get(i);
            }
        }
        return null;
    }

    /** Replaces the instruction monitorenter. */
    public static void enter(Object object) {
        if (!Scheduler.isInside()) {
            return;
        }
        Task task = Scheduler.running;
        Monitor monitor = find(object);
        while (monitor != null && monitor.owner != null && monitor.owner != task) {
            // An initializer would keep for good what it has read of a half-initialized class.
            boolean mustWait = task.initializer != null && object instanceof Statics.Unfinished;
            if (task.observerDepth > 0 && !mustWait) {
                Observers.pass(object);
                return;
            }
            monitor.entering.add(task);
            task.wanted = monitor;
            task.scheduler.block(Scheduler.NEVER, Task.BLOCKED);
            task.wanted = null;
            monitor = find(object);
        }
        if (monitor == null) {
            monitor = new Monitor(object);
            task.scheduler.monitors.add(monitor);
        }
        monitor.owner = task;
        monitor.depth++;
    }

    /** Replaces the instruction monitorexit. */
    public static void exit(Object object) {
        if (!Scheduler.isInside() || Observers.leave(object)) {
            return;
        }
        Monitor monitor = owned(object);
        if (--monitor.depth > 0) {
            return;
        }
        Scheduler scheduler = monitor.owner.scheduler;
        monitor.owner = null;
        wake(monitor.entering);
        if (monitor.waiting.isEmpty()) {
            scheduler.monitors.remove(scheduler.monitors.lastIndexOf(monitor));
        }
    }

    /**
     * Enters a monitor in code that all nodes share. Each node has its own state of the monitor,
     * so a delay under it would show half-changed data to the other nodes.
     */
    public static void enterShared(Object object) {
        if (Scheduler.isInside()) {
            enter(object);
            Scheduler.running.atomicDepth++;
        }
    }

    /** Ends {@link #enterShared}. */
    public static void exitShared(Object object) {
        if (Scheduler.isInside()) {
            Scheduler.running.atomicDepth--;
            exit(object);
        }
    }

    /** Replaces {@link Object#wait()}. */
    public static void monitorWait(Object object) throws InterruptedException {
        monitorWait(object, 0, 0);
    }

    /** Replaces {@link Object#wait(long)}. */
    public static void monitorWait(Object object, long millis) throws InterruptedException {
        monitorWait(object, millis, 0);
    }

    /** Replaces {@link Object#wait(long, int)}. */
    public static void monitorWait(Object object, long millis, int nanos)
            throws InterruptedException {
        if (millis < 0 || nanos < 0 || nanos > 999_999) {
            throw new IllegalArgumentException("timeout value is out of range");
        }
        if (!Scheduler.isInside()) {
            Thread.sleep(1); // A wait may end spuriously.
            return;
        }
        Task task = Scheduler.running;
        Monitor monitor = owned(object);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        int depth = monitor.depth;
        monitor.waiting.add(task);
        monitor.depth = 1;
        exit(object);
        boolean isEndless = millis == 0 && nanos == 0 || millis > Scheduler.NEVER / 2_000_000;
        task.scheduler.blockInterruptibly(isEndless ? Scheduler.NEVER : millis * 1_000_000 + nanos);
        // A thread that already waits for the monitor must not use up a later notification.
        boolean wasNotified = !monitor.waiting.remove(task);
        enter(object);
        owned(object).depth = depth;
        if (!wasNotified && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Replaces {@link Object#notify}. */
    public static void monitorNotify(Object object) {
        if (Scheduler.isInside()) {
            List<Task> waiting = owned(object).waiting;
            Scheduler scheduler = Scheduler.running.scheduler;
            if (!waiting.isEmpty()) {
                scheduler.wake(waiting.remove(scheduler.select(waiting.size())));
            }
        }
    }

    /** Replaces {@link Object#notifyAll}. */
    public static void monitorNotifyAll(Object object) {
        if (Scheduler.isInside()) {
            wake(owned(object).waiting);
        }
    }

    /** Notifies all without holding the monitor. */
    static void wakeAll(Object object) {
        Monitor monitor = find(object);
        if (monitor != null) {
            wake(monitor.waiting);
        }
    }

    static boolean isHeld(Object object) {
        Monitor monitor = find(Objects.requireNonNull(object));
        return monitor != null && monitor.owner == Scheduler.running || Observers.hasPassed(object);
    }

    private static Monitor owned(Object object) {
        Monitor monitor = find(object);
        if (monitor == null || monitor.owner != Scheduler.running) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return monitor;
    }

    private static void wake(List<Task> tasks) {
        for (int i = 0; i < tasks.size(); i++) {
            tasks.get(i).scheduler.wake(tasks.get(i));
        }
        tasks.clear();
    }
}
