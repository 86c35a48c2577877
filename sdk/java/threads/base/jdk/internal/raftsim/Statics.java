package jdk.internal.raftsim;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The static fields of a node's classes. Each incarnation has an array for each class, and runs the
 * class's initializer again. A class loader for each incarnation would have the same effect, but
 * the JVM would then compile all code again at every start.
 *
 * <p>The JDK and shared classes cache the constants of an enum, so all incarnations construct them
 * in the same objects. Their instance fields are therefore here too.
 */
public final class Statics {
    private static Classes classes;

    private Statics() {}

    /** The loader of the classes whose fields have been moved here. */
    public interface Classes {
        /** Returns the table with this number. */
        Table table(int id);

        /** Returns the table of one of its classes, or null. */
        Table table(Class<?> type);
    }

    /** The moved fields and the initializer of one class. */
    public interface Table {
        /** Returns its number. */
        int id();

        /** Returns the internal name of the class. */
        String name();

        /** Returns whether this field has been moved. */
        boolean contains(String field);

        /** Returns a handle that reaches the running node's copy of a moved field. */
        VarHandle handle(String field);

        /** Returns the fields with their default values. */
        Object[] newFields();

        /** Runs the initializers of its supertypes and of itself. */
        void initialize() throws Throwable;
    }

    /** A class whose initializer has failed, or is running and holds this object's monitor. */
    static final class Unfinished {
        final Object[] fields;
        Throwable error;

        Unfinished(Object[] fields) {
            this.fields = fields;
        }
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

    /** The same for the fields of an enum's constants, which do not wait for its initializer. */
    public static Object[] ofConstants(int id) {
        Map<Integer, Unfinished> all = Incarnation.current().unfinished;
        return !all.isEmpty() && all.get(id) instanceof Unfinished type ? type.fields : of(id);
    }

    /** Returns whether each incarnation has its own copy of a field. */
    public static boolean isMoved(Class<?> type, String field) {
        return table(type) instanceof Table table && table.contains(field);
    }

    /** Returns {@link Table#handle}. */
    public static VarHandle handle(Class<?> type, String field) {
        return table(type).handle(field);
    }

    private static Table table(Class<?> type) {
        return type.getClassLoader() instanceof Classes loader ? loader.table(type) : null;
    }

    static void initialize(Class<?> type) {
        if (table(type) instanceof Table table) {
            of(table.id());
        }
    }

    /** Follows JLS 12.4.2: other threads wait, recursion does not, and a failure is final. */
    private static Object[] initialize(int id) {
        Table table = classes.table(id);
        Unfinished type = Incarnation.current().unfinished.get(id);
        if (type == null) {
            return runInitializer(table);
        }
        Monitors.enter(type);
        Monitors.exit(type);
        if (type.error != null) {
            throw (Error) new NoClassDefFoundError("Could not initialize class "
                    + table.name().replace('/', '.')).initCause(type.error);
        }
        return type.fields;
    }

    private static Object[] runInitializer(Table table) {
        Incarnation incarnation = Incarnation.current();
        Unfinished type = new Unfinished(table.newFields());
        incarnation.unfinished.put(table.id(), type);
        Monitors.enter(type);
        begin(false, incarnation, table.name());
        try {
            table.initialize();
        } catch (Throwable error) {
            type.error = error;
            throw error instanceof Error same ? same : new ExceptionInInitializerError(error);
        } finally {
            end();
            Monitors.exit(type);
        }
        incarnation.unfinished.remove(table.id());
        if (table.id() >= incarnation.statics.length) {
            incarnation.statics = Arrays.copyOf(incarnation.statics, 2 * table.id() + 1);
        }
        incarnation.statics[table.id()] = type.fields;
        return type.fields;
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

    /** A traced run may initialize a class sooner, so an initializer has no preemption points. */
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
