package raftsim;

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
        LogManager.getLogManager().reset();
        root = Logger.getLogger("");
        root.addHandler(new Forwarder());
    }

    /** Without a trace, the library need not format the records that would be dropped. */
    static void beginEvent(boolean isTracing) {
        if (root != null && root.getLevel() != (isTracing ? Level.INFO : Level.SEVERE)) {
            root.setLevel(isTracing ? Level.INFO : Level.SEVERE);
        }
    }

    private static final class Forwarder extends Handler {
        @Override
        public void publish(LogRecord record) {
            Host host = Host.current();
            if (host == null) {
                return;
            }
            host.log(new SimpleFormatter().formatMessage(record));
            if (record.getLevel().equals(Level.SEVERE) && record.getThrown() != null) {
                host.panic(record.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
