import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import raftsim.Declaration;
import raftsim.Host;
import raftsim.HostFile;
import raftsim.Raftsim;
import raftsim.RecordLog;

/** A node for the real raftsim that tests files and the record log, and then throws. */
final class Storage {
    private Storage() {}

    public static void main(String[] arguments) throws IOException {
        Raftsim.serve(Declaration.level(0), (host, config) -> {
            files(host);
            recordLog(host);
            throw new IllegalStateException("all storage tests have passed");
        });
    }

    private static void files(Host host) throws IOException {
        host.mkdir("d");
        try (HostFile file = host.open("d/b", HostFile.Open.CREATE, HostFile.Open.EXCLUSIVE)) {
            file.lock();
            file.write(ByteBuffer.wrap(bytes("hello")));
            file.position(1).write(ByteBuffer.wrap(bytes("a")));
            file.truncate(4).truncate(9).allocate(5);
            host.open("d/b", HostFile.Open.APPEND).write(ByteBuffer.wrap(bytes("!")));
            fails(FileSystemException.class, () -> {
                host.open("d/b").lock();
                return null;
            });
        }
        assert Arrays.equals(contents(host, "d/b"), bytes("hall\0!"));
        host.open("d/c", HostFile.Open.CREATE).close();
        host.rename("d/c", "d/\"a");
        assert host.list("d").equals(List.of("\"a", "b"));
        host.unlink("d/\"a");
        fails(NoSuchFileException.class, () -> host.open("d/\"a"));
        fails(FileAlreadyExistsException.class,
                () -> host.open("d/b", HostFile.Open.CREATE, HostFile.Open.EXCLUSIVE));
        assert host.open("d/b", HostFile.Open.TRUNCATE).size() == 0;
    }

    private static void recordLog(Host host) throws IOException {
        RecordLog log = RecordLog.open(host, "d/log").log();
        log.append(bytes("one"));
        assert HexFormat.of().formatHex(contents(host, "d/log")).equals("03000000009aa9296f6e65");
        log.append(bytes(""));
        log.append(bytes("three"));
        HostFile file = host.open("d/log");
        file.allocate(64);
        assert records(host).equals(List.of("one", "", "three")) : "zeros are no record";
        file.write(ByteBuffer.wrap(bytes("T")), 27);
        assert records(host).equals(List.of("one", "")) : "the checksum covers the payload";
        file.truncate(18);
        assert records(host).equals(List.of("one")) : "a header is torn";
        assert file.size() == 11 : "the torn tail is cut off";
        log.rewrite(List.of(bytes("x"), bytes("y")));
        log.append(bytes("z"));
        assert records(host).equals(List.of("x", "y", "z"));

        byte[] large = new byte[(1 << 20) + 5]; // It needs two lines of the protocol.
        new Random(1).nextBytes(large);
        log.append(large);
        assert Arrays.equals(RecordLog.open(host, "d/log").records().get(3), large);
    }

    private static List<String> records(Host host) throws IOException {
        return RecordLog.open(host, "d/log").records().stream()
                .map(record -> new String(record, StandardCharsets.UTF_8)).toList();
    }

    private static byte[] contents(Host host, String path) throws IOException {
        return Channels.newInputStream(host.open(path)).readAllBytes();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void fails(Class<?> expected, Callable<?> call) {
        try {
            call.call();
        } catch (Exception e) {
            assert e.getClass() == expected : e;
            return;
        }
        throw new AssertionError("no " + expected);
    }
}
