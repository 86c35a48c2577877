import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.zip.GZIPOutputStream;

/** The JDK's own monitors, clocks and static state. */
final class JdkProbes {
    private JdkProbes() {}

    private static final class SlowStream extends ByteArrayOutputStream {
        @Override
        public void write(byte[] bytes, int start, int size) {
            Probes.slowly(null);
        }

        @Override
        public String toString() {
            return Probes.slowly("text");
        }
    }

    private static Object contend(Callable<?> work) throws Exception {
        Future<?> other = Probes.start(work);
        return List.of(work.call(), other.get());
    }

    static Object waitsInLogHandler() throws Exception {
        StreamHandler handler = new StreamHandler(new SlowStream(), new SimpleFormatter());
        return contend(() -> {
            handler.publish(new LogRecord(Level.INFO, "line"));
            handler.flush();
            return true;
        });
    }

    static Object waitsInGzip() throws Exception {
        OutputStream out = new GZIPOutputStream(new SlowStream(), 1 << 15);
        byte[] bytes = new byte[1 << 16];
        new Random(1).nextBytes(bytes);
        return contend(() -> {
            out.write(bytes);
            return true;
        });
    }

    static Object waitsInStringBuffer() throws Exception {
        StringBuffer buffer = new StringBuffer();
        return contend(() -> buffer.append(new SlowStream()));
    }

    static Object waitsInReferenceQueue() throws Exception {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        Reference<Object> reference = new WeakReference<>(queue, queue);
        Future<?> removed = Probes.start(queue::remove);
        return List.of(queue.remove(5) == null, reference.enqueue(), removed.get() == reference,
                Probes.attempt(() -> queue.remove(-1)));
    }

    static Object interruptedWaiterTakesNoNotification() throws Exception {
        Object lock = new Object();
        Thread first = startWaiter(lock);
        Thread second = startWaiter(lock);
        synchronized (lock) {
            first.interrupt();
            await(first, Thread.State.BLOCKED);
            lock.notify();
        }
        second.join(30_000);
        return second.getState();
    }

    private static Thread startWaiter(Object lock) {
        Thread thread = new Thread(() -> Probes.attempt(() -> {
            synchronized (lock) {
                lock.wait();
                return null;
            }
        }));
        thread.start();
        await(thread, Thread.State.WAITING);
        return thread;
    }

    private static void await(Thread thread, Thread.State state) {
        while (thread.getState() != state) {
            Probes.slowly(null);
        }
    }

    static Object commonPoolNeverEnds() throws Exception {
        ForkJoinPool pool = ForkJoinPool.commonPool();
        pool.shutdown();
        return List.of(pool.shutdownNow(), pool.awaitTermination(1, TimeUnit.DAYS),
                pool.submit(() -> 1).get());
    }

    static Object virtualThreadInheritsNothing() throws Exception {
        ThreadLocal<String> local = new InheritableThreadLocal<>();
        local.set("inherited");
        ThreadFactory factory = Thread.ofVirtual().inheritInheritableThreadLocals(false).factory();
        return Executors.newSingleThreadExecutor(factory).submit(local::get).get();
    }

    static Object defaults() {
        String before = describeDefaults();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        Locale.setDefault(Locale.UK);
        Locale.setDefault(Locale.Category.FORMAT, Locale.CANADA);
        Properties properties = new Properties(System.getProperties());
        properties.setProperty("changed", "yes");
        System.setProperties(properties);
        return before + describeDefaults();
    }

    private static String describeDefaults() {
        return List.of(TimeZone.getDefault().getID(), Locale.getDefault(),
                Locale.getDefault(Locale.Category.FORMAT), System.getProperty("changed", "no"))
                .toString();
    }

    static Object archiveAsFileSystem() throws Exception {
        FileSystem zip = FileSystems.newFileSystem(
                URI.create("jar:" + Path.of("files.zip").toUri()), Map.of("create", "true"));
        long time = Files.getLastModifiedTime(Files.writeString(zip.getPath("a"), "x")).toMillis();
        return Math.abs(time - System.currentTimeMillis()) < 600_000;
    }

    static Object withoutNativeLibrary() {
        return Probes.attempt(() -> {
            System.loadLibrary("absent");
            return null;
        });
    }
}
