package adapter;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Declaration.Capability;
import raftsim.Declaration.Requirement;
import raftsim.Host;

/** What the adapter declares, and how it configures the library. */
final class Settings {
    static final File DIRECTORY = new File("/ratis");
    static final UUID GROUP = new UUID(0, 1);

    /** The default of 3 seconds suits TCP. Here one lost packet would silence a link that long. */
    static final Duration REQUEST_TIMEOUT = Duration.ofMillis(150);

    // These are the library's defaults. A follower looks for a timeout only once per timeout.
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(150);
    private static final Duration TIMEOUT_MAX = Duration.ofMillis(300);

    // The largest value of the setting batch-max stands for the library's default.
    private static final int BATCH_MAX = 8;

    private Settings() {}

    static Declaration declaration() {
        return Declaration.level(2)
                .capabilities(Capability.SNAPSHOTS, Capability.MEMBERSHIP, Capability.READS,
                        Capability.TRANSFERS, Capability.PRE_VOTE, Capability.CHECK_QUORUM)
                .requirements(Requirement.ORDERED_LINKS, Requirement.FRESH_IDS,
                        Requirement.EQUAL_OPTIONS)
                .timeouts(TIMEOUT_MIN, TIMEOUT_MAX.multipliedBy(2), TIMEOUT_MIN.dividedBy(2))
                .option("segment-bytes", 8192, 512)
                // The leader appends an entry for each advance of its commit index.
                .option("log-metadata", 1, 0)
                // With 0, entries stay until every member has committed them.
                .option("purge-to-snapshot", 0, 1)
                // With 0, recovery cuts off a torn tail. The library's default is 1: it fails.
                .option("strict-recovery", 0, 1)
                // With 1, the next three run the library as it is. With 0, the adapter hides a flaw
                // that would end many runs; see Transport.java and Syncs.java.
                .option("heartbeat-matches", 0, 1)
                .option("missing-syncs", 0, 1, 2)
                .option("ignore-empty-voters", 0, 1);
    }

    static RaftProperties properties(Host host, Config config) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new Transport.Type());
        RaftServerConfigKeys.setStorageDir(properties, List.of(DIRECTORY));
        Read.setOption(properties, Read.Option.LINEARIZABLE);
        LeaderElection.setPreVote(properties, config.preVote());
        // By default, a leader that has lost its quorum starts no election for 10 seconds.
        LeaderElection.setLeaderStepDownWaitTime(properties,
                TimeDuration.valueOf(TIMEOUT_MAX.toMillis(), TimeUnit.MILLISECONDS));

        // The default sizes are megabytes, and thousands of entries.
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(host.option("segment-bytes")));
        Log.setPreallocatedSize(properties, SizeInBytes.valueOf(1024));
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf(8192));
        Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(4096));
        Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(config.chunkMax()));
        if (config.batchMax() < BATCH_MAX) {
            Log.Appender.setBufferElementLimit(properties, config.batchMax());
        }
        Log.setPurgeGap(properties, 1);
        Snapshot.setCreationGap(properties, 1);
        Snapshot.setRetentionFileNum(properties, 2);

        Log.setLogMetadataEnabled(properties, host.option("log-metadata") == 1);
        Log.setPurgeUptoSnapshotIndex(properties, host.option("purge-to-snapshot") == 1);
        Log.setCorruptionPolicy(properties, host.option("strict-recovery") == 1
                ? Log.CorruptionPolicy.EXCEPTION : Log.CorruptionPolicy.WARN_AND_RETURN);
        return properties;
    }
}
