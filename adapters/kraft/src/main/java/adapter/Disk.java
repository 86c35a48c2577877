package adapter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import raftsim.Host;
import raftsim.HostFile;

/** Whole files. Kafka's interfaces allow no checked exceptions. */
record Disk(Host host) {
    interface Operation<T> {
        T run() throws IOException;
    }

    static <T> T unchecked(Operation<T> operation) {
        try {
            return operation.run();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    List<String> names() {
        return unchecked(() -> host.list("."));
    }

    ByteBuffer read(String name) {
        return unchecked(() -> {
            try (HostFile file = host.open(name)) {
                return read(file);
            }
        });
    }

    static ByteBuffer read(HostFile file) {
        return unchecked(() -> {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            return bytes.flip();
        });
    }

    /** Replaces a file atomically and durably, as Kafka does for a snapshot. */
    void replace(String name, ByteBuffer bytes) {
        unchecked(() -> {
            try (HostFile file = host.open("tmp", HostFile.Open.CREATE, HostFile.Open.TRUNCATE)) {
                file.write(bytes.duplicate(), 0);
                file.sync();
            }
            host.rename("tmp", name);
            host.syncDirectory(".");
            return null;
        });
    }

    void delete(String name) {
        unchecked(() -> {
            host.unlink(name);
            return null;
        });
    }
}
