package java.lang;

import java.util.SplittableRandom;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/** Gives raftsim's scheduler the members of {@link Thread} that only this package can reach. */
public final class ThreadAccess {
    private ThreadAccess() {}

    /** Runs a continuation until it yields, with another object as the current thread. */
    @ChangesCurrentThread
    public static void runAs(Thread thread, Continuation body) {
        Thread carrier = Thread.currentCarrierThread();
        carrier.setCurrentThread(thread);
        try {
            body.run();
        } finally {
            carrier.setCurrentThread(carrier);
        }
    }

    /** Returns the continuation of {@link #setBody}, or null. */
    public static Continuation body(Thread thread) {
        return thread.getContinuation();
    }

    /** Uses a field that is free in a thread that the JVM never starts. */
    public static void setBody(Thread thread, Continuation body) {
        thread.setContinuation(body);
    }

    /** Reads the flag, without the method that a subclass may override. */
    public static boolean isInterrupted(Thread thread) {
        return thread.interrupted;
    }

    /** Seeds the thread's ThreadLocalRandom, for which 0 would mean that it has no seed yet. */
    public static void seed(Thread thread, SplittableRandom random) {
        thread.threadLocalRandomSeed = random.nextLong();
        thread.threadLocalRandomProbe = random.nextInt() | 1;
        thread.threadLocalRandomSecondarySeed = random.nextInt() | 1;
    }

    /** Returns the state of the thread's ThreadLocalRandom. */
    public static long randomState(Thread thread) {
        return thread.threadLocalRandomSeed;
    }

    /** Restores the result of {@link #randomState}. */
    public static void setRandomState(Thread thread, long state) {
        thread.threadLocalRandomSeed = state;
    }

    /** Returns the number with which the thread selects a queue of a ForkJoinPool. */
    public static int probe(Thread thread) {
        return thread.threadLocalRandomProbe;
    }

    /** Replaces the result of {@link #probe}. */
    public static void setProbe(Thread thread, int probe) {
        thread.threadLocalRandomProbe = probe;
    }
}
