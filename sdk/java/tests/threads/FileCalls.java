import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Makes file calls in a directory. Their results must be the same in a node as on a real disk. */
final class FileCalls {
    private final List<String> results = new ArrayList<>();
    private final Path root;

    private FileCalls(Path root) {
        this.root = root;
    }

    /** Prints the results for the real directory that is the argument. */
    public static void main(String[] arguments) throws Exception {
        in(Path.of(arguments[0])).forEach(System.out::println);
    }

    static List<String> in(Path root) throws Exception {
        FileCalls calls = new FileCalls(Files.createDirectories(root));
        calls.streams();
        calls.names();
        calls.paths();
        calls.channels();
        calls.mappings();
        calls.archives();
        calls.listings();
        return calls.results;
    }

    private void note(Callable<Object> call) {
        String result;
        try {
            result = String.valueOf(call.call());
        } catch (Exception error) {
            result = error.toString();
        }
        results.add("file call " + results.size() + ": " + result.replace(root.toString(), ""));
    }

    private Path path(String name) {
        return root.resolve(name);
    }

    private File file(String name) {
        return path(name).toFile();
    }

    private void noteBytes(String name) {
        note(() -> Files.size(path(name)) + " " + Arrays.hashCode(Files.readAllBytes(path(name))));
    }

    private void streams() throws IOException {
        for (boolean appends : List.of(false, true)) {
            try (FileOutputStream out = new FileOutputStream(file("a"), appends)) {
                out.write(200);
                out.write("stream".getBytes(), 1, 4);
                out.getFD().sync();
                note(out.getChannel()::position);
            }
        }
        FileInputStream in = new FileInputStream(file("a"));
        note(() -> List.of(in.read(), in.skip(2), in.available(), in.readAllBytes().length));
        note(() -> List.of(in.read(), in.read(new byte[3]), in.read(new byte[0])));
        in.close();
        note(in::read);
        note(() -> new FileInputStream(file("none")));
        note(() -> new FileInputStream(root.toFile()));
        note(() -> new FileOutputStream(file("none/a")));
        try (RandomAccessFile random = new RandomAccessFile(file("b"), "rwd")) {
            random.seek(5000);
            random.writeLong(-2);
            random.setLength(5004);
            note(() -> List.of(random.getFilePointer(), random.length(), random.read()));
            random.setLength(9000);
            random.seek(4999);
            note(random::readLong);
        }
        try (RandomAccessFile random = new RandomAccessFile(file("b"), "r")) {
            note(() -> {
                random.write(1);
                return null;
            });
        }
        try (ZipOutputStream zip = new ZipOutputStream(new FileOutputStream(file("z")))) {
            zip.putNextEntry(new ZipEntry("inner"));
            zip.write(new byte[100]);
        }
        try (ZipFile zip = new ZipFile(file("z"))) {
            note(() -> zip.getInputStream(zip.getEntry("inner")).readAllBytes().length);
        }
    }

    private void names() {
        note(() -> List.of(file("d/e").mkdir(), file("d/e").mkdirs(), file("d").mkdir()));
        note(() -> List.of(file("d/f").createNewFile(), file("d/f").createNewFile()));
        note(file("d")::createNewFile);
        note(() -> List.of(file("d").isDirectory(), file("d/f").isFile(), file("x").exists()));
        note(() -> List.of(file("a").length(), file("a").canWrite(), file("x").lastModified()));
        note(() -> Stream.of(file("d").list()).sorted().toList() + " " + file("a").list());
        note(() -> file("d/e/../f").getCanonicalPath());
        note(() -> List.of(file("d").delete(), file("d").renameTo(file("g"))));
        note(file("g/f")::delete);
        note(() -> file("g").getUsableSpace() > 0);
        note(() -> File.createTempFile("some", null).delete());
    }

