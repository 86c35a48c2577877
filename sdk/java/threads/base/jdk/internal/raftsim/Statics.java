package jdk.internal.raftsim;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The static fields of a node's classes. Each incarnation has an array for each class, and runs the
 * class's initializer again. A class loader for each incarnation would have the same effect, but
 * the JVM would then compile all code again at every start.
 */
public final class Statics {
    private static Classes classes;

    private Statics() {}

    /** The classes whose static fields have been moved here, by their numbers. */
    public interface Classes {
        /** Returns the name of a class. */
        String name(int id);

        /** Returns its fields with their default values. */
        Object[] newFields(int id);

        /** Runs the initializers of its superclass and of itself. */
        void initialize(int id) throws Throwable;
    }

    /** What a thread had before it began the initializer of a class. */
    record Initializer(Initializer outer, boolean isShared, Incarnation incarnation,
            SplittableRandom random, long randomState) {}

    /** It must precede the first use of such a class. */
    public static void setClasses(Classes all) {
        classes = all;
    }

    /** Returns the running node's static fields of a class, which it initializes on first use. */
    public static Object[] of(int id) {
        Object[][] all = Scheduler.running.incarnation.statics;
        Object[] fields = id < all.length ? all[id] : null;
        return fields != null ? fields : initialize(id);
    }

    private static Object[] initialize(int id) {
        Incarnation incarnation = Incarnation.current();
        if (id >= incarnation.statics.length) {
            incarnation.statics = Arrays.copyOf(incarnation.statics, 2 * id + 1);
        }
        Object[] fields = classes.newFields(id);
        incarnation.statics[id] = fields;
        begin(false, incarnation, classes.name(id));
        try {
            classes.initialize(id);
            return fields;
        } catch (Throwable error) {
            incarnation.statics[id] = null; // The next use must fail too.
            throw error instanceof Error same ? same : new ExceptionInInitializerError(error);
        } finally {
            end();
        }
    }

    /**
     * Begins the real initializer of a shared class. It runs in whichever node needs the class
     * first, and so must neither see nor change that node.
     */
    public static void beginShared() {
        if (Scheduler.isInside()) {
            begin(true, Incarnation.setup, "shared");
        }
    }

    /** Ends {@link #beginShared}. */
    public static void endShared() {
        if (Scheduler.isInside()) {
            end();
        }
    }

    /** No other thread may see a class half initialized, so there are no preemption points. */
    private static void begin(boolean isShared, Incarnation incarnation, String stream) {
        Task task = Scheduler.running;
        task.initializer = new Initializer(task.initializer, isShared, task.incarnation,
                task.random, ThreadAccess.randomState(task.thread));
        task.atomicDepth++;
        task.incarnation = incarnation;
        long seed = (isShared ? 0 : incarnation.seed) + stream.hashCode();
        task.random = new SplittableRandom(seed);
        ThreadAccess.setRandomState(task.thread, task.random.nextLong());
    }

    private static void end() {
        Task task = Scheduler.running;
        Initializer ended = task.initializer;
        task.initializer = ended.outer();
        task.atomicDepth--;
        task.incarnation = ended.incarnation();
        task.random = ended.random();
        ThreadAccess.setRandomState(task.thread, ended.randomState());
    }
}
