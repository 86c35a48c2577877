import java.io.IOException;
import raftsim.Declaration;
import raftsim.Host;
import raftsim.Node;
import raftsim.Raftsim;
import raftsim.RecordLog;

/** A node for the real raftsim that expects the first sync after a proposal to fail. */
record Retry(Host host) implements Node {
    public static void main(String[] arguments) throws IOException {
        Raftsim.serve(Declaration.level(0), (host, config) -> new Retry(host));
    }

    @Override
    public void receive(int from, byte[] packet) {}

    @Override
    public void propose(long request, byte[] command) throws IOException {
        RecordLog log = RecordLog.open(host, "log").log();
        log.append(command);
        int failures = 0;
        for (int token = 1; token <= 2; token++) {
            try {
                log.syncAsync(token);
            } catch (IOException error) {
                failures++;
            }
        }
        assert !host.allSyncsSucceeded();
        host.log(failures + " failures, " + RecordLog.open(host, "log").records().size() + " kept");
    }
}
