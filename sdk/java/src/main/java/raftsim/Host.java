package raftsim;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The host of one node: its network, timers, clock, random source, state machine and files.
 *
 * <p>Only the thread that runs an event of that node may call it, or in the threaded mode any
 * thread of the node. Once the node has stopped, all calls are ignored, and those on files fail.
 * Paths are relative to the node's own directory, which is {@code "."}.
 */
public final class Host {
    private static final ThreadLocal<Host> CURRENT = new ThreadLocal<>();
    private static final int FREE_CLOCK_READS = 1000;
    private static final JsonObject IO_ERROR = new JsonObject().add("result", -5L);

    /** These calls change no file, and nobody else can see them. */
    private static final Set<String> WITHOUT_EFFECT = Set.of("log", "set_timer", "cancel_timer",
            "no_stall", "snapshot", "close", "pread", "size", "stat", "fstat", "list", "lock",
            "directory_order");

    /** In the threaded mode, all threads of a node may call the host of the latest event. */
    private static boolean isThreaded;
    private static Host latest;

    private final Pipe pipe;
    private final boolean isTracing;
    private final boolean isProbe;
    private final Random random;
    private final HostExecutor executor = new HostExecutor(this);
    private Runnable beforeEffect; // Only the threaded mode has one.
    private JsonObject options;
    private Schedule schedule;
    private long eventMicros;
    private long aheadMicros;
    private long wallOffsetMicros;
    private long clockReads; // In this event.
    private boolean isStopped;
    private boolean hasPanicked;
    private boolean isInStatus;
    private boolean hasWritten; // Since the last status.
    private boolean allSyncsSucceeded;

    Host(Pipe pipe, Config config) {
        this.pipe = pipe;
        isTracing = config.isTracing();
        isProbe = config.isProbe();
        random = new Random(config.seed());
    }

    /** Returns the value that an option of {@link Declaration#option} has in this run. */
    public long option(String name) {
        if (options == null || !options.has(name)) {
            throw new IllegalArgumentException("the option " + name + " is not declared");
        }
        return options.number(name);
    }

    /** Returns the host of the running event, for code that cannot be given one; or null. */
    public static Host current() {
        return isThreaded ? latest : CURRENT.get();
    }

    static void allowAllThreads() {
        isThreaded = true;
    }

    /**
     * Returns the node's monotonic clock. It stands still during an event, except that each reading
     * after the 1,000th moves it ahead by a millisecond, for good, so that a loop that waits for it
     * ends.
     */
    public Duration now() {
        if (++clockReads > FREE_CLOCK_READS) {
            aheadMicros += 1000;
        }
        return Duration.of(eventMicros + aheadMicros, ChronoUnit.MICROS);
    }

    /** Returns the node's wall clock, which differs between nodes and jumps both ways. */
    public Instant wall() {
        return Instant.EPOCH.plus(now()).plus(wallOffsetMicros, ChronoUnit.MICROS);
    }

    /** Returns a clock that shows {@link #now} as the time since the epoch. */
    public Clock clock() {
        return new HostClock(ZoneOffset.UTC);
    }

    /** Returns the node's random source, which {@link Config#seed} seeds. */
    public Random random() {
        return random;
    }

    /** Returns an executor for a library's tasks, which needs no calls from the node. */
    public HostExecutor executor() {
        return executor;
    }

    /** With {@code TASKS}: returns the schedule of this event, for the node's own scheduler. */
    public Schedule schedule() {
        return schedule;
    }

    /**
     * Sends a packet. The label, which may be null, describes it in traces, and starts with its
     * type as one word. Its {@code toString} is called only for a trace.
     */
    public void send(int to, byte[] packet, Object label) {
        send(to, packet, label, null);
    }

    /** Level 3: sends a packet with what the receiver will rely on, or null. */
    public void send(int to, byte[] packet, Object label, Promise promise) {
        call(JsonWriter.call("send").put("to", to).put("bytes", packet)
                .put("label", isTracing && label != null ? label.toString() : null)
                .put("promise", promise == null ? null : promise.json));
    }

    /**
     * Starts or restarts a timer, which fires once. The node chooses the ids of its timers. The
     * delay is rounded up to microseconds.
     */
    public void setTimer(long timer, Duration delay) {
        call(JsonWriter.call("set_timer").put("timer", timer).put("delay_us", delay));
    }