    private void paths() throws IOException {
        note(() -> Files.writeString(path("g/e/t"), "text", CREATE_NEW));
        note(() -> Files.createFile(path("g/e/t")));
        note(() -> Files.createDirectory(path("g")));
        note(() -> Files.createDirectories(path("a/x")));
        note(() -> Files.createDirectories(root.getRoot()).getNameCount());
        note(() -> Files.copy(path("b"), path("c"), StandardCopyOption.COPY_ATTRIBUTES));
        note(() -> Files.mismatch(path("b"), path("c")));
        note(() -> Files.move(path("a"), path("c")));
        note(() -> Files.move(path("a"), path("c"), StandardCopyOption.ATOMIC_MOVE));
        note(() -> Files.move(path("g/e"), path("h"), StandardCopyOption.REPLACE_EXISTING));
        note(() -> Files.isSameFile(Files.createLink(path("l"), path("c")), path("c")));
        note(() -> Files.getAttribute(path("c"), "unix:nlink"));
        note(() -> Files.deleteIfExists(path("h")));
        note(() -> List.of(Files.deleteIfExists(path("l")), Files.deleteIfExists(path("l"))));
        note(() -> List.of(Files.isSymbolicLink(path("c")), Files.isWritable(path("c"))));
        note(() -> Files.setLastModifiedTime(path("c"), FileTime.fromMillis(1)));
        note(() -> Files.getAttribute(Files.setAttribute(path("c"), "dos:readonly", false),
                "dos:hidden"));
        note(() -> Files.getFileStore(root).getUsableSpace() > 0);
        note(() -> Files.deleteIfExists(Files.createTempDirectory("some")));
        note(() -> Files.readString(path("h")));
        note(() -> Files.list(path("c")));
        note(() -> Files.list(path("none")));
        note(() -> path("none").toRealPath());
        note(() -> Files.newDirectoryStream(root, "[h]").iterator().next());
        try (WatchService watcher = root.getFileSystem().newWatchService()) {
            note(() -> root.register(watcher, StandardWatchEventKinds.ENTRY_DELETE).isValid());
            note(watcher::poll);
        }
        try (Stream<Path> all = Files.walk(root)) {
            note(all.sorted()::toList);
        }
    }

    private void channels() throws Exception {
        try (FileChannel file = FileChannel.open(path("k"), CREATE, READ, WRITE, DSYNC);
                FileChannel end = FileChannel.open(path("k"), APPEND);
                FileChannel source = FileChannel.open(path("b"));
                FileChannel directory = FileChannel.open(root)) {
            ByteBuffer[] two = {ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.allocateDirect(3)};
            note(() -> List.of(file.write(two), file.write(ByteBuffer.allocate(2), 40_000)));
            note(() -> List.of(end.write(two[0].clear()), end.position(), file.size()));
            note(() -> List.of(source.transferTo(4000, 2000, file), file.position()));
            note(() -> file.transferFrom(source, 7, 6000));
            noteBytes("k");
            note(() -> file.truncate(4).position());
            two[0].clear();
            two[1].clear();
            note(() -> List.of(file.position(0).read(two), file.read(two[0].clear())));
            note(() -> file.tryLock().isValid());
            note(end::tryLock);
            directory.force(true);
        }
        try (AsynchronousFileChannel file =
                AsynchronousFileChannel.open(path("k"), WRITE, DELETE_ON_CLOSE)) {
            note(file.write(ByteBuffer.allocate(9), 1)::get);
        }
        noteBytes("k");
    }

    /** The archives stay open, so the JDK still has them when the node restarts. */
    private void archives() throws IOException {
        for (int version = 1; version <= 2; version++) {
            try (var out = new ZipOutputStream(Files.newOutputStream(path("open.zip")))) {
                out.putNextEntry(new ZipEntry("version " + version));
                out.write(version);
            }
            Files.setLastModifiedTime(path("open.zip"), FileTime.fromMillis(version * 1000L));
            ZipFile zip = new ZipFile(file("open.zip"));
            ZipEntry entry = zip.entries().nextElement();
            note(() -> entry + " has " + zip.getInputStream(entry).read());
        }
    }

    private void listings() throws IOException {
        DirectoryStream<Path> listing = Files.newDirectoryStream(root);
        var paths = listing.iterator();
        note(listing::iterator);
        listing.close();
        note(paths::hasNext);
        note(listing::iterator);
    }

    private void mappings() throws IOException {
        MappedByteBuffer whole;
        try (FileChannel file = FileChannel.open(path("m"), CREATE, READ, WRITE)) {
            whole = file.map(FileChannel.MapMode.READ_WRITE, 0, 10_001);
            MappedByteBuffer part = file.map(FileChannel.MapMode.READ_ONLY, 4100, 100);
            file.map(FileChannel.MapMode.PRIVATE, 0, 10).put((byte) 9);
            whole.putLong(4094, -1).put(10_000, (byte) 3);
            whole.force();
            file.write(ByteBuffer.wrap(new byte[] {5}), 4101);
            note(() -> List.of(part.getShort(0), whole.get(4101)));
        }
        whole.put(1, (byte) 7);
        noteBytes("m");
    }
}
