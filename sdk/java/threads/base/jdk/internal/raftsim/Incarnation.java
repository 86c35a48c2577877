package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import jdk.internal.access.SharedSecrets;

/** What a real process would own, from a node's start to its crash. */
public final class Incarnation {
    /** The ids of the JVM's own threads are smaller. */
    private static final long FIRST_THREAD_ID = 1000;
    private static final long DIRECT_GARBAGE_MAX = 256 << 20;

    private static long directBytesLow; // The least use since the last collection.

    /** That of the program's main method. The initializers of shared classes use it too. */
    static Incarnation setup;

    /** The threads. */
    public final Scheduler scheduler;

    final OpenFiles files;
    final long seed;
    long nanos;
    long wallOffsetNanos;
    long nextThreadId = FIRST_THREAD_ID;
    Object[][] statics = new Object[0][];
    final Map<Integer, Statics.Unfinished> unfinished = new HashMap<>();
    final DefaultHooks.Defaults defaults = new DefaultHooks.Defaults();
    ForkJoinPool commonPool; // It is null until its first use.
    Thread.UncaughtExceptionHandler defaultHandler;

    /** Weak references must not be cleared, because the collector's timing would affect a run. */
    final List<Object> referents = new ArrayList<>();

    private final Map<String, Object> singletons = new HashMap<>();
    private final Map<String, Integer> streamCounts = new HashMap<>();

    /** The first one is that of the main method. {@link Scheduler} explains the slack. */
    public Incarnation(long seed, Disk disk, long slackNanos) {
        this.seed = seed;
        scheduler = new Scheduler(this, slackNanos);
        files = new OpenFiles(disk);
        if (setup == null) {
            setup = this;
        }
    }

    static Incarnation current() {
        return Scheduler.running.incarnation;
    }

    /** Returns the monotonic clock. */
    public long nanos() {
        return nanos;
    }

    /** Passes the stores to mapped files on to the disk, where they survive a process crash. */
    public void writeBackMappings() {
        files.mappings.writeBack();
    }

    /** Frees what the collector cannot. No finally block runs. */
    public void crash() {
        scheduler.dropTasks();
        files.mappings.free();
        // The JDK's caches may still refer to an object of the node, and so to this one.
        statics = null;
        unfinished.clear();
        commonPool = null;
        referents.clear();
        singletons.clear();
        collectDirectBuffers();
    }

    /** Direct buffers take no room in the heap, so those of dead nodes would pile up. */
    private static void collectDirectBuffers() {
        long used = SharedSecrets.getJavaNioAccess().getDirectBufferPool().getMemoryUsed();
        directBytesLow = Math.min(directBytesLow, used);
        if (used - directBytesLow > DIRECT_GARBAGE_MAX) {
            System.gc();
            directBytesLow = used;
        }
    }

    /**
     * Returns the next random source of that name. A failure shrinks well only if the removal of
     * an event leaves other choices alone, so there is no common source.
     */
    SplittableRandom newStream(String name) {
        int count = streamCounts.getOrDefault(name, 0);
        streamCounts.put(name, count + 1);
        long key = (long) name.hashCode() << Integer.SIZE | count;
        return new SplittableRandom(seed ^ new SplittableRandom(key).nextLong());
    }

    /** Returns the running node's copy of an object that only the main method may change. */
    public static <T> T copyOf(String name, T original, UnaryOperator<T> copier) {
        return current() == setup ? original
                : current().singleton(name, () -> copier.apply(original));
    }

    /** Returns this incarnation's version of a static field of the JDK. */
    @SuppressWarnings("unchecked")
    <T> T singleton(String name, Supplier<T> factory) {
        Object value = singletons.get(name);
        if (value == null) {
            value = factory.get();
            singletons.put(name, value);
        }
        return (T) value;
    }
}