    /** Stops a timer, if it is running. */
    public void cancelTimer(long timer) {
        call(JsonWriter.call("cancel_timer").put("timer", timer));
    }

    /** Executes a committed command. Apply commands in log order, and skip other entries. */
    public void apply(long index, byte[] command) {
        apply(index, command, Verdict.EXECUTED);
    }

    /** Applies a command that the node may discard instead of executing. That needs no sessions. */
    public void apply(long index, byte[] command, Verdict verdict) {
        call(JsonWriter.call("apply").put("index", index).put("command", command)
                .put("verdict", verdict));
    }

    /** Returns the present state of the state machine. */
    public byte[] snapshot() {
        return ask(JsonWriter.call("snapshot")).bytes("bytes");
    }

    /** Replaces the state machine by a snapshot, from any node, of the log up to the index. */
    public void restore(long index, byte[] snapshot) {
        call(JsonWriter.call("restore").put("index", index).put("bytes", snapshot));
    }

    /** Ends a request, in the event that brought it or in a later one. */
    public void reply(long request, Outcome outcome) {
        reply(request, outcome, 0);
    }

    /**
     * Ends a request with a value: the leader to ask for {@code REFUSED}, the new session, which
     * is not 0, for {@code OK} after {@link Node#openSession}, or the index of a served read.
     */
    public void reply(long request, Outcome outcome, long value) {
        call(JsonWriter.call("reply").put("request", request).put("outcome", outcome)
                .put("value", value));
    }

    /** Adds a line to traces and reports. Its {@code toString} is called only for them. */
    public void log(Object text) {
        if (isTracing) {
            call(JsonWriter.call("log").put("text", String.valueOf(text)));
        }
    }

    /** Reports an exception that a library has caught, as if the event had thrown it. */
    public void panic(Throwable error) {
        panic(Panic.kind(error), Panic.text(error));
    }

    /** Reports an error. The kind is part of the finding's signature, so it should not vary. */
    public void panic(String kind, String text) {
        hasPanicked = true;
        JsonWriter call = JsonWriter.call("panic").put("kind", kind).put("text", text);
        call(isInStatus ? call.put("is_in_status", true) : call);
    }

    void setInStatus(boolean isInStatus) {
        this.isInStatus = isInStatus;
    }

    /** Stops the node after this event. It is restarted later. */
    public void exit() {
        call(JsonWriter.call("exit"));
    }

    // ---- files ----

    /** Opens a file for reading and writing. */
    public HostFile open(String path, HostFile.Open... options) throws IOException {
        List<HostFile.Open> flags = List.of(options);
        JsonObject answer = onFile(path, onPath("open", path).put("flags", flags));
        boolean isAppending = flags.contains(HostFile.Open.APPEND);
        return new HostFile(this, path, answer.number("result"), isAppending);
    }

    /** Opens or creates a file, and reads it. Its first chunk needs no round trip of its own. */
    HostFile.WithContents openAndRead(String path) throws IOException {
        JsonObject answer = onFile(path, onPath("open", path)
                .put("flags", List.of(HostFile.Open.CREATE)).put("read", HostFile.CHUNK_MAX));
        requireSuccess(path, "pread", answer.number("read"));
        HostFile file = new HostFile(this, path, answer.number("result"), false);
        return new HostFile.WithContents(file, file.readRest(answer.bytes("bytes")));
    }

    /** Renames a file or directory atomically. That does not sync its contents. */
    public void rename(String from, String to) throws IOException {
        onFile(from, JsonWriter.call("rename").put("from", from).put("to", to));
    }

    /** Gives a file a further name. That does not sync its contents. */
    public void link(String from, String to) throws IOException {
        onFile(from, JsonWriter.call("link").put("from", from).put("to", to));
    }

    /** Describes a file or a directory. */
    public FileStat stat(String path) throws IOException {
        return FileStat.of(onFile(path, onPath("stat", path)));
    }

    /** Removes a file, or an empty directory. */
    public void unlink(String path) throws IOException {
        onFile(path, onPath("unlink", path));
    }

    /** Creates a directory. */
    public void mkdir(String path) throws IOException {
        onFile(path, onPath("mkdir", path));
    }

