package sample;

import java.io.IOException;
import java.util.List;

/** What the sample's servers send each other, as in figure 2 of the Raft paper. */
final class Messages {
    /** The command of a no-op is empty. */
    record LogEntry(long term, byte[] command) {}

    sealed interface Request {
        long term();
    }

    record Vote(long term, long last, long lastTerm) implements Request {}

    record Append(long term, long prev, long prevTerm, long commit, List<LogEntry> entries)
            implements Request {
        @Override
        public String toString() {
            return "Append " + entries.size() + " prev " + prevTerm + "/" + prev
                    + " commit " + commit + " term " + term;
        }
    }

    /** The logs match up to {@code index}. After a rejection, that is only a guess. */
    record Reply(long term, boolean accepted, long index) {}

    /** The network, as the Raft sees it. */
    interface Transport {
        /** Blocks until the peer has replied, or returns null after a timeout. */
        Reply call(int peer, Request request) throws IOException, InterruptedException;
    }

    private Messages() {}
}
