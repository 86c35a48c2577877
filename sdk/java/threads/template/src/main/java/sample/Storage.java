package sample;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import raftsim.Codec;

/** The durable state, as a file of changes with checksums. Its caller holds the Raft's lock. */
final class Storage {
    private static final int HEADER_SIZE = 2 * Integer.BYTES;

    /** The entries replace all those after {@code prev}. */
    private record Change(long term, int vote, long prev, List<Messages.LogEntry> entries) {}

    private final RandomAccessFile file;
    private final List<Messages.LogEntry> log = new ArrayList<>();
    private long term;
    private int vote;

    /** Recovers the state, and cuts off a change that a crash has torn. */
    Storage(Path directory) throws IOException {
        Path path = directory.resolve("raft.log");
        file = new RandomAccessFile(path.toFile(), "rw");
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(path));
        int end = 0;
        for (byte[] bytes; (bytes = readChange(in)) != null; end = in.position()) {
            load((Change) Codec.decode(bytes));
        }
        file.setLength(end);
        file.seek(end);
        // After a crash of only the process, the file may have changes that are not yet durable.
        file.getChannel().force(true);
        try (FileChannel names = FileChannel.open(directory)) {
            names.force(true);
        }
    }

    private static byte[] readChange(ByteBuffer in) {
        int size = in.remaining() < HEADER_SIZE ? 0 : in.getInt();
        if (size <= 0 || size > in.remaining() - Integer.BYTES) {
            return null;
        }
        int checksum = in.getInt();
        byte[] bytes = new byte[size];
        in.get(bytes);
        return checksum(bytes) == checksum ? bytes : null;
    }

    private static int checksum(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    long term() {
        return term;
    }

    int vote() {
        return vote;
    }

    long last() {
        return log.size();
    }

    Messages.LogEntry entry(long index) {
        return log.get((int) index - 1);
    }

    long termAt(long index) {
        return index == 0 ? 0 : entry(index).term();
    }

    List<Messages.LogEntry> entriesAfter(long prev, int countMax) {
        return List.copyOf(log.subList((int) prev, (int) Math.min(last(), prev + countMax)));
    }

    void saveVote(long newTerm, int newVote) throws IOException {
        save(new Change(newTerm, newVote, last(), List.of()));
    }

    void saveEntries(long prev, List<Messages.LogEntry> entries) throws IOException {
        save(new Change(term, vote, prev, entries));
    }

    private void save(Change change) throws IOException {
        byte[] bytes = Codec.encode(change);
        file.write(ByteBuffer.allocate(HEADER_SIZE + bytes.length)
                .putInt(bytes.length).putInt(checksum(bytes)).put(bytes).array());
        file.getFD().sync();
        load(change);
    }

    private void load(Change change) {
        term = change.term();
        vote = change.vote();
        log.subList((int) change.prev(), log.size()).clear();
        log.addAll(change.entries());
    }
}
