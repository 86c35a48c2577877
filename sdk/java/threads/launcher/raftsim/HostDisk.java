package raftsim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import jdk.internal.raftsim.Disk;

/**
 * A node's disk, through the pipe. Only this incarnation changes the disk while it lives, so what
 * it has learned of a file stays true until then, which saves most round trips of a start.
 */
final class HostDisk implements Disk {
    /** raftsim limits the length of a line. */
    private static final int CHUNK_MAX = 1 << 20;

    private final Host host; // It is null for the main method, which has no files.
    private final Map<String, Stat> statsByPath = new HashMap<>();
    private final Map<Integer, Stat> statsByFile = new HashMap<>();
    private final Queue<Semaphore> syncs = new ArrayDeque<>(); // The pending ones, oldest first.
    private long syncsEnded; // It is also the token of the last one that has ended.
    private boolean syncsBlockNode = true;
    private boolean hasTemporaryDirectory;

    HostDisk(Host host) {
        this.host = host;
    }

    /** Until here a sync has blocked the whole node, so that no status shows half a recovery. */
    void endStart() {
        syncsBlockNode = false;
    }

    boolean hasPendingSync() {
        return !syncs.isEmpty();
    }

    /** Wakes the threads that wait for this sync and earlier ones. */
    void synced(long token) {
        for (; syncsEnded < token; syncsEnded++) {
            syncs.remove().release();
        }
    }

    @Override
    public int open(String path, boolean creates, boolean isExclusive, boolean truncates) {
        List<HostFile.Open> flags = new ArrayList<>();
        if (creates) {
            flags.add(HostFile.Open.CREATE);
        }
        if (creates && isExclusive) {
            flags.add(HostFile.Open.EXCLUSIVE);
        }
        if (truncates) {
            flags.add(HostFile.Open.TRUNCATE);
        }
        JsonWriter call = onPath("open", path).put("flags", flags);
        return flags.isEmpty() ? result(call) : change(call);
    }

    @Override
    public void close(int file) {
        statsByFile.remove(file);
        host.call(onFile("close", file).put("no_reply", true));
    }

    @Override
    public int read(int file, long offset, byte[] target, int start, int size) {
        int count = 0;
        while (count < size) {
            int wanted = Math.min(size - count, CHUNK_MAX);
            JsonObject answer =
                    ask(onFile("pread", file).put("offset", offset + count).put("size", wanted));
            int result = (int) answer.number("result");
            if (result < 0) {
                return count > 0 ? count : result;
            }
            System.arraycopy(answer.bytes("bytes"), 0, target, start + count, result);
            count += result;
            if (result < wanted) {
                break;
            }
        }
        return count;
    }

    @Override
    public int write(int file, long offset, byte[] source, int start, int size) {
        int count = 0;
        while (count < size) {
            int from = start + count;
            byte[] bytes =
                    Arrays.copyOfRange(source, from, from + Math.min(size - count, CHUNK_MAX));
            int result = change(
                    onFile("pwrite", file).put("offset", offset + count).put("bytes", bytes));
            if (result < 0) {
                return count > 0 ? count : result;
            }
            count += result;
        }
        return count;
    }

    @Override
    public int truncate(int file, long size) {
        return change(onFile("truncate", file).put("size", size));
    }

    @Override
    public int sync(int file) {
        return syncsBlockNode ? result(onFile("sync", file)) : await(onFile("sync_async", file));
    }

    @Override
    public int syncDirectory(String path) {
        return syncsBlockNode ? result(onPath("sync_directory", path))
                : await(onPath("sync_directory_async", path));
    }

    private int await(JsonWriter call) {
        int result = result(call.put("token", syncsEnded + syncs.size() + 1));
        if (result >= 0) {
            Semaphore done = new Semaphore(0);
            syncs.add(done);
            done.acquireUninterruptibly();
        }
        return result;
    }

    @Override
    public Stat stat(int file) {
        return statsByFile.computeIfAbsent(file, _ -> describe(onFile("fstat", file)));
    }

    @Override
    public Stat stat(String path) {
        Stat stat = statsByPath.get(path);
        if (stat == null) {
            stat = describe(onPath("stat", path));
            statsByPath.put(path, stat);
        }
        return stat;
    }

    private Stat describe(JsonWriter call) {
        JsonObject answer = ask(call);
        int result = (int) answer.number("result");
        return result < 0 ? Stat.failure(result) : new Stat(0, answer.number("id"),
                answer.number("size"), answer.integer("links"), answer.flag("is_directory"));
    }

    @Override
    public int list(String path, List<String> names) {
        JsonObject answer = ask(onPath("list", path));
        int result = (int) answer.number("result");
        if (result >= 0) {
            answer.list("names").forEach(name -> names.add((String) name));
        }
        return result;
    }

    @Override
    public int mkdir(String path) {
        return change(onPath("mkdir", path));
    }

    @Override
    public int unlink(String path) {
        return change(onPath("unlink", path));
    }

    @Override
    public int rename(String from, String to) {
        return change(JsonWriter.call("rename").put("from", name(from)).put("to", name(to)));
    }

    @Override
    public int link(String from, String to) {
        return change(JsonWriter.call("link").put("from", name(from)).put("to", name(to)));
    }

    /** Returns the host's form of a path. /tmp appears, durably, when it is first named. */
    private String name(String path) {
        if (!hasTemporaryDirectory && (path + "/").startsWith("/tmp/")) {
            hasTemporaryDirectory = true;
            mkdir("/tmp");
            result(onPath("sync_directory", "/"));
        }
        return path.equals("/") ? "." : path.substring(1);
    }

    private JsonWriter onPath(String call, String path) {
        return JsonWriter.call(call).put("path", name(path));
    }

    private static JsonWriter onFile(String call, int file) {
        return JsonWriter.call(call).put("file", file);
    }

    private int change(JsonWriter call) {
        int result = result(call);
        if (host != null && result != EEXIST) {
            statsByPath.clear();
            statsByFile.clear();
            host.noteWrite();
        }
        return result;
    }

    private int result(JsonWriter call) {
        return (int) ask(call).number("result");
    }

    private JsonObject ask(JsonWriter call) {
        return host == null ? new JsonObject().add("result", (long) ENOENT) : host.ask(call);
    }
}
