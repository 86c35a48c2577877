package raftsim;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SeekableByteChannel;

/**
 * An open, simulated file. Unsynced changes may be lost in a crash. {@link
 * java.nio.channels.Channels} turns it into a stream.
 */
public final class HostFile implements SeekableByteChannel {
    /** An option of {@link Host#open}. */
    public enum Open {
        /** Creates the file if it does not exist. */
        CREATE,
        /** With {@code CREATE}: fails if the file exists. */
        EXCLUSIVE,
        /** Empties the file. */
        TRUNCATE,
        /** Every write goes to the end of the file. */
        APPEND
    }

    record WithContents(HostFile file, byte[] contents) {}

    /** Longer reads and writes are split, because raftsim limits the length of a line. */
    static final int CHUNK_MAX = 1 << 20;

    private final Host host;
    private final String path;
    private final long file;
    private final boolean isAppending;
    private long position;
    private boolean isOpen = true;

    HostFile(Host host, String path, long file, boolean isAppending) {
        this.host = host;
        this.path = path;
        this.file = file;
        this.isAppending = isAppending;
    }

    /** Reads at an offset, and returns the number of bytes; -1 at the end of the file. */
    public int read(ByteBuffer target, long offset) throws IOException {
        int count = 0;
        while (target.hasRemaining()) {
            int size = Math.min(target.remaining(), CHUNK_MAX);
            byte[] bytes = pread(offset + count, size);
            target.put(bytes);
            count += bytes.length;
            if (bytes.length < size) {
                return count == 0 ? -1 : count;
            }
        }
        return count;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(count, 0);
        return count;
    }

    /** Writes all remaining bytes at an offset, and returns their number. */
    public int write(ByteBuffer source, long offset) throws IOException {
        int count = 0;
        while (source.hasRemaining()) {
            int written = ask(pwrite(source, offset + count)).integer("result");
            source.position(source.position() + written);
            count += written;
        }
        return count;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        if (isAppending) {
            position = size();
        }
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public HostFile position(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("negative position");
        }
        position = offset;
        return this;
    }

    @Override
    public long size() throws IOException {
        return ask(call("size")).number("result");
    }

    /** Shortens the file. As in every channel, a larger size leaves it as it is. */
    @Override
    public HostFile truncate(long size) throws IOException {
        position(Math.min(position, size));
        if (size < size()) {
            host.noteWrite();
            ask(call("truncate").put("size", size));
        }
        return this;
    }

    /** Extends the file with zeros, if it is shorter. */
    public void allocate(long size) throws IOException {
        ask(call("allocate").put("size", size));
    }

    /**
     * Blocks in simulated time: later calls take effect, and events arrive, once the file and its
     * name are durable.
     */
    public void sync() throws IOException {
        ask(call("sync"));
    }

    /** Starts a sync, whose end is {@link Node#synced}. Syncs complete in order. */
    public void syncAsync(long token) throws IOException {
        ask(call("sync_async").put("token", token));
    }

    /** Describes the file. */
    public FileStat stat() throws IOException {
        return FileStat.of(ask(call("fstat")));
    }

    /** Takes an exclusive lock, which lasts until the file is closed or the node crashes. */
    public void lock() throws IOException {
        ask(call("lock"));
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() throws IOException {
        if (isOpen) {
            post(call("close"));
            isOpen = false;
        }
    }

    /** Returns the whole file, given its first chunk. It saves the round trip for the size. */
    byte[] readRest(byte[] first) throws IOException {
        byte[] all = first;
        for (byte[] chunk = all; chunk.length == CHUNK_MAX;) {
            chunk = pread(all.length, CHUNK_MAX);
            all = ByteBuffer.allocate(all.length + chunk.length).put(all).put(chunk).array();
        }
        return all;
    }

    private byte[] pread(long offset, int size) throws IOException {
        return ask(call("pread").put("offset", offset).put("size", size)).bytes("bytes");
    }

    // These two save a round trip each. raftsim reports a failure as a panic.

    void postWrite(ByteBuffer source, long offset) throws IOException {
        for (int count = 0; count < source.remaining(); count += CHUNK_MAX) {
            post(pwrite(source.slice().position(count), offset + count));
        }
    }

    void postSync() throws IOException {
        post(call("sync"));
    }

    private JsonWriter pwrite(ByteBuffer source, long offset) throws IOException {
        byte[] bytes = new byte[Math.min(source.remaining(), CHUNK_MAX)];
        source.get(source.position(), bytes);
        host.noteWrite();
        return call("pwrite").put("offset", offset).put("bytes", bytes);
    }

    private JsonWriter call(String name) throws IOException {
        if (!isOpen) {
            throw new ClosedChannelException();
        }
        return JsonWriter.call(name).put("file", file);
    }

    private JsonObject ask(JsonWriter call) throws IOException {
        return host.onFile(path, call);
    }

    private void post(JsonWriter call) {
        host.call(call.put("no_reply", true));
    }
}
