package raftsim;

import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Sends java.util.logging to the host. SLF4J gets there through its binding slf4j-jdk14. */
public final class HostLogging {
    private static Logger root; // Null unless installed.

    private HostLogging() {}

    /**
     * Replaces all handlers. Records from INFO up appear in traces. A SEVERE record with an
     * exception is a finding, because many libraries catch their exceptions and only log them.
     */
    public static void install() {
        install(record -> true);
    }

    /** The same, but only those SEVERE records with an exception are findings that pass a test. */
    public static void install(Predicate<LogRecord> isFinding) {
        LogManager.getLogManager().reset();
        root = Logger.getLogger("");
        root.addHandler(new Forwarder(isFinding));
    }

    /** Reports an exception like {@link Host#panic}, and says that it was only logged. */
    public static void panic(Host host, Throwable error) {
        host.panic(Panic.kind(error), "only logged: " + Panic.text(error));
    }

    /** Returns whether a traced run shows the records of this level. */
    static boolean isTraced(Level level) {
        return root != null && level.intValue() >= Level.INFO.intValue();
    }

    /** Without a trace, the library need not format the records that would be dropped. */
    static void beginEvent(boolean isTracing) {
        if (root != null && root.getLevel() != (isTracing ? Level.INFO : Level.SEVERE)) {
            root.setLevel(isTracing ? Level.INFO : Level.SEVERE);
        }
    }

    private static final class Forwarder extends Handler {
        private final Predicate<LogRecord> isFinding;

        Forwarder(Predicate<LogRecord> isFinding) {
            this.isFinding = isFinding;
        }

        @Override
        public void publish(LogRecord record) {
            Host host = Host.current();
            if (host == null) {
                return;
            }
            Throwable error = record.getThrown();
            String message = new SimpleFormatter().formatMessage(record);
            host.log(error == null ? message : message + ": " + error);
            if (error != null && record.getLevel().equals(Level.SEVERE) && isFinding.test(record)) {
                panic(host, error);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
