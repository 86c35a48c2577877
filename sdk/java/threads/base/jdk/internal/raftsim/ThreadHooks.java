package jdk.internal.raftsim;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.internal.misc.InnocuousThread;

/** Gives a node's threads to its scheduler. All of java.util.concurrent builds on these hooks. */
public final class ThreadHooks {
    private static final String THREAD = "java.lang.Thread";
    private static final String UNSAFE = "jdk.internal.misc.Unsafe";
    private static final String POOL = "java.util.concurrent.ForkJoinPool";
    private static final int NO_INHERIT_THREAD_LOCALS = 4; // As in java.lang.Thread.

    private ThreadHooks() {}

    /** The JDK starts some helpers on first use, such as its cleaner, which serve the whole JVM. */
    public static boolean belongsToNode(Thread thread) {
        return Scheduler.isInside() && !(thread instanceof InnocuousThread);
    }

    /** Returns whether a thread is one of a node that has not crashed. */
    public static boolean isSimulated(Thread thread) {
        return Task.of(thread) != null;
    }

    /** The same, for the arguments of Unsafe.unpark. */
    public static boolean targetIsSimulated(Object unsafe, Object thread) {
        return thread instanceof Thread target && isSimulated(target);
    }

    @Replaces(in = THREAD, when = "belongsToNode")
    public static void start0(Thread thread) {
        Task parent = Scheduler.running;
        if (parent.initializer != null && parent.initializer.isShared()) {
            ProcessHooks.refuse();
        }
        // The threads of the main method's incarnation do not run once the nodes have started.
        parent.incarnation.scheduler.start(thread);
    }

    @Replaces(in = THREAD, when = "isSimulated")
    public static boolean alive(Thread thread) {
        return !Task.of(thread).isDone();
    }

    @Replaces(in = THREAD, when = "isSimulated")
    public static void interrupt0(Thread thread) {
        Task task = Task.of(thread);
        if (task.isInterruptible) {
            task.scheduler.wake(task);
        }
    }

    @Replaces(in = THREAD)
    public static void sleepNanos0(long nanos) throws InterruptedException {
        Incarnation incarnation = Incarnation.current();
        long end = incarnation.nanos + Math.min(nanos, Scheduler.NEVER / 2);
        if (nanos == 0) {
            Points.yieldToOthers();
        }
        while (!Thread.interrupted()) {
            if (incarnation.nanos >= end) {
                return;
            }
            Scheduler.running.scheduler.blockInterruptibly(end - incarnation.nanos);
        }
        throw new InterruptedException("sleep interrupted");
    }

    @Replaces(in = THREAD)
    public static void yield0() {
        Points.yieldToOthers();
    }

