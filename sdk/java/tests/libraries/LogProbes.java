import java.io.File;
import org.slf4j.LoggerFactory;

/** Logs more lines than the queue of an appender holds. */
final class LogProbes {
    private LogProbes() {}

    static Object threadsAndFiles() {
        for (int line = 1; line <= 300; line++) {
            LoggerFactory.getLogger("raft").error("line {}", line);
        }
        return Thread.getAllStackTraces().size() + " " + new File("node.log").exists();
    }
}
