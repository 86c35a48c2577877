import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import raftsim.Declaration;
import raftsim.Host;
import raftsim.Node;
import raftsim.Raftsim;

/** Interprets the statements of ../file_cases: in a node, or with an argument in a plain JVM. */
final class FileCases implements Node {
    private static final int PAGE = Integer.getInteger("page");
    private static final int KILLED = 137;
    private static final Map<String, MapMode> MODES =
            Map.of("r", MapMode.READ_ONLY, "rw", MapMode.READ_WRITE, "private", MapMode.PRIVATE);

    private final Host host; // It is null in a plain JVM.
    private final Map<String, MemorySegment> mappings = new HashMap<>();
    private final Map<String, Arena> arenas = new HashMap<>();
    private FileChannel held;

    private FileCases(Host host) {
        this.host = host;
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments.length > 0) {
            Runtime.getRuntime().halt(new FileCases(null).run() ? KILLED : 0);
        }
        Raftsim.serve(Declaration.level(0), (host, _) -> {
            host.setTimer(0, Duration.ofMillis(1));
            return new FileCases(host);
        });
    }

    @Override
    public void timer(long timer) throws IOException {
        run();
    }

    @Override
    public void receive(int from, byte[] packet) {}

    @Override
    public void propose(long request, byte[] command) {}

    /** Returns true at a kill. */
    private boolean run() throws IOException {
        long killsLeft = Files.size(Files.writeString(Path.of("s"), "1", CREATE, APPEND)) - 1;
        for (String line : System.getenv("STATEMENTS").split("\n")) {
            if (line.equals("kill")) {
                killsLeft--;
            } else if (killsLeft == 0) {
                execute(line, (line + " 0 0 0").split(" "));
            }
        }
        return killsLeft < 0;
    }

    private void execute(String line, String[] words) throws IOException {
        String name = words[1];
        File file = new File(name);
        MemorySegment mapping = mappings.get(name);
        long offset = bytesOf(words[2]);
        byte[] page = words[3].substring(0, 1).repeat(PAGE).getBytes();
        switch (words[0]) {
            case "map" -> map(name, offset, bytesOf(words[3]), words[4], MODES.get(words[5]));
            case "store" -> mapping.asSlice(offset, PAGE).fill(page[0]);
            case "last" -> mapping.asSlice(offset + PAGE - 1, 1).fill(page[0]);
            case "load" -> show(line, mapping.asSlice(offset, PAGE).asByteBuffer());
            case "unmap" -> arenas.get(name).close();
            case "msync" -> mapping.asSlice(offset, bytesOf(words[3])).force();
            case "size" -> new RandomAccessFile(file, "rw").setLength(offset);
            case "empty" -> new FileOutputStream(file).close();
            case "write" -> open(name).write(ByteBuffer.wrap(page), offset);
            case "read" -> {
                open(name).read(ByteBuffer.wrap(page), offset);
                show(line, ByteBuffer.wrap(page));
            }
            case "append" -> Files.write(file.toPath(), page, APPEND);
            case "length" -> report(line, file.length() / PAGE);
            case "sync" -> open(name).force(true);
            case "mkdir" -> report(line, file.mkdir());
            case "remove" -> report(line, file.delete());
            case "rename" -> report(line, file.renameTo(new File(words[2])));
            case "link" -> report(line, link(name, words[2]));
            case "list" -> report(line, String.join(" ", file.list()));
            case "hold" -> held = FileChannel.open(file.toPath());
            case "sync-held" -> held.force(true);
            case "try-sync" -> report(line, trySync(open(name)));
            case "try-sync-held" -> report(line, trySync(held));
            case "send" -> send();
            default -> throw new IllegalArgumentException(line);
        }
    }

    private static long bytesOf(String pages) {
        return Character.isDigit(pages.charAt(0)) ? Long.parseLong(pages) * PAGE : 0;
    }

    private static FileChannel open(String name) throws IOException {
        return FileChannel.open(Path.of(name), CREATE, READ, WRITE);
    }

    private void map(String name, long offset, long size, String file, MapMode mode)
            throws IOException {
        try (FileChannel channel = open(file)) {
            arenas.put(name, Arena.ofConfined());
            mappings.put(name, channel.map(mode, offset, size, arenas.get(name)));
        }
    }

    private static boolean link(String from, String to) {
        try {
            Files.createLink(Path.of(to), Path.of(from));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean trySync(FileChannel channel) {
        try {
            channel.force(true);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void send() {
        if (host != null) {
            host.send(2, new byte[1], null);
        }
    }

    private void show(String line, ByteBuffer page) {
        report(line, new String(new byte[] {page.get(0), page.get(PAGE - 1)}).replace('\0', '.'));
    }

    private void report(String line, Object result) {
        if (host == null) {
            System.out.println("= " + line + ": " + result);
        } else {
            host.log("= " + line + ": " + result);
        }
    }
}
