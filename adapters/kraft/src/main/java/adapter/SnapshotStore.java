package adapter;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** The files OFFSET-EPOCH.checkpoint, in Kafka's format. */
final class SnapshotStore {
    private static final String SUFFIX = ".checkpoint";

    private final Disk disk;
    private final NavigableSet<OffsetAndEpoch> ids = new TreeSet<>();
    private final Map<OffsetAndEpoch, RawSnapshotReader> opened = new HashMap<>();

    SnapshotStore(Disk disk) {
        this.disk = disk;
        for (String name : disk.names()) {
            if (name.endsWith(SUFFIX)) {
                String[] parts = name.split("[-.]");
                ids.add(new OffsetAndEpoch(Long.parseLong(parts[0]), Integer.parseInt(parts[1])));
            }
        }
    }

    private static String name(OffsetAndEpoch id) {
        return id.offset() + "-" + id.epoch() + SUFFIX;
    }

    Optional<OffsetAndEpoch> earliest() {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.first());
    }

    Optional<OffsetAndEpoch> latest() {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.last());
    }

    /** Returns the nth newest snapshot, from 1. */
    Optional<OffsetAndEpoch> newest(long nth) {
        return ids.descendingSet().stream().skip(nth - 1).findFirst();
    }

    Optional<RawSnapshotReader> read(OffsetAndEpoch id) {
        return !ids.contains(id) ? Optional.empty() : Optional.of(
                opened.computeIfAbsent(id, absent -> new Reader(id, disk.read(name(id)))));
    }

    Optional<RawSnapshotWriter> create(OffsetAndEpoch id) {
        return ids.contains(id) ? Optional.empty() : Optional.of(new Writer(id));
    }

    void add(OffsetAndEpoch id) {
        ids.add(id);
    }

    void deleteBefore(long offset) {
        for (OffsetAndEpoch id : List.copyOf(ids)) {
            if (id.offset() < offset) {
                ids.remove(id);
                opened.remove(id);
                disk.delete(name(id));
            }
        }
    }

    private record Reader(OffsetAndEpoch snapshotId, ByteBuffer bytes)
            implements RawSnapshotReader {
        @Override
        public long sizeInBytes() {
            return bytes.limit();
        }

        @Override
        public UnalignedRecords slice(long position, int size) {
            int start = Math.toIntExact(position);
            return new UnalignedMemoryRecords(
                    bytes.slice(start, Math.min(size, bytes.limit() - start)));
        }

        @Override
        public Records records() {
            return MemoryRecords.readableRecords(bytes.duplicate());
        }
    }

    /** Kafka deletes an unfinished snapshot when it starts, so this one stays in memory. */
    private final class Writer implements RawSnapshotWriter {
        private final OffsetAndEpoch id;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isFrozen;

        Writer(OffsetAndEpoch id) {
            this.id = id;
        }

        @Override
        public OffsetAndEpoch snapshotId() {
            return id;
        }

        @Override
        public long sizeInBytes() {
            return bytes.size();
        }

        @Override
        public void append(MemoryRecords records) {
            bytes.writeBytes(Utils.toArray(records.buffer()));
        }

        @Override
        public void append(UnalignedMemoryRecords records) {
            bytes.writeBytes(Utils.toArray(records.buffer()));
        }

        @Override
        public boolean isFrozen() {
            return isFrozen;
        }

        @Override
        public void freeze() {
            isFrozen = true;
            ByteBuffer contents = ByteBuffer.wrap(bytes.toByteArray());
            disk.replace(name(id), contents);
            opened.put(id, new Reader(id, contents));
            add(id);
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return name(id);
        }
    }
}
