package raftsim;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The first 24 bytes of every command.
 *
 * @param id the id of the command, and of the request that proposed it
 * @param session its session, or 0
 * @param serial its serial number in that session
 */
public record CommandHeader(long id, long session, long serial) {
    /** Reads the header of a command. */
    public static CommandHeader parse(byte[] command) {
        ByteBuffer bytes = ByteBuffer.wrap(command).order(ByteOrder.LITTLE_ENDIAN);
        return new CommandHeader(bytes.getLong(), bytes.getLong(), bytes.getLong());
    }
}
