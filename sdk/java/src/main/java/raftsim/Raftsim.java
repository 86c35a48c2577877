package raftsim;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The main loop of a program that {@code raftsim run --node} starts. */
public final class Raftsim {
    private Raftsim() {}

    /** Runs nodes until raftsim ends the process. It does not return. */
    public static void serve(Declaration declaration, Node.Factory factory) throws IOException {
        serve(declaration, factory, "");
    }

    /** The last argument describes what affects the nodes besides the class path. */
    static void serve(Declaration declaration, Node.Factory factory, String build)
            throws IOException {
        if (System.getenv("RAFTSIM_PIPE") == null) {
            System.err.println("This program is a node for raftsim: raftsim run --node PROGRAM");
            System.exit(2);
        }
        Pipe pipe = new Pipe();
        pipe.write(declaration.hello().put("build", classPathHash() + build));
        Map<Long, Instance> instances = new HashMap<>();
        while (true) {
            JsonObject event = pipe.read();
            long handle = event.number("node");
            if (event.text("event").equals("start")) {
                Config config = Config.of(event.object("config"));
                instances.put(handle, new Instance(declaration, factory, pipe, config));
            }
            Instance instance = instances.get(handle);
            JsonWriter end = instance.handle(event);
            if (instance.isStopped()) {
                instances.remove(handle);
            }
            // raftsim attributes the output that precedes the end to this step.
            System.out.flush();
            System.err.flush();
            pipe.write(end);
        }
    }

    /** The launcher does not change with the code, so the node's build id needs this hash. */
    private static String classPathHash() throws IOException {
        CRC32C hash = new CRC32C();
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!Files.exists(Path.of(element))) {
                continue;
            }
            try (Stream<Path> paths = Files.walk(Path.of(element).toRealPath())) {
                for (Path path : paths.filter(Raftsim::isCode).sorted().toList()) {
                    hash.update(Files.readAllBytes(path));
                }
            }
        }
        return Long.toHexString(hash.getValue());
    }

    private static boolean isCode(Path path) {
        String name = path.toString();
        return (name.endsWith(".class") || name.endsWith(".jar")) && Files.isRegularFile(path);
    }
}
