package sample;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Messages and records as bytes: 64-bit numbers, and byte strings after their size. The simulator
 * corrupts no packet, and the record log has checksums, so bad input is a bug.
 */
final class Wire {
    /** The command of a no-op is empty. */
    record LogEntry(long term, byte[] command) {}

    /** Its {@code toString} is the label of a packet, whose first word scenarios match. */
    sealed interface Message {}

    record Vote(long last, long lastTerm) implements Message {
        @Override
        public String toString() {
            return "vote last " + lastTerm + "/" + last;
        }
    }

    record VoteReply(boolean granted) implements Message {
        @Override
        public String toString() {
            return granted ? "vote-reply granted" : "vote-reply refused";
        }
    }

    /** As a record, it replaces all entries after {@code prev}. */
    record Append(long prev, long prevTerm, long commit, List<LogEntry> entries)
            implements Message {
        @Override
        public String toString() {
            return "append " + entries.size() + " prev " + prevTerm + "/" + prev
                    + " commit " + commit;
        }
    }

    /** The logs match up to {@code index}. After a rejection, that is only a guess. */
    record AppendReply(boolean accepted, long index) implements Message {
        @Override
        public String toString() {
            return (accepted ? "append-reply ok " : "append-reply rejected, try ") + index;
        }
    }

    /** The state machine after the entry {@code index}, whose term is {@code term}. */
    record Snapshot(long index, long term, byte[] state) implements Message {
        @Override
        public String toString() {
            return "snapshot " + term + "/" + index;
        }
    }

    /** Only a record. */
    record SavedVote(int vote) implements Message {}

    /** A message with the term of its sender or writer. */
    record Packet(long term, Message message) {
        @Override
        public String toString() {
            return message + " term " + term;
        }
    }

    private Wire() {}

    static byte[] encode(Packet packet) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        put(out, packet.term());
        if (packet.message() instanceof Vote m) {
            put(out, 0, m.last(), m.lastTerm());
        } else if (packet.message() instanceof VoteReply m) {
            put(out, 1, m.granted() ? 1 : 0);
        } else if (packet.message() instanceof Append m) {
            put(out, 2, m.prev(), m.prevTerm(), m.commit());
            for (LogEntry entry : m.entries()) {
                put(out, entry.term(), entry.command().length).writeBytes(entry.command());
            }
        } else if (packet.message() instanceof AppendReply m) {
            put(out, 3, m.accepted() ? 1 : 0, m.index());
        } else if (packet.message() instanceof Snapshot m) {
            put(out, 4, m.index(), m.term(), m.state().length).writeBytes(m.state());
        } else {
            put(out, 5, ((SavedVote) packet.message()).vote());
        }
        return out.toByteArray();
    }

    static Packet decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long term = in.getLong();
        Message message = switch ((int) in.getLong()) {
            case 0 -> new Vote(in.getLong(), in.getLong());
            case 1 -> new VoteReply(in.getLong() != 0);
            case 2 -> new Append(in.getLong(), in.getLong(), in.getLong(), entries(in));
            case 3 -> new AppendReply(in.getLong() != 0, in.getLong());
            case 4 -> new Snapshot(in.getLong(), in.getLong(), bytes(in));
            case 5 -> new SavedVote((int) in.getLong());
            default -> throw new IllegalArgumentException("unknown message");
        };
        return new Packet(term, message);
    }

    private static ByteArrayOutputStream put(ByteArrayOutputStream out, long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * numbers.length);
        bytes.asLongBuffer().put(numbers);
        out.writeBytes(bytes.array());
        return out;
    }

    private static List<LogEntry> entries(ByteBuffer in) {
        List<LogEntry> entries = new ArrayList<>();
        while (in.hasRemaining()) {
            entries.add(new LogEntry(in.getLong(), bytes(in)));
        }
        return entries;
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[(int) in.getLong()];
        in.get(bytes);
        return bytes;
    }
}
