package raftsim;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import jdk.internal.raftsim.Failure;
import jdk.internal.raftsim.FilePaths;
import jdk.internal.raftsim.Incarnation;
import jdk.internal.raftsim.ProcessHooks;
import jdk.internal.raftsim.Statics;

/** The main class of the JVM that java.sh starts. It runs the user's, and then serves its nodes. */
final class ThreadedMain {
    /** An event of a library such as Ratis passes a few hundred preemption points. */
    private static final int STALL_POINTS = 512;

    /** These start a real thread or keep a pool, so a node must not be their first user. */
    private static final List<String> INITIALIZED_EARLY = List.of("java.lang.VirtualThread",
            "jdk.internal.ref.CleanerFactory", "java.util.concurrent.ForkJoinPool",
            "java.util.concurrent.CompletableFuture", "jdk.internal.raftsim.Task",
            "java.util.concurrent.ThreadLocalRandom");

    // These are the arguments of the user's call of Raftsim.serve.
    static Declaration declaration;
    static Node.Factory factory;

    private ThreadedMain() {}

    /** The arguments are the real working directory, the class path and the main class. */
    public static void main(String[] arguments) throws Exception {
        for (String name : INITIALIZED_EARLY) {
            Class.forName(name);
        }
        Loggers.setDefaults();
        List<Path> classPath = expand(Path.of(arguments[0]), arguments[1]);
        Path runtime = Path.of(System.getProperty("java.class.path")).getParent();
        String shared = System.getProperty("raftsim.shared", "");
        List<String> roots = new ArrayList<>(classPath.stream().map(Path::toString).toList());
        System.setProperty("java.class.path", String.join(File.pathSeparator, roots));
        roots.addAll(List.of(runtime.toString(), System.getProperty("java.home")));
        FilePaths.setRealRoots(roots);

        List<URL> urls = new ArrayList<>();
        for (Path path : classPath) {
            urls.add(path.toUri().toURL());
        }
        NodeClasses classes = new NodeClasses(urls.toArray(URL[]::new), shared);
        Statics.setClasses(classes);
        Thread.currentThread().setContextClassLoader(classes);
        ProcessHooks.setClassLoader(classes);
        Codec.setLoader(classes);
        Host.allowAllThreads();

        runMain(classes, arguments[2]);
        declaration.addThreads(STALL_POINTS);
        Raftsim.serve(declaration, (host, config) -> new ThreadedNode(host, config, factory),
                " " + runtime.getFileName() + " " + shared);
    }

    /** Returns the real paths of the elements that exist, with the JAR files for each DIR/*. */
    private static List<Path> expand(Path directory, String classPath) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (String element : classPath.split(File.pathSeparator)) {
            Path path = directory.resolve(element);
            if (path.endsWith("*") && Files.isDirectory(path.getParent())) {
                try (Stream<Path> files = Files.list(path.getParent())) {
                    for (Path file : files.sorted().toList()) {
                        if (file.toString().endsWith(".jar")) {
                            paths.add(file.toRealPath());
                        }
                    }
                }
            } else if (!element.isEmpty() && Files.exists(path)) {
                paths.add(path.toRealPath());
            }
        }
        return paths;
    }

    /** The user's classes run only inside an incarnation, so the main method gets its own. */
    private static void runMain(NodeClasses classes, String name) {
        Incarnation setup = new Incarnation(0, new HostDisk(null, false), 0);
        setup.scheduler.spawn("main", () -> {
            Method main = classes.loadClass(name).getMethod("main", String[].class);
            main.setAccessible(true);
            try {
                main.invoke(null, (Object) new String[0]);
            } catch (InvocationTargetException error) {
                throw error.getCause();
            }
        });
        setup.scheduler.runUntilIdle();
        setup.scheduler.spawn("loggers", () -> Loggers.configure(classes));
        setup.scheduler.runUntilIdle();
        Failure failure = setup.scheduler.failure();
        if (failure != null || factory == null) {
            String cause = failure == null ? "it has not called Raftsim.serve"
                    : failure.error() == null ? failure.text() : Panic.text(failure.error());
            System.err.println("cannot run the main method of " + name + ": " + cause);
            System.exit(2);
        }
    }
}
