import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Future;

/** The initialization of classes (JLS 12.4), enums, and reflection on their fields. */
final class ClassProbes {
    private static final List<Object> ORDER = new ArrayList<>();
    private static final List<Kind> KINDS = new ArrayList<>();
    private static int tries;

    private ClassProbes() {}

    private interface Slow {
        String VALUE = Probes.slowly("ready");
    }

    static Object otherThreadsWait() throws Exception {
        Future<String> other = Probes.start(() -> Slow.VALUE);
        return Slow.VALUE + other.get();
    }

    private interface Broken {
        int VALUE = 1 / Probes.slowly(tries++);
    }

    static Object failureIsFinal() {
        return List.of(Probes.attempt(() -> Broken.VALUE), Probes.attempt(() -> Broken.VALUE));
    }

    private interface Named {
        boolean NOTED = ORDER.add("named");
    }

    private interface Ensured {
        boolean NOTED = ORDER.add("ensured");
    }

    private interface WithDefault {
        boolean NOTED = ORDER.add("default");

        default void method() {}
    }

    private interface WithoutDefault extends WithDefault {
        boolean NOTED = ORDER.add("never");
    }

    private record Created(boolean argument) implements WithoutDefault {
        static final boolean NOTED = ORDER.add("created");
    }

    static Object order() throws Exception {
        Class.forName(Ensured.class.getName(), false, ClassProbes.class.getClassLoader());
        Class.forName(Named.class.getName(), true, ClassProbes.class.getClassLoader());
        MethodHandles.lookup().ensureInitialized(Ensured.class);
        new Created(ORDER.add("argument"));
        return ORDER;
    }

    private enum Kind {
        VOTE,
        APPEND {
            private double own;

            @Override
            double next() {
                return super.next() + ++own;
            }
        };

        final Object registry = KINDS;
        long count;

        Kind() {
            KINDS.add(this);
        }

        double next() {
            return ++count;
        }
    }

    static Object enumsBelongToTheNode() throws Exception {
        return List.of(List.copyOf(EnumSet.allOf(Kind.class)).equals(KINDS),
                Kind.valueOf("VOTE") == Kind.VOTE, Kind.VOTE.registry == KINDS, Kind.VOTE.next(),
                Kind.APPEND.next(), Kind.class.getDeclaredField("count").get(Kind.APPEND));
    }

    private enum Service {
        INSTANCE;

        private int port = 7;
        private final Object seen = Probes.attempt(Probes.start(() -> port)::get);
    }

    static Object enumStartsThread() {
        return Service.INSTANCE.seen;
    }

    private record Values() {
        static final Object FINAL = "final";
        static volatile long number = 1000;
        static boolean flag = true;
        static String text = "a";
    }

    static Object reflection() throws Exception {
        Field flag = Values.class.getDeclaredField("flag");
        flag.set(null, !flag.getBoolean(null));
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        VarHandle number = lookup.findStaticVarHandle(Values.class, "number", long.class);
        VarHandle text = lookup.findStaticVarHandle(Values.class, "text", String.class);
        return List.of(Values.flag, number.compareAndSet(1000L, 2000L), number.getAndAdd(1L),
                Values.number, text.compareAndSet("a", "b"), Values.text, text.varType(),
                Probes.attempt(() -> lookup.findStaticSetter(Values.class, "FINAL", Object.class)));
    }

    static Object codeSource() {
        return ClassProbes.class.getProtectionDomain().getCodeSource().getLocation();
    }
}
