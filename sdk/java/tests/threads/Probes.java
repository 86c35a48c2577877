import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import raftsim.Declaration;
import raftsim.Node;
import raftsim.Raftsim;

/**
 * Prints the result of each probe, which is a method that is not private, of the classes that
 * PROBES names. Under raftsim, each command does so.
 */
public final class Probes implements Node {
    /** Serves raftsim, or runs the probes on a plain JVM. */
    public static void main(String[] arguments) throws Exception {
        if (System.getenv("RAFTSIM_PIPE") != null) {
            Raftsim.serve(Declaration.level(0), (host, config) -> new Probes());
        }
        new Probes().propose(0, null);
        System.exit(0);
    }

    @Override
    public void receive(int from, byte[] packet) {}

    @Override
    public void propose(long request, byte[] command) throws ClassNotFoundException {
        for (String name : System.getenv("PROBES").split(",")) {
            Stream.of(Class.forName(name).getDeclaredMethods())
                    .filter(probe -> probe.getModifiers() == Modifier.STATIC)
                    .sorted(Comparator.comparing(Method::getName))
                    .forEach(probe -> System.out.println(
                            "probe " + probe.getName() + ": " + attempt(() -> probe.invoke(null))));
        }
    }

    static Object attempt(Callable<?> work) {
        try {
            return work.call();
        } catch (Throwable error) {
            return error instanceof ReflectiveOperationException && error.getCause() != null
                    ? "THROWS " + error.getCause() : error.getClass().getSimpleName();
        }
    }

    static <T> Future<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    static <T> T slowly(T result) {
        attempt(() -> {
            Thread.sleep(20);
            return null;
        });
        return result;
    }
}
