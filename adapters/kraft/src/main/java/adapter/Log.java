package adapter;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ValidOffsetAndEpoch;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import raftsim.Entry;

/**
 * Behaves like a KafkaRaftLog whose first segment is never full. Cleaning moves the start of the
 * log only in memory, so a restart brings the earlier records back.
 */
final class Log implements RaftLog {
    private static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    private final Segment segment;
    private final SnapshotStore snapshots;
    private final long keptSnapshots;
    private long start;
    private long highWatermark;

    Log(Disk disk, long keptSnapshots) {
        this.keptSnapshots = keptSnapshots;
        segment = new Segment(disk);
        snapshots = new SnapshotStore(disk);
        start = segment.isEmpty() ? 0 : segment.first().offset();
        highWatermark = start;
        snapshots.deleteBefore(start);
        truncateToLatestSnapshot();
    }

    Entry entry(long offset) {
        return segment.entry(offset);
    }

    private long end() {
        return segment.isEmpty() ? start : segment.last().end();
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return appendAsFollower(records, epoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        long first = end();
        long next = first;
        List<RecordBatch> added = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            if (batch.partitionLeaderEpoch() > epoch) {
                break;
            }
            if (batch.baseOffset() != next) {
                throw new IllegalArgumentException(
                        "a batch starts at offset " + batch.baseOffset() + " instead of " + next);
            }
            added.add(batch);
            next = batch.nextOffset();
        }
        segment.append(added);
        return new LogAppendInfo(first, next - 1);
    }

    /** The first batch is complete, and the limit may cut the last one. */
    @Override
    public LogFetchInfo read(long offset, Isolation isolation, int bytesMax) {
        if (offset < start || offset > end()) {
            throw new OffsetOutOfRangeException(
                    "offset " + offset + " is not in " + start + ".." + end());
        }
        long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
        long first = offset;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Segment.Batch batch : segment.from(offset)) {
            first = Math.min(first, batch.offset());
            if (batch.end() > limit || bytes.size() >= bytesMax) {
                break;
            }
            int room = bytes.size() == 0 ? Integer.MAX_VALUE : bytesMax - bytes.size();
            bytes.write(batch.bytes(), 0, Math.min(batch.bytes().length, room));
        }
        return new LogFetchInfo(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray())),
                new LogOffsetMetadata(first));
    }

    @Override
    public int lastFetchedEpoch() {
        return segment.isEmpty() ? snapshots.latest().map(OffsetAndEpoch::epoch).orElse(0)
                : segment.last().epoch();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        if (epoch >= lastFetchedEpoch() || start == end()) {
            return new OffsetAndEpoch(end(), lastFetchedEpoch());
        }
        OffsetAndEpoch found = snapshots.earliest().filter(id -> id.offset() == start)
                .orElse(new OffsetAndEpoch(start, epoch));
        for (Segment.Batch batch : segment.from(start)) {
            if (batch.epoch() > epoch) {
                break;
            }
            found = new OffsetAndEpoch(batch.end(), batch.epoch());
        }
        return found;
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end());
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    @Override
    public long startOffset() {
        return start;
    }

    /** The leader appends the first batch of its epoch before it handles another message. */
    @Override
    public void initializeLeaderEpoch(int epoch) {}

    @Override
    public void truncateTo(long offset) {
        if (offset < highWatermark) {
            throw new IllegalArgumentException(
                    "truncation at " + offset + ", below the high watermark " + highWatermark);
        }
        segment.truncate(offset);
    }

    /** Like Kafka's log, this keeps a log whose last epoch is above that of the snapshot. */
    @Override
    public boolean truncateToLatestSnapshot() {
        int epoch = segment.isEmpty() ? 0 : segment.last().epoch();
        Optional<OffsetAndEpoch> ahead = snapshots.latest()
                .filter(id -> id.epoch() > epoch || (id.epoch() == epoch && id.offset() > end()));
        ahead.ifPresent(id -> {
            segment.truncate(0);
            start = id.offset();
            highWatermark = start;
            snapshots.deleteBefore(start);
        });
        return ahead.isPresent();
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata offset) {
        highWatermark = Math.max(start, Math.min(offset.offset(), end()));
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        if (id.offset() <= start || id.offset() > highWatermark) {
            return false;
        }
        start = id.offset();
        snapshots.deleteBefore(start);
        return true;
    }

    @Override
    public void flush(boolean isClosing) {
        segment.sync();
    }

    /** A number of snapshots stands for Kafka's limits on their size and age. */
    @Override
    public boolean maybeClean() {
        return snapshots.newest(keptSnapshots).map(this::deleteBeforeSnapshot).orElse(false);
    }

    @Override
    public TopicPartition topicPartition() {
        return PARTITION;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        if (id.offset() < start) {
            return Optional.empty();
        }
        if (id.offset() > highWatermark || validateOffsetAndEpoch(id.offset(), id.epoch()).kind()
                != ValidOffsetAndEpoch.Kind.VALID) {
            throw new IllegalArgumentException(id + " is not a committed position of the log");
        }
        return snapshots.create(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return snapshots.create(id);
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return snapshots.read(id);
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return snapshots.latest().flatMap(snapshots::read);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return snapshots.latest();
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return snapshots.earliest();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        snapshots.add(id);
    }
}
