package adapter;

import com.alipay.sofa.jraft.util.Requires;
import java.nio.channels.ClosedByInterruptException;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import raftsim.HostLogging;

/**
 * Makes a finding of each exception that the library logs as an error, except one: it cancels the
 * download of a snapshot by an interrupt, which fails a sync that is in progress.
 */
final class Logging {
    private Logging() {}

    static void install() {
        HostLogging.install(Logging::isFinding);
    }

    private static boolean isFinding(LogRecord record) {
        Throwable error = record.getThrown();
        // The first frame names the finding, and all assertions would share that name.
        error.setStackTrace(Stream.of(error.getStackTrace())
                .dropWhile(frame -> frame.getClassName().equals(Requires.class.getName()))
                .toArray(StackTraceElement[]::new));
        return !(error instanceof ClosedByInterruptException);
    }
}
