package raftsim;

import java.time.Duration;
import java.util.Set;

/**
 * The settings of one start of a node.
 *
 * @param id the node's own id
 * @param nodeCount ids are 1 to this number
 * @param voters the first configuration, in ascending order; other nodes wait until they are added
 * @param seed differs for each run, node and restart, and seeds {@link Host#random}
 * @param electionMin the shortest election timeout
 * @param electionMax the longest election timeout
 * @param heartbeat the interval of heartbeats
 * @param lease the leader's lease; zero: no lease
 * @param batchMax a hint: the most entries in a packet
 * @param window a hint: the most entries in flight
 * @param chunkMax a hint: the most bytes in a chunk of a snapshot
 * @param compactAfter a hint for a node that compacts by itself
 * @param preVote for a node that declares {@code PRE_VOTE}
 * @param checkQuorum for a node that declares {@code CHECK_QUORUM}
 * @param isTracing if false, labels and log lines are dropped
 * @param isProbe the node is a throw-away copy on the durable files, and only reports its state
 * @param fileCorruption synced sectors may change in this run; otherwise they never do
 */
public record Config(
        int id, int nodeCount, Set<Integer> voters, long seed,
        Duration electionMin, Duration electionMax, Duration heartbeat, Duration lease,
        int batchMax, int window, int chunkMax, int compactAfter,
        boolean preVote, boolean checkQuorum, boolean isTracing, boolean isProbe,
        boolean fileCorruption) {

    static Config of(JsonObject json) {
        return new Config(
                json.integer("id"), json.integer("node_count"), json.ids("voters"),
                json.number("seed"),
                json.duration("election_min_us"), json.duration("election_max_us"),
                json.duration("heartbeat_us"), json.duration("lease_us"),
                json.integer("batch_max"), json.integer("window"), json.integer("chunk_max"),
                json.integer("compact_after"),
                json.flag("pre_vote"), json.flag("check_quorum"), json.flag("is_tracing"),
                json.flag("is_probe"), json.flag("file_corruption"));
    }
}
