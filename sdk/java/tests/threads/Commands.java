import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.prefs.Preferences;
import raftsim.Config;
import raftsim.Declaration;
import raftsim.Host;
import raftsim.HostLogging;
import raftsim.Node;
import raftsim.Raftsim;
import raftsim.Role;
import raftsim.Status;

/** A node without a Raft, whose commands name a way in which it fails. */
public final class Commands implements Node {
    private final Host host;
    private final Lock lock = new ReentrantLock();
    private final Semaphore statusPermit = new Semaphore(1);
    private boolean isHalfDone;
    private long term;

    /** Serves raftsim. */
    public static void main(String[] arguments) throws IOException {
        if (System.getenv("LEVEL") != null) {
            Logger.getLogger("store").setLevel(Level.parse(System.getenv("LEVEL")));
        }
        if (System.getenv("LOGGING") != null) {
            HostLogging.install(record -> !record.getMessage().equals("routine"));
        }
        Raftsim.serve(Declaration.level(1), Commands::new);
    }

    private Commands(Host host, Config config) throws InterruptedException {
        this.host = host;
        Thread.sleep(5);
    }

    @Override
    public void receive(int from, byte[] packet) {}

    @Override
    public void propose(long request, byte[] command) throws Exception {
        switch (new String(command)) {
            case "hibernate" -> whileHalfDone(() -> Thread.sleep(60_000));
            case "nap" -> whileHalfDone(() -> {
                Thread.sleep(1);
                Thread.sleep(1);
            });
            case "starve" -> statusPermit.acquire();
            case "deadlock" -> deadlock();
            case "throw" -> new Thread(() -> Integer.parseInt("x")).start();
            case "exit" -> System.exit(3);
            case "listen" -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).close();
            case "select" -> Selector.open().close();
            case "spawn" -> new ProcessBuilder("true").start();
            case "load" -> System.loadLibrary("absent");
            case "symlink" -> Files.createSymbolicLink(Path.of("from"), Path.of("to"));
            case "preferences" -> Preferences.userRoot().flush();
            case "dump" -> ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpHeap("heap.hprof", true);
            case "offset" -> AtomicIntegerFieldUpdater.newUpdater(Counted.class, "count");
            case "cycle" -> {
                new Thread(() -> host.log(Egg.FIRST)).start();
                host.log(Hen.FIRST);
            }
            case "refuse" -> Logger.getGlobal().log(Level.SEVERE, "routine", new IOException());
            case "complain" -> Logger.getGlobal().log(Level.SEVERE, "bad", new Error());
            case "sabotage" -> breakRuntime();
            case "bean" -> ManagementFactory.getOperatingSystemMXBean();
            case "shared" -> host.log(Sleepy.INSTANCE);
            default -> {
                if (System.getenv("UNLOCKED") != null) {
                    syncWithoutLock();
                } else if (System.getenv("ERRORS") != null) {
                    meetErrors();
                } else {
                    succeed();
                }
            }
        }
    }

    /** Handles a command of raftsim itself. */
    private void succeed() throws Exception {
        if (!Files.exists(Path.of("/some"))) {
            FileCalls.in(Path.of("/some/where")).forEach(host::log);
            overwriteClassPath();
        }
        logToFile();
        ThreadCalls.all();
        host.log("draws " + ThreadCalls.draws());
        whileHalfDone(() -> Thread.sleep(20));
        whileHalfDone(Commands::sync);
        host.log("all is done");
    }

    private void syncWithoutLock() throws IOException {
        term++;
        sync();
        term--;
    }

    /** The first command creates a file, and later ones store to its mapping. */
    private void meetErrors() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile("errors", "rwd")) {
            if (file.length() > 0) {
                host.log("the file has " + file.read());
                var mapping = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1);
                mapping.put((byte) 7);
                mapping.force();
                return;
            }
            try {
                file.write(1);
            } catch (IOException error) {
                host.log("handled " + error.getMessage());
                file.write(2);
            }
        }
    }

    private static void sync() throws IOException {
        try (FileOutputStream out = new FileOutputStream("relative")) {
            out.write(1);
            out.getFD().sync();
        }
    }

    /** The level comes from the main method, and the handler from this incarnation. */
    private static void logToFile() throws IOException {
        Logger logger = Logger.getLogger("store");
        assert logger.getHandlers().length == 0 : "the logger has an earlier incarnation's handler";
        logger.addHandler(new FileHandler("/log"));
        assert !Files.exists(Path.of("/log.1")) : "an earlier incarnation still has the log file";
        Level level = Level.parse(System.getenv().getOrDefault("LEVEL", "INFO"));
        Logger.getLogger("store.index.page").log(level, "inherited");
        assert Files.readString(Path.of("/log")).contains("inherited");
    }

    /** Stands for a bug of the runtime, which fails at the end of this event. */
    private static void breakRuntime() throws ReflectiveOperationException {
        Field running = Class.forName("jdk.internal.raftsim.Scheduler").getDeclaredField("running");
        Field scheduler = running.getType().getDeclaredField("scheduler");
        Field timed = scheduler.getType().getDeclaredField("timed");
        Field.setAccessible(new Field[] {running, scheduler, timed}, true);
        timed.set(scheduler.get(running.get(null)), null);
    }

    private interface Hen {
        String FIRST = Probes.slowly("") + Egg.FIRST;
    }

    private interface Egg {
        String FIRST = Hen.FIRST.trim();
    }

    private enum Counted {
        INSTANCE;

        volatile int count;
    }

    private enum Sleepy {
        INSTANCE;

        Sleepy() {
            LockSupport.parkNanos(1);
        }
    }

    private interface Wait {
        void run() throws Exception;
    }

    private void whileHalfDone(Wait wait) throws Exception {
        lock.lock();
        isHalfDone = true;
        wait.run();
        isHalfDone = false;
        lock.unlock();
    }

    private void deadlock() throws InterruptedException {
        synchronized (this) {
            new Thread(this::lockBoth, "other").start();
            Thread.sleep(1);
            lock.lock();
        }
    }

    private void lockBoth() {
        lock.lock();
        synchronized (this) {
            lock.unlock();
        }
    }

    /** A node can read its class path, but a write there goes to the simulated disk. */
    private static void overwriteClassPath() throws IOException {
        Path file = Path.of(System.getProperty("java.class.path"), "Commands.class");
        assert Files.size(file) > 0 && !file.toFile().delete();
        assert Files.list(file.getParent()).anyMatch(file::equals);
        Path directory = Path.of("/");
        for (Path name : file.getParent()) {
            directory = directory.resolve(name);
            assert directory.toFile().mkdir() || directory.equals(Path.of("/tmp"));
        }
        Files.writeString(file, "");
        new FileOutputStream(file.toFile()).close();
    }

    @Override
    public Status status() throws InterruptedException {
        statusPermit.acquire();
        statusPermit.release();
        lock.lock();
        try {
            if (isHalfDone) {
                throw new IllegalStateException("the status is half done");
            }
            return new Status().role(Role.FOLLOWER).term(term);
        } finally {
            lock.unlock();
        }
    }
}
