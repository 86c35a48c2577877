package jdk.internal.raftsim;

import static jdk.internal.raftsim.OpenFiles.check;
import static jdk.internal.raftsim.OpenFiles.get;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import sun.nio.ch.IOStatus;

/** The native methods behind FileChannel and MappedByteBuffer. */
public final class ChannelHooks {
    static final String FILES = "sun.nio.ch.UnixFileDispatcherImpl";

    private static final String MAPPED = "java.nio.MappedMemoryUtils";
    private static final int IOVEC_SIZE = 16;

    private static long deviceCount;

    private ChannelHooks() {}

    /** Returns whether a channel has a simulated file. */
    public static boolean isSimulated(FileDescriptor file) {
        return OpenFiles.isSimulated(OpenFiles.number(file));
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int read0(FileDescriptor file, long address, int size) throws IOException {
        return pread0(file, address, size, OpenFile.AT_POSITION);
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int pread0(FileDescriptor file, long address, int size, long offset)
            throws IOException {
        int count = (int) check(get(file).read(offset, address, size));
        return count == 0 ? IOStatus.EOF : count;
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int write0(FileDescriptor file, long address, int size) throws IOException {
        return pwrite0(file, address, size, OpenFile.AT_POSITION);
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int pwrite0(FileDescriptor file, long address, int size, long offset)
            throws IOException {
        return (int) check(get(file).write(offset, address, size));
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static long readv0(FileDescriptor file, long vectors, int count) throws IOException {
        long total = transferAll(get(file), vectors, count, false);
        return total == 0 ? IOStatus.EOF : total;
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static long writev0(FileDescriptor file, long vectors, int count) throws IOException {
        return transferAll(get(file), vectors, count, true);
    }

    private static long transferAll(OpenFile file, long vectors, int count, boolean isWrite)
            throws IOException {
        long total = 0;
        for (int i = 0; i < count; i++) {
            long address = Fields.UNSAFE.getLong(vectors + i * IOVEC_SIZE);
            int size = (int) Fields.UNSAFE.getLong(vectors + i * IOVEC_SIZE + Long.BYTES);
            int done = isWrite ? file.write(OpenFile.AT_POSITION, address, size)
                    : file.read(OpenFile.AT_POSITION, address, size);
            total += check(total > 0 ? Math.max(done, 0) : done);
            if (done < size) {
                break;
            }
        }
        return total;
    }

    /** The JDK then copies the bytes itself. */
    @Replaces(in = "sun.nio.ch.FileDispatcherImpl", names = {"transferTo0", "transferFrom0"})
    public static long transfer() {
        return IOStatus.UNSUPPORTED_CASE;
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int force0(FileDescriptor file) throws IOException {
        return (int) check(get(file).sync());
    }

    /** A negative position asks for the present one. */
    @Replaces(in = FILES, when = "isSimulated")
    public static long seek0(FileDescriptor file, long position) throws IOException {
        if (position >= 0) {
            get(file).position = position;
        }
        return get(file).position;
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int truncate0(FileDescriptor file, long size) throws IOException {
        return (int) check(get(file).truncate(size));
    }

    /** A node is one process, within which the JDK itself keeps locks apart. */
    @Replaces(in = FILES, names = {"lock0", "release0", "isOther0"}, when = "isSimulated")
    public static void succeed() {}

    /** The JDK's table of locks outlives a crash, so each incarnation is another device. */
    @Replaces(in = "sun.nio.ch.FileKey", when = "isSimulated")
    public static void init(FileDescriptor file, long[] deviceAndId) throws IOException {
        deviceAndId[0] = Incarnation.current().singleton("device", () -> --deviceCount);
        deviceAndId[1] = get(file).stat().id();
    }

    /** The JDK signals a thread to end its system call, but a simulated sync ends by itself. */
    @Replaces(in = "sun.nio.ch.NativeThread")
    public static void signal0() {}

    @Replaces(in = "sun.nio.ch.SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder")
    public static ExecutorService defaultExecutor() {
        return Incarnation.current().singleton("file pool", Executors::newCachedThreadPool);
    }

    // ---- mappings ----

    @Replaces(in = FILES)
    public static long map0(FileDescriptor file, int mode, long offset, long size)
            throws IOException {
        if (!isSimulated(file)) {
            ProcessHooks.refuse();
        }
        Mappings mappings = OpenFiles.current().mappings;
        return check(mappings.map(get(file), offset, size, Mappings.Mode.values()[mode]));
    }

    /** The JDK's cleaner must not pass the address of a simulated mapping to munmap. */
    @Replaces(in = FILES, when = Replaces.ALWAYS)
    public static void unmap0(long address) {
        if (Scheduler.isInside()) {
            OpenFiles.current().mappings.unmap(address);
        }
    }

    @Replaces(in = MAPPED, names = "force0")
    public static void forceMapping(FileDescriptor closed, long address, long size)
            throws IOException {
        check(OpenFiles.current().mappings.sync(address, size));
    }

    @Replaces(in = MAPPED, names = {"load0", "unload0"})
    public static void advise() {}

    @Replaces(in = MAPPED)
    public static boolean isLoaded0() {
        return true;
    }
}
