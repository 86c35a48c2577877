package raftsim;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * A write-ahead log of opaque records. A crash keeps those that were synced, and a prefix of the
 * others. Writes and blocking syncs need no round trip, so their failure is a panic.
 *
 * <p>A failed sync leaves its bytes readable, but no later sync makes them durable. After a failed
 * {@link #syncAsync}, all syncs of the log therefore fail, until it is rewritten or opened again.
 *
 * <p>A record is its length, a CRC-32 of that length and the payload, and the payload. Both numbers
 * are 32 bits wide and little-endian. The checksum of zeros is not zero, so unwritten space is no
 * record.
 */
public final class RecordLog implements Closeable {
    /**
     * The result of {@link #open}.
     *
     * @param log the log
     * @param records its contents
     */
    public record Opened(RecordLog log, List<byte[]> records) {}

    private static final int HEADER_SIZE = 8;

    private final Host host;
    private final String path;
    private HostFile file;
    private long end;
    private IOException syncError;

    private RecordLog(Host host, String path, HostFile file, long end) {
        this.host = host;
        this.path = path;
        this.file = file;
        this.end = end;
    }

    /**
     * Opens or creates a log, and reads it. It cuts off a torn tail, and syncs, because what a
     * crashed process has left may not be durable yet.
     *
     * <p>After a failed sync, the records must be written again. They go to a new file, because a
     * power loss during a write in place could destroy those that are durable.
     */
    public static Opened open(Host host, String path) throws IOException {
        HostFile.WithContents opened = host.openAndRead(path);
        HostFile file = opened.file();
        ByteBuffer bytes = ByteBuffer.wrap(opened.contents()).order(ByteOrder.LITTLE_ENDIAN);
        List<byte[]> records = new ArrayList<>();
        int end = 0;
        for (byte[] record = decode(bytes, end); record != null; record = decode(bytes, end)) {
            records.add(record);
            end += HEADER_SIZE + record.length;
        }
        if (end < bytes.limit()) {
            file.truncate(end);
        }
        file.postSync();
        RecordLog log = new RecordLog(host, path, file, end);
        if (host.allSyncsSucceeded()) {
            syncName(host, path);
        } else {
            log.rewrite(records);
        }
        return new Opened(log, records);
    }

    /** Writes a record, without a sync. */
    public void append(byte[] record) throws IOException {
        file.postWrite(encode(List.of(record)), end);
        end += HEADER_SIZE + record.length;
    }

    /** Makes all records durable; see {@link HostFile#sync}. */
    public void sync() throws IOException {
        requireNoFailedSync();
        file.postSync();
    }

    /** Starts to make all records durable; see {@link HostFile#syncAsync}. */
    public void syncAsync(long token) throws IOException {
        requireNoFailedSync();
        try {
            file.syncAsync(token);
        } catch (IOException error) {
            syncError = error;
            throw error;
        }
    }

    private void requireNoFailedSync() throws IOException {
        if (syncError != null) {
            throw syncError;
        }
    }

    /** Replaces all records, atomically and durably, through the file {@code PATH.tmp}. */
    public void rewrite(List<byte[]> records) throws IOException {
        ByteBuffer bytes = encode(records);
        HostFile next = host.open(path + ".tmp", HostFile.Open.CREATE, HostFile.Open.TRUNCATE);
        next.postWrite(bytes, 0);
        next.postSync();
        host.rename(path + ".tmp", path);
        file.close();
        file = next;
        end = bytes.limit();
        syncError = null;
        syncName(host, path);
    }

    private static void syncName(Host host, String path) throws IOException {
        int slash = path.lastIndexOf('/');
        host.syncExistingDirectory(slash < 0 ? "." : path.substring(0, slash));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static ByteBuffer encode(List<byte[]> records) {
        int size = 0;
        for (byte[] record : records) {
            size += HEADER_SIZE + record.length;
        }
        ByteBuffer bytes = buffer(size);
        for (byte[] record : records) {
            bytes.putInt(record.length).putInt(checksum(record)).put(record);
        }
        return bytes.flip();
    }

    /** Returns null if there is no intact record at this offset. */
    private static byte[] decode(ByteBuffer bytes, int at) {
        int room = bytes.limit() - at - HEADER_SIZE;
        if (room < 0 || Integer.compareUnsigned(bytes.getInt(at), room) > 0) {
            return null;
        }
        byte[] record = new byte[bytes.getInt(at)];
        bytes.get(at + HEADER_SIZE, record);
        return checksum(record) == bytes.getInt(at + Integer.BYTES) ? record : null;
    }

    private static int checksum(byte[] record) {
        CRC32 crc = new CRC32();
        crc.update(buffer(Integer.BYTES).putInt(record.length).array());
        crc.update(record);
        return (int) crc.getValue();
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}
