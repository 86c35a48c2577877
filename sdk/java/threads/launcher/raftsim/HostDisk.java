package raftsim;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import jdk.internal.raftsim.Disk;

/**
 * A node's disk, through the pipe. Round trips take most of the time of a run, so it avoids them in
 * two ways. Only this incarnation changes the disk, so an answer is kept until it makes a change.
 * And raftsim injects no errors into a probe, so its writes and syncs get no answer.
 */
final class HostDisk implements Disk {
    /** raftsim limits the length of a line. */
    private static final int CHUNK_MAX = 1 << 20;

    private final Host host; // It is null for the main method, which has no files.
    private final boolean isProbe;
    private final Map<String, List<String>> listings = new HashMap<>();
    private final Map<String, Stat> statsOfOthers = new HashMap<>(); // Directories, and errors.
    private final Map<String, Stat> statsByPath = new HashMap<>();
    private final Map<Integer, Stat> statsByFile = new HashMap<>();
    private final Queue<Semaphore> syncs = new ArrayDeque<>(); // The pending ones, oldest first.
    private long syncsEnded; // It is also the token of the last one that has ended.
    private boolean syncsBlockNode = true;
    private boolean hasTemporaryDirectory;
    private boolean isInStatus;
    private Integer directoryOrder; // It is null until it is needed.

    HostDisk(Host host, boolean isProbe) {
        this.host = host;
        this.isProbe = isProbe;
    }

    /** Until here a sync has blocked the whole node, so that no status shows half a recovery. */
    void endStart() {
        syncsBlockNode = false;
    }

    void setInStatus(boolean isInStatus) {
        this.isInStatus = isInStatus;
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
        return flags.isEmpty() ? result(call) : changeName(call);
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
            forgetSizes();
            int result = post(
                    onFile("pwrite", file).put("offset", offset + count).put("bytes", bytes),
                    bytes.length);
            if (result < 0) {
                return count > 0 ? count : result;
            }
            count += result;
        }
        return count;
    }

    @Override
    public boolean takesStores() {
        return !isInStatus;
    }

    @Override
    public void store(List<Store> stores) {
        host.noteWrite();
        host.call(JsonWriter.call("begin_stores"));
        stores.forEach(this::postStore);
        host.call(JsonWriter.call("end_stores"));
    }

    /** A store fails only at a limit of the disk, which raftsim then reports. */
    private void postStore(Store store) {
        host.call(onFile("pwrite", store.file()).put("offset", store.offset())
                .put("bytes", store.bytes()).put("no_reply", true));
    }

    @Override
    public int truncate(int file, long size) {
        forgetSizes();
        return result(onFile("truncate", file).put("size", size));
    }

    @Override
    public int sync(int file) {
        return syncsBlockNode ? post(onFile("sync", file), 0) : await(onFile("sync_async", file));
    }

    @Override
    public int syncRange(int file, long start, long end) {
        JsonWriter call = onFile(syncsBlockNode ? "msync" : "msync_async", file)
                .put("start", start).put("end", end);
        return syncsBlockNode ? post(call, 0) : await(call);
    }

    @Override
    public int syncDirectory(String path) {
        if (!stat(path).isDirectory()) {
            return 0; // It was removed after it was opened.
        }
        return syncsBlockNode ? post(onPath("sync_directory", path), 0)
                : await(onPath("sync_directory_async", path));
    }

    private int await(JsonWriter call) {
        int result = post(call.put("token", syncsEnded + syncs.size() + 1), 0);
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
        Stat stat = statsByPath.getOrDefault(path, statsOfOthers.get(path));
        if (stat == null) {
            stat = describe(onPath("stat", path));
            (stat.result() < 0 || stat.isDirectory() ? statsOfOthers : statsByPath).put(path, stat);
        }
        return stat;
    }

    private Stat describe(JsonWriter call) {
        JsonObject answer = ask(call);
        int result = (int) answer.number("result");
        return result < 0 ? new Stat(result, 0, 0, 0, false) : new Stat(0, answer.number("id"),
                answer.number("size"), answer.integer("links"), answer.flag("is_directory"));
    }

    @Override
    public int list(String path, List<String> names) {
        if (!listings.containsKey(path)) {
            JsonObject answer = ask(onPath("list", path));
            if (answer.number("result") < 0) {
                return (int) answer.number("result");
            }
            listings.put(path, arrange(answer.list("names")));
        }
        names.addAll(listings.get(path));
        return 0;
    }

    /** Obeys the setting directory-order. As in ext4, a hash of the names decides. */
    private List<String> arrange(List<?> sorted) {
        if (directoryOrder == null) {
            directoryOrder = result(JsonWriter.call("directory_order"));
        }
        List<String> names = new ArrayList<>();
        sorted.forEach(name -> names.add((String) name));
        if (directoryOrder > 0) {
            names.sort(Comparator.comparingLong(this::rank));
        }
        return names;
    }

    private long rank(String name) {
        long hash = directoryOrder;
        for (byte b : name.getBytes(StandardCharsets.UTF_8)) {
            hash = new SplittableRandom(hash + Byte.toUnsignedInt(b)).nextLong();
        }
        return hash;
    }

    @Override
    public int mkdir(String path) {
        return changeName(onPath("mkdir", path));
    }

    @Override
    public int unlink(String path) {
        return changeName(onPath("unlink", path));
    }

    @Override
    public int rename(String from, String to) {
        return changeName(onPaths("rename", from, to));
    }

    @Override
    public int link(String from, String to) {
        return changeName(onPaths("link", from, to));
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

    private JsonWriter onPaths(String call, String from, String to) {
        return JsonWriter.call(call).put("from", name(from)).put("to", name(to));
    }

    private static JsonWriter onFile(String call, int file) {
        return JsonWriter.call(call).put("file", file);
    }

    private int changeName(JsonWriter call) {
        int result = result(call);
        if (result != EEXIST && result != ENOENT) {
            listings.clear();
            statsOfOthers.clear();
            forgetSizes();
        }
        return result;
    }

    private void forgetSizes() {
        statsByPath.clear();
        statsByFile.clear();
        host.noteWrite();
    }

    /** Makes a call that fails only if raftsim injects an error, and returns its result. */
    private int post(JsonWriter call, int success) {
        if (!isProbe) {
            return result(call);
        }
        host.call(call.put("no_reply", true));
        return success;
    }

    private int result(JsonWriter call) {
        return (int) ask(call).number("result");
    }

    private JsonObject ask(JsonWriter call) {
        return host == null ? new JsonObject().add("result", (long) ENOENT) : host.ask(call);
    }
}
