package jdk.internal.raftsim;

/** Initializes a class in the running node wherever the JDK would initialize it in the JVM. */
public final class ClassHooks {
    private static final String CLASS = "java.lang.Class";

    private ClassHooks() {}

    /** The condition of {@link #forName0}. */
    public static boolean initializes(String name, boolean initializes, ClassLoader loader) {
        return initializes && loader != null && Scheduler.isInside();
    }

    @Replaces(in = CLASS, when = "initializes")
    public static Class<?> forName0(String name, boolean initializes, ClassLoader loader)
            throws ClassNotFoundException {
        Class<?> type = Class.forName(name, false, loader);
        Fields.UNSAFE.ensureClassInitialized(type);
        Statics.initialize(type);
        return type;
    }

    @Replaces(in = "java.lang.invoke.MethodHandles$Lookup", precedes = true)
    public static void ensureInitialized(Object lookup, Class<?> type) {
        Statics.initialize(type);
    }

    /** The JDK caches the constants, and so would initialize the enum only in the first node. */
    @Replaces(in = CLASS, names = {"getEnumConstantsShared", "enumConstantDirectory"},
            precedes = true)
    public static void initializeEnum(Class<?> type) {
        if (type.isEnum()) {
            Statics.initialize(type);
        }
    }
}