    /** Returns the sorted names in a directory. */
    public List<String> list(String path) throws IOException {
        List<?> names = onFile(path, onPath("list", path)).list("names");
        return names.stream().map(String.class::cast).toList();
    }

    /** Makes the names in a directory durable. It blocks like {@link HostFile#sync}. */
    public void syncDirectory(String path) throws IOException {
        onFile(path, onPath("sync_directory", path));
    }

    /** Most starts are probes. No error is injected into those, so they save the round trip. */
    void syncExistingDirectory(String path) throws IOException {
        if (isProbe) {
            call(onPath("sync_directory", path).put("no_reply", true));
        } else {
            syncDirectory(path);
        }
    }

    /** Starts a sync of the names in a directory, like {@link HostFile#syncAsync}. */
    public void syncDirectoryAsync(String path, long token) throws IOException {
        onFile(path, onPath("sync_directory_async", path).put("token", token));
    }

    /**
     * Returns whether no sync of this node has failed, also before its restarts. Otherwise its
     * files may show bytes that no later sync makes durable, so recovery must write them again.
     */
    public boolean allSyncsSucceeded() {
        return allSyncsSucceeded;
    }

    private static JsonWriter onPath(String call, String path) {
        return JsonWriter.call(call).put("path", path);
    }

    /** Returns the answer to a call, or throws the exception for its errno of Linux. */
    JsonObject onFile(String path, JsonWriter call) throws IOException {
        JsonObject answer = ask(call);
        requireSuccess(path, call.callName(), answer.number("result"));
        return answer;
    }

    private static void requireSuccess(String path, String call, long result) throws IOException {
        if (result >= 0) {
            return;
        }
        throw switch ((int) -result) {
            case 2 -> new NoSuchFileException(path);
            case 17 -> new FileAlreadyExistsException(path);
            case 20 -> new NotDirectoryException(path);
            case 39 -> new DirectoryNotEmptyException(path);
            default -> new FileSystemException(
                    path, null, call + " failed: " + errorText((int) -result));
        };
    }

    private static String errorText(int errno) {
        return switch (errno) {
            case 5 -> "Input/output error";
            case 11 -> "Resource temporarily unavailable";
            case 21 -> "Is a directory";
            case 22 -> "Invalid argument";
            case 24 -> "Too many open files";
            case 28 -> "No space left on device";
            case 36 -> "File name too long";
            default -> "errno " + errno;
        };
    }

    // ---- the pipe ----

    void beginEvent(JsonObject event) {
        if (event.text("event").equals("start")) {
            options = event.object("config").object("options");
            allSyncsSucceeded = event.flag("all_syncs_succeeded");
        }
        eventMicros = event.number("now_us");
        wallOffsetMicros = event.number("wall_us") - eventMicros;
        schedule = Schedule.of(event.object("schedule"));
        HostLogging.beginEvent(isTracing);
        clockReads = 0;
        CURRENT.set(this);
        latest = this;
    }

    long eventNanos() {
        return eventMicros * 1000;
    }

    long wallOffsetNanos() {
        return wallOffsetMicros * 1000;
    }

    void stop() {
        isStopped = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    void setBeforeEffect(Runnable action) {
        beforeEffect = action;
    }

    void noteWrite() {
        hasWritten = true;
    }

    void noteStatus() {
        hasWritten = false;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    boolean hasPanicked() {
        return hasPanicked;
    }

    /** The protocol attributes a call to the node of the current event, so others must not call. */
    void call(JsonWriter call) {
        if (isStopped) {
            return;
        }
        if (current() != this) {
            throw new IllegalStateException("a host is called outside the events of its node");
        }
        if (beforeEffect != null && !WITHOUT_EFFECT.contains(call.callName())) {
            beforeEffect.run();
        }
        pipe.write(call);
    }

    JsonObject ask(JsonWriter call) {
        call(call);
        JsonObject answer = isStopped ? IO_ERROR : pipe.read();
        if (call.callName().contains("sync") && answer.number("result") < 0) {
            allSyncsSucceeded = false;
        }
        return answer;
    }

    private final class HostClock extends Clock {
        private final ZoneId zone;

        HostClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new HostClock(other);
        }

        @Override
        public Instant instant() {
            return Instant.EPOCH.plus(now());
        }
    }
}
