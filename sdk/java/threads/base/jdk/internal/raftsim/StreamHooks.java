package jdk.internal.raftsim;

import static jdk.internal.raftsim.OpenFiles.check;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.util.Objects;
import jdk.internal.access.JavaIOFileDescriptorAccess;
import jdk.internal.access.SharedSecrets;

/** The native methods of the streams of java.io, and of RandomAccessFile. */
public final class StreamHooks {
    private static final String INPUT = "java.io.FileInputStream";
    private static final String OUTPUT = "java.io.FileOutputStream";
    private static final String RANDOM = "java.io.RandomAccessFile";
    private static final String DESCRIPTOR = "java.io.FileDescriptor";

    // These are the bits of RandomAccessFile's mode.
    private static final int MODE_READ_WRITE = 2;
    private static final int MODE_SYNC = 4 | 8;

    private StreamHooks() {}

    private static FileDescriptor descriptor(Object stream) throws IOException {
        if (stream instanceof FileInputStream input) {
            return input.getFD();
        } else if (stream instanceof FileOutputStream output) {
            return output.getFD();
        }
        return stream instanceof RandomAccessFile file ? file.getFD() : (FileDescriptor) stream;
    }

    private static OpenFile file(Object stream) throws IOException {
        return OpenFiles.get(descriptor(stream));
    }

    /** Returns whether a stream or a descriptor has a simulated file. */
    public static boolean isSimulated(Object stream) throws IOException {
        return Scheduler.isInside() && OpenFiles.isSimulated(OpenFiles.number(descriptor(stream)));
    }

    /** Returns whether a new FileInputStream gets a simulated file. */
    public static boolean readsSimulated(Object stream, String path) {
        return FilePaths.isSimulated(path);
    }

    /** Returns whether a new RandomAccessFile gets a simulated file. */
    public static boolean opensSimulated(Object file, String path, int mode) {
        return (mode & MODE_READ_WRITE) != 0 ? Scheduler.isInside() : FilePaths.isSimulated(path);
    }

    @Replaces(in = INPUT, names = "open0", when = "readsSimulated")
    public static void openInput(Object stream, String path) throws IOException {
        open(stream, path, OpenFiles.READ_ONLY);
    }

    @Replaces(in = OUTPUT, names = "open0")
    public static void openOutput(Object stream, String path, boolean appends) throws IOException {
        int flags = OpenFiles.WRITE_ONLY | OpenFiles.CREATE;
        open(stream, path, flags | (appends ? OpenFiles.APPEND : OpenFiles.TRUNCATE));
    }

    @Replaces(in = RANDOM, names = "open0", when = "opensSimulated")
    public static void openRandom(Object file, String path, int mode) throws IOException {
        int flags = (mode & MODE_READ_WRITE) == 0 ? 0 : OpenFiles.READ_WRITE | OpenFiles.CREATE;
        open(file, path, flags | ((mode & MODE_SYNC) == 0 ? 0 : OpenFiles.SYNC));
    }

    /**
     * The JDK shares an open archive among all files with equal inodes and times. Those of two
     * nodes, or two versions of one file, cannot be distinguished in that way.
     */
    @Replaces(in = "java.util.zip.ZipFile$Source$Key", names = "equals", when = Replaces.ALWAYS)
    public static boolean isSameArchive(Object key, Object other) {
        return key == other;
    }

    private static void open(Object stream, String path, int flags) throws IOException {
        int number = OpenFiles.open(path, flags);
        if (number >= 0 && OpenFiles.find(number).handle == Disk.EISDIR) {
            OpenFiles.close(number);
            number = Disk.EISDIR;
        }
        if (number < 0) {
            throw new FileNotFoundException(path + " (" + OpenFiles.errorText(number) + ")");
        }
        JavaIOFileDescriptorAccess access = SharedSecrets.getJavaIOFileDescriptorAccess();
        access.set(descriptor(stream), number);
        access.setAppend(descriptor(stream), (flags & OpenFiles.APPEND) != 0);
    }

    @Replaces(in = {INPUT, RANDOM}, when = "isSimulated")
    public static int read0(Object stream) throws IOException {
        byte[] one = new byte[1];
        return readBytes(stream, one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Replaces(in = {INPUT, RANDOM}, names = {"readBytes", "readBytes0"}, when = "isSimulated")
    public static int readBytes(Object stream, byte[] target, int start, int size)
            throws IOException {
        Objects.checkFromIndexSize(start, size, target.length);
        int count = (int) check(file(stream).read(OpenFile.AT_POSITION, target, start, size));
        return count == 0 && size > 0 ? -1 : count;
    }

    @Replaces(in = {OUTPUT, RANDOM}, names = {"write", "write0"}, when = "isSimulated")
    public static void write(Object stream, int value) throws IOException {
        writeBytes(stream, new byte[] {(byte) value}, 0, 1);
    }

    @Replaces(in = {OUTPUT, RANDOM}, names = {"writeBytes", "writeBytes0"}, when = "isSimulated")
    public static void writeBytes(Object stream, byte[] source, int start, int size)
            throws IOException {
        Objects.checkFromIndexSize(start, size, source.length);
        OpenFile file = file(stream);
        for (int done = 0; done < size;) {
            done += (int) check(
                    file.write(OpenFile.AT_POSITION, source, start + done, size - done));
        }
    }

    @Replaces(in = {INPUT, RANDOM, ChannelHooks.FILES}, names = {"length0", "size0"},
            when = "isSimulated")
    public static long length0(Object stream) throws IOException {
        return check(file(stream).size());
    }

    @Replaces(in = RANDOM, when = "isSimulated")
    public static void setLength0(Object stream, long size) throws IOException {
        OpenFile file = file(stream);
        check(size < 0 ? Disk.EINVAL : file.truncate(size));
        file.position = Math.min(file.position, size);
    }

    @Replaces(in = INPUT, names = "position0", when = "isSimulated")
    public static long position(Object stream) throws IOException {
        return file(stream).position;
    }

    /** A subclass may override this native method, so redirecting its calls would not do. */
    @Replaces(in = RANDOM, when = Replaces.ALWAYS)
    public static long getFilePointer(RandomAccessFile file) throws IOException {
        return isSimulated(file) ? position(file) : file.getChannel().position();
    }

    @Replaces(in = RANDOM, when = "isSimulated")
    public static void seek0(Object stream, long position) throws IOException {
        file(stream).position = check(position < 0 ? Disk.EINVAL : position);
    }

    @Replaces(in = INPUT, when = "isSimulated")
    public static long skip0(Object stream, long count) throws IOException {
        seek0(stream, position(stream) + count);
        return count;
    }

    @Replaces(in = {INPUT, ChannelHooks.FILES}, when = "isSimulated")
    public static int available0(Object stream) throws IOException {
        return Math.clamp(length0(stream) - position(stream), 0, Integer.MAX_VALUE);
    }

    @Replaces(in = INPUT, when = "isSimulated")
    public static boolean isRegularFile0() {
        return true;
    }

    @Replaces(in = DESCRIPTOR, when = "isSimulated")
    public static void sync0(Object descriptor) throws IOException {
        int result = file(descriptor).sync();
        if (result < 0) {
            throw new SyncFailedException("sync failed: " + OpenFiles.errorText(result));
        }
    }

    @Replaces(in = DESCRIPTOR, when = "isSimulated")
    public static void close0(FileDescriptor descriptor) {
        OpenFiles.close(OpenFiles.number(descriptor));
        SharedSecrets.getJavaIOFileDescriptorAccess().set(descriptor, -1);
    }
}
