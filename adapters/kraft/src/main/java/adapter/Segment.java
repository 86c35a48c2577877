package adapter;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.ControlRecord;
import org.apache.kafka.raft.VoterSet;
import raftsim.Entry;
import raftsim.HostFile;
import raftsim.Members;

/**
 * The only file of the log: record batches in Kafka's format, with a copy in memory. As in Kafka,
 * only sync() makes a change durable; neither a truncation nor the recovery does.
 */
final class Segment {
    /** A batch with the records from offset to end, and its position in the file. */
    record Batch(long offset, long end, int epoch, long position, byte[] bytes,
            List<Entry> entries) {}

    private static final String NAME = "log";

    private final HostFile file;
    private final NavigableMap<Long, Batch> batches = new TreeMap<>();
    private long size;

    /** Recovers the batches up to the first one that a power loss has torn. */
    Segment(Disk disk) {
        file = Disk.unchecked(() -> disk.host().open(NAME, HostFile.Open.CREATE));
        ByteBuffer bytes = Disk.read(file);
        try {
            for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
                if (!batch.isValid() || !continues(batch)) {
                    break;
                }
                remember(batch);
            }
        } catch (CorruptRecordException torn) {
            disk.host().log("the log has a torn tail");
        }
        if (size < bytes.limit()) {
            Disk.unchecked(() -> file.truncate(size));
        }
    }

    private boolean continues(RecordBatch batch) {
        return isEmpty() || (batch.baseOffset() == last().end
                && batch.partitionLeaderEpoch() >= last().epoch);
    }

    private Batch remember(RecordBatch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        List<Entry> entries = new ArrayList<>();
        batch.forEach(record -> entries.add(describe(batch, record)));
        Batch copy = new Batch(batch.baseOffset(), batch.nextOffset(),
                batch.partitionLeaderEpoch(), size, bytes.array(), entries);
        batches.put(copy.offset, copy);
        size += copy.bytes.length;
        return copy;
    }

    /**
     * A change of the voters is a batch of its own. The first leader, and an upgrade from static
     * voters, repeat the present voters beside other control records.
     */
    private static Entry describe(RecordBatch batch, Record record) {
        int epoch = batch.partitionLeaderEpoch();
        if (!batch.isControlBatch()) {
            return Entry.of(epoch, Utils.toArray(record.value()));
        }
        if (batch.countOrNull() == 1 && ControlRecord.of(record.key(), record.value()).message()
                instanceof VotersRecord voters) {
            Set<Integer> ids = VoterSet.fromVotersRecord(voters).voterIds();
            return new Entry(epoch, 0, new Members(ids, Set.of(), Set.of()));
        }
        return new Entry(epoch, 0, Members.NONE);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    Batch first() {
        return batches.firstEntry().getValue();
    }

    Batch last() {
        return batches.lastEntry().getValue();
    }

    /** Returns the batches from the one that contains the offset, or else from the next one. */
    Iterable<Batch> from(long offset) {
        Map.Entry<Long, Batch> floor = batches.floorEntry(offset);
        boolean isInside = floor != null && offset < floor.getValue().end;
        return batches.tailMap(isInside ? floor.getKey() : offset).values();
    }

    Entry entry(long offset) {
        Batch batch = batches.floorEntry(offset).getValue();
        return batch.entries.get(Math.toIntExact(offset - batch.offset));
    }

    void append(List<RecordBatch> added) {
        long position = size;
        ByteBuffer bytes = ByteBuffer.allocate(
                added.stream().mapToInt(RecordBatch::sizeInBytes).sum());
        added.forEach(batch -> bytes.put(remember(batch).bytes));
        Disk.unchecked(() -> file.write(bytes.flip(), position));
    }

    /** Removes the batch that contains the offset, and all later ones. */
    void truncate(long offset) {
        while (!isEmpty() && last().end > offset) {
            size = batches.pollLastEntry().getValue().position;
        }
        Disk.unchecked(() -> file.truncate(size));
    }

    void sync() {
        Disk.unchecked(() -> {
            file.sync();
            return null;
        });
    }
}
