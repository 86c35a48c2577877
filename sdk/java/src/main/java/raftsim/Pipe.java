package raftsim;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** The descriptors 3 and 4. Lines are buffered until the next read, which saves system calls. */
final class Pipe {
    private static final int BUFFER_SIZE = 1 << 16;
    private static final int READ_SIZE = 8192; // For a longer read, the JDK allocates a buffer.

    private final InputStream in;
    private final OutputStream out;
    private byte[] output = new byte[BUFFER_SIZE];
    private int outputSize;
    private byte[] input = new byte[BUFFER_SIZE];
    private int inputSize;
    private int nextLine; // An offset in the input, which holds only whole lines.

    Pipe() throws IOException {
        in = new FileInputStream("/dev/fd/3");
        out = new FileOutputStream("/dev/fd/4");
    }

    void write(JsonWriter line) {
        // Without this limit, raftsim could not stop a node that calls in an endless loop.
        if (line.size() >= output.length - outputSize) {
            flush();
        }
        if (line.size() >= output.length) {
            output = new byte[line.size() + 1];
        }
        line.copyTo(output, outputSize);
        outputSize += line.size();
        output[outputSize++] = '\n';
    }

    /** Returns the next event or result, and exits the process if raftsim has gone. */
    JsonObject read() {
        flush();
        if (nextLine == inputSize) {
            fill();
        }
        JsonParser parser = new JsonParser(input, nextLine);
        JsonObject line = parser.object();
        nextLine = parser.end();
        return line;
    }

    private void flush() {
        try {
            out.write(output, 0, outputSize);
            outputSize = 0;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to raftsim", e);
        }
    }

    /** The rest of a line that has begun is sure to come, so this never waits in vain. */
    private void fill() {
        nextLine = 0;
        inputSize = 0;
        while (inputSize == 0 || input[inputSize - 1] != '\n') {
            if (input.length - inputSize < READ_SIZE) {
                input = Arrays.copyOf(input, 2 * input.length);
            }
            try {
                int size = in.read(input, inputSize, READ_SIZE);
                if (size < 0) {
                    System.exit(0);
                }
                inputSize += size;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read from raftsim", e);
            }
        }
    }
}