    @Replaces(in = UNSAFE)
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        Task task = Scheduler.running;
        long nanos = time == 0 ? Scheduler.NEVER : time;
        if (isAbsolute) {
            long millis = Math.max(time, 0) - ClockHooks.currentTimeMillis();
            nanos = Math.min(millis, Scheduler.NEVER / 1_000_000) * 1_000_000;
        }
        if (!task.hasPermit && nanos > 0) {
            task.scheduler.blockInterruptibly(nanos);
        }
        task.hasPermit = false;
    }

    @Replaces(in = UNSAFE, when = "targetIsSimulated")
    public static void unpark(Object unsafe, Object thread) {
        Task.of((Thread) thread).hasPermit = true;
        interrupt0((Thread) thread); // Sleeps and waits tolerate an early end.
    }

    @Replaces(in = THREAD)
    public static boolean holdsLock(Object object) {
        return Monitors.isHeld(object);
    }

    @Replaces(in = THREAD, when = "isSimulated")
    public static StackTraceElement[] asyncGetStackTrace(Thread thread) {
        return Stacks.of(Task.of(thread));
    }

    @Replaces(in = THREAD)
    public static Thread[] getThreads() {
        return Scheduler.running.scheduler.tasks.stream().map(task -> task.thread)
                .toArray(Thread[]::new);
    }

    @Replaces(in = THREAD)
    public static StackTraceElement[][] dumpThreads(Thread[] threads) {
        return Arrays.stream(threads).map(Thread::getStackTrace)
                .toArray(StackTraceElement[][]::new);
    }

    @Replaces(in = THREAD)
    public static void setNativeName() {}

    /** The registry only serves thread dumps, and is slow without identity hash codes. */
    @Replaces(in = "jdk.internal.vm.ThreadContainers",
            names = {"registerContainer", "deregisterContainer"})
    public static void skipRegistry() {}

    /** A virtual thread would need the JDK's own scheduler, and an ordinary one is as cheap. */
    @Replaces(in = "java.lang.ThreadBuilders")
    public static Thread newVirtualThread(Object scheduler, String name, int flags, Runnable body) {
        boolean inherits = (flags & NO_INHERIT_THREAD_LOCALS) == 0;
        Thread thread = new Thread(null, body, name == null ? "" : name, 0, inherits);
        thread.setDaemon(true);
        return thread;
    }

    // ---- exceptions that end a thread ----

    @Replaces(in = THREAD)
    public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
        Incarnation.current().defaultHandler = handler;
    }

    @Replaces(in = THREAD)
    public static Thread.UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
        Thread.UncaughtExceptionHandler own = Incarnation.current().defaultHandler;
        return own != null ? own : (_, error) -> Scheduler.fail(Failure.of(error));
    }

    // ---- the JDK's static state, of which each node needs its own ----

    @Replaces(in = {POOL, "java.util.concurrent.CompletableFuture"},
            names = {"common", "ASYNC_POOL"})
    public static ForkJoinPool commonPool() {
        Incarnation incarnation = Incarnation.current();
        if (incarnation.commonPool == null) {
            incarnation.commonPool = new ForkJoinPool(2);
        }
        return incarnation.commonPool;
    }

    /** The condition of the hooks that keep the common pool from ending. */
    public static boolean isCommon(ForkJoinPool pool) {
        return Scheduler.isInside() && pool == Incarnation.current().commonPool;
    }

    @Replaces(in = POOL, names = {"shutdown", "close"}, when = "isCommon")
    public static void keepRunning() {}

    @Replaces(in = POOL, when = "isCommon")
    public static List<Runnable> shutdownNow() {
        return List.of();
    }

    @Replaces(in = POOL, when = "isCommon")
    public static boolean awaitTermination(ForkJoinPool pool, long timeout, TimeUnit unit) {
        pool.awaitQuiescence(timeout, unit);
        return false;
    }

    @Replaces(in = "java.lang.Thread$ThreadIdentifiers", names = "next")
    public static long nextThreadId() {
        return owner().nextThreadId++; // The values of ThreadLocalRandom depend on it.
    }

    @Replaces(in = "java.lang.Thread$ThreadNumbering", names = "next")
    public static int nextThreadNumber() {
        return counter("threads", 0).getAndIncrement();
    }

    @Replaces(in = POOL)
    public static int getAndAddPoolIds(int delta) {
        return counter("fork-join pools", 0).getAndAdd(delta);
    }

    @Replaces(in = "java.util.concurrent.Executors$DefaultThreadFactory")
    public static AtomicInteger poolNumber() {
        return counter("pools", 1);
    }

    @Replaces(in = "java.util.Timer")
    public static AtomicInteger nextSerialNumber() {
        return counter("timers", 0);
    }

    private static AtomicInteger counter(String name, int first) {
        return owner().singleton(name, () -> new AtomicInteger(first));
    }

    /** An initializer of the JDK runs only in the first node that needs it, so it counts apart. */
    private static Incarnation owner() {
        return ProcessHooks.isInJdkInitializer() ? Incarnation.setup : Incarnation.current();
    }
}
