package adapter;

import java.nio.channels.ClosedByInterruptException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import raftsim.HostLogging;

/**
 * Makes a finding of each exception that the library logs as an error, except one: it cancels the
 * download of a snapshot by an interrupt, which fails a sync that is in progress.
 */
final class Logging extends Handler {
    private static Logger library; // The logging framework holds its loggers weakly.

    static void install() {
        HostLogging.install();
        library = Logger.getLogger("com.alipay.sofa.jraft");
        library.addHandler(new Logging()); // It sees each record before the host's handler.
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getThrown() instanceof ClosedByInterruptException) {
            record.setLevel(Level.WARNING);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
