package adapter;

import com.alipay.sofa.jraft.util.Requires;
import java.nio.channels.ClosedByInterruptException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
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
        Throwable error = record.getThrown();
        if (error instanceof ClosedByInterruptException) {
            record.setLevel(Level.WARNING);
        } else if (error != null) {
            // The first frame names the finding, and all assertions would share that name.
            error.setStackTrace(Stream.of(error.getStackTrace())
                    .dropWhile(frame -> frame.getClassName().equals(Requires.class.getName()))
                    .toArray(StackTraceElement[]::new));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
