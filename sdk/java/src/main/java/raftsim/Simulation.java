package raftsim;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs raftsim from a test. It does not depend on a test framework. */
public final class Simulation {
    private Simulation() {}

    /**
     * Replays the directory {@code scenarios}, and runs the seeds with the known findings of {@code
     * known.txt}. The project need not have those two. The program is {@code $RAFTSIM}, or {@code
     * raftsim} on the {@code PATH}.
     *
     * @param node the launcher of the node, which the build tool has compiled before the test
     * @param seeds a range such as {@code 1..50}, unless {@code RAFTSIM_SEEDS} is set
     * @param options more arguments for {@code raftsim run}
     * @throws AssertionError if either fails, after its output, or if the seeds are no range
     */
    public static void run(String node, String seeds, String... options)
            throws IOException, InterruptedException {
        String raftsim = variable("RAFTSIM", "raftsim");
        String range = variable("RAFTSIM_SEEDS", seeds);
        if (range.matches("[0-9]+")) {
            String advice = "write 1..%1$s, or %1$s..%1$s for that one seed".formatted(range);
            throw new AssertionError("the seeds must be a range: " + advice);
        }
        List<String> failures = new ArrayList<>();
        List<String> known =
                Files.exists(Path.of("known.txt")) ? List.of("--known", "known.txt") : List.of();
        if (Files.isDirectory(Path.of("scenarios"))) {
            List<String> replay = new ArrayList<>(List.of(raftsim, "replay", "--node", node));
            replay.add("scenarios");
            replay.addAll(known);
            execute(replay, failures);
        }
        // The seeds also run after a failure, because only their findings are shrunk and reported.
        List<String> run = new ArrayList<>(List.of(raftsim, "run", "--node", node));
        run.addAll(List.of("--seeds", range));
        run.addAll(List.of(options));
        run.addAll(known);
        execute(run, failures);
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("; ", failures));
        }
    }

    /**
     * Runs the conformance tests of {@code raftsim check-node}, with the same program and known
     * findings as {@link #run}.
     *
     * @param node the launcher of the node, which the build tool has compiled before the test
     * @throws AssertionError if a test fails, after raftsim's output
     */
    public static void checkNode(String node) throws IOException, InterruptedException {
        String raftsim = variable("RAFTSIM", "raftsim");
        List<String> check = new ArrayList<>(List.of(raftsim, "check-node", node));
        if (Files.exists(Path.of("known.txt"))) {
            check.addAll(List.of("--known", "known.txt"));
        }
        List<String> failures = new ArrayList<>();
        execute(check, failures);
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.get(0));
        }
    }

    private static String variable(String name, String fallback) {
        String value = System.getenv(name);
        return value == null || value.isEmpty() ? fallback : value;
    }

    /** Prints the output. A failure gets only one line, because test runners repeat its message. */
    private static void execute(List<String> command, List<String> failures)
            throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; set RAFTSIM or the PATH", e);
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(output);
        if (status != 0) {
            failures.add(String.join(" ", command) + ": exit status " + status);
        }
    }
}
