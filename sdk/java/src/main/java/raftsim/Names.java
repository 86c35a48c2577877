package raftsim;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes UTF-8 texts of which a few recur all the time. A remembered string has its hash code
 * already, and equals a constant by its address.
 */
final class Names {
    private static final int SLOTS = 1024; // A power of 2, and far more than there are names.

    private final byte[][] encoded = new byte[SLOTS][];
    private final String[] decoded = new String[SLOTS];

    String get(byte[] bytes, int start, int end) {
        // A few bytes distinguish most names, also those of classes, which are long.
        int hash = end - start;
        for (int i = start; i < end; i += 1 + (end - start) / 8) {
            hash = 31 * hash + bytes[i];
        }
        int slot = (hash ^ hash >>> 16) & (SLOTS - 1);
        byte[] known = encoded[slot];
        if (known == null || !Arrays.equals(known, 0, known.length, bytes, start, end)) {
            encoded[slot] = Arrays.copyOfRange(bytes, start, end);
            decoded[slot] = new String(encoded[slot], StandardCharsets.UTF_8).intern();
        }
        return decoded[slot];
    }
}
