package adapter;

import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.ratis.util.Preconditions;
import raftsim.Host;
import raftsim.HostLogging;

/**
 * Finds the library's failed assertions, which it only logs, often as warnings. It also logs errors
 * that are routine, such as a refused chunk of a snapshot, so their level says nothing.
 */
final class Logging extends Handler {
    private static Logger library; // The logging framework holds its loggers weakly.

    static void install() {
        HostLogging.install();
        library = Logger.getLogger("org.apache.ratis");
        library.setLevel(Level.WARNING);
        library.setUseParentHandlers(false);
        library.addHandler(new Logging());
    }

    /** Reports an exception whose first cause is a mistake in a program. */
    static void check(Host host, Throwable error) {
        check(error, host::panic);
    }

    private static void check(Throwable error, Consumer<Throwable> report) {
        Throwable cause = error;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof RuntimeException || cause instanceof Error) {
            // The first frame names the finding, and all assertions would share that name.
            cause.setStackTrace(Stream.of(cause.getStackTrace())
                    .dropWhile(frame -> frame.getClassName().equals(Preconditions.class.getName()))
                    .toArray(StackTraceElement[]::new));
            report.accept(cause);
        }
    }

    @Override
    public void publish(LogRecord record) {
        Host host = Host.current();
        if (host == null) {
            return;
        }
        Throwable error = record.getThrown();
        host.log(record.getMessage() + (error == null ? "" : ": " + error));
        if (error != null) {
            check(error, cause -> HostLogging.panic(host, cause));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
