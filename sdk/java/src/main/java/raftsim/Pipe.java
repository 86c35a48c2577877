package raftsim;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The descriptors 3 and 4. Lines are buffered until the next read, which saves system calls. */
final class Pipe {
    private static final int BUFFER_SIZE = 1 << 16;

    private final BufferedReader in;
    private final OutputStream out;

    Pipe() throws IOException {
        in = new BufferedReader(new FileReader("/dev/fd/3", StandardCharsets.UTF_8));
        out = new BufferedOutputStream(new FileOutputStream("/dev/fd/4"), BUFFER_SIZE);
    }

    void write(JsonObject line) {
        try {
            out.write(line.toString().getBytes(StandardCharsets.UTF_8));
            out.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to raftsim", e);
        }
    }

    /** Returns the next event or result, and exits the process if raftsim has gone. */
    JsonObject read() {
        try {
            out.flush();
            String line = in.readLine();
            if (line == null) {
                System.exit(0);
            }
            return JsonParser.parse(line);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot exchange a line with raftsim", e);
        }
    }
}
