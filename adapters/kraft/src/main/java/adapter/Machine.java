package adapter;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;
import raftsim.CommandHeader;
import raftsim.Host;
import raftsim.Outcome;

/** The application. Like Kafka's controller, it passes the client's callbacks to an executor. */
final class Machine implements RaftClient.Listener<byte[]> {
    /** This keeps the log within raftsim's limit. */
    private static final int PENDING_MAX = 256;

    private final Host host;
    private final RaftClient<byte[]> client;
    private final Executor executor;
    private final SortedSet<Long> pending = new TreeSet<>();
    private LeaderAndEpoch leader = LeaderAndEpoch.UNKNOWN;
    private OffsetAndEpoch applied = new OffsetAndEpoch(0, 0);
    private long appliedTimestamp;

    Machine(Host host, RaftClient<byte[]> client, Executor executor) {
        this.host = host;
        this.client = client;
        this.executor = executor;
    }

    /** Returns whether the client has announced that this node leads. */
    boolean isActive() {
        return leader.leaderId().equals(client.nodeId());
    }

    /** Returns false if the command will never be appended. */
    boolean propose(long request, byte[] command) {
        if (!isActive() || pending.size() >= PENDING_MAX) {
            return false;
        }
        try {
            client.prepareAppend(leader.epoch(), List.of(command));
        } catch (NotLeaderException deposed) {
            return false;
        }
        client.schedulePreparedAppend();
        pending.add(request);
        return true;
    }

    void takeSnapshot() {
        if (applied.offset() > 0) {
            client.createSnapshot(applied, appliedTimestamp).ifPresent(writer -> {
                try (writer) {
                    writer.append(List.of(host.snapshot()));
                    writer.freeze();
                }
            });
        }
    }

    @Override
    public void handleCommit(BatchReader<byte[]> reader) {
        executor.execute(() -> {
            try (reader) {
                reader.forEachRemaining(this::apply);
            }
        });
    }

    private void apply(Batch<byte[]> batch) {
        long index = batch.baseOffset();
        for (byte[] command : batch) {
            host.apply(++index, command);
            long request = CommandHeader.parse(command).id();
            if (pending.remove(request)) {
                host.reply(request, Outcome.OK);
            }
        }
        applied = new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch());
        appliedTimestamp = batch.appendTimestamp();
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
        executor.execute(() -> {
            try (reader) {
                applied = reader.snapshotId();
                appliedTimestamp = reader.lastContainedLogTimestamp();
                reader.forEachRemaining(batch -> batch.forEach(
                        state -> host.restore(applied.offset(), state)));
            }
        });
    }

    /** The bootstrap snapshot has only the first voters. */
    @Override
    public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
        reader.close();
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch next) {
        executor.execute(() -> {
            leader = next;
            pending.forEach(request -> host.reply(request, Outcome.UNKNOWN));
            pending.clear();
        });
    }
}
