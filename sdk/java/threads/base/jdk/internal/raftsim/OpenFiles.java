package jdk.internal.raftsim;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import jdk.internal.access.SharedSecrets;

/** The descriptors of one incarnation. */
public final class OpenFiles {
    // These are the flags of open(2), which are the same on x86-64 and AArch64.
    static final int READ_ONLY = 0;
    static final int WRITE_ONLY = 1;
    static final int READ_WRITE = 2;
    static final int CREATE = 0x40;
    static final int EXCLUSIVE = 0x80;
    static final int TRUNCATE = 0x200;
    static final int APPEND = 0x400;
    static final int SYNC = 0x1000;

    /** Real descriptors are smaller, so the number says which kind it is. */
    private static final int FIRST_NUMBER = 1 << 30;

    /** It counts through all nodes, so that a file of another node is a bad descriptor. */
    private static int opened;

    final Disk disk;
    final Mappings mappings;
    private final Map<Integer, OpenFile> byNumber = new HashMap<>();

    OpenFiles(Disk disk) {
        this.disk = disk;
        mappings = new Mappings(disk);
    }

    static OpenFiles current() {
        return Incarnation.current().files;
    }

    /** Returns that of the running node. */
    public static Disk disk() {
        return current().disk;
    }

    /** It also holds in the cleaner's thread, which must not close a real descriptor instead. */
    public static boolean isSimulated(int number) {
        return number >= FIRST_NUMBER;
    }

    /** Returns whether opening with these flags could change a file. */
    public static boolean mayChange(int flags) {
        return (flags & (WRITE_ONLY | READ_WRITE | CREATE | TRUNCATE)) != 0;
    }

    static int number(FileDescriptor descriptor) {
        return SharedSecrets.getJavaIOFileDescriptorAccess().get(descriptor);
    }

    /** Returns the number of the new descriptor, or a negated errno. */
    public static int open(String path, int flags) {
        String normal = FilePaths.normalize(path);
        int handle = path.isEmpty() ? Disk.ENOENT : disk().open(normal, (flags & CREATE) != 0,
                (flags & EXCLUSIVE) != 0, (flags & TRUNCATE) != 0);
        boolean isDirectory = handle == Disk.EISDIR && !mayChange(flags);
        if (handle < 0 && !isDirectory) {
            return handle;
        }
        int number = FIRST_NUMBER + opened++ % FIRST_NUMBER;
        OpenFile file = new OpenFile(current(), normal, handle, flags);
        if ((flags & TRUNCATE) != 0) {
            file.showSize(0);
        }
        current().byNumber.put(number, file);
        return number;
    }

    /** Renames a file or a directory, which stays open. */
    public static int rename(String from, String to) {
        int result = disk().rename(from, to);
        if (result >= 0) {
            current().byNumber.values().forEach(file -> file.followRename(from, to));
        }
        return result;
    }

    /** Returns an open file of the running node, or null. */
    public static OpenFile find(int number) {
        return Scheduler.isInside() ? current().byNumber.get(number) : null;
    }

    static OpenFile get(FileDescriptor descriptor) throws IOException {
        OpenFile file = find(number(descriptor));
        check(file == null ? Disk.EBADF : 0);
        return file;
    }

    /** The JDK's cleaner also calls this, for files of nodes that have crashed. */
    @Replaces(in = {"sun.nio.fs.UnixNativeDispatcher", "java.io.FileCleanable"},
            names = {"close0", "cleanupClose0"}, when = "isSimulated")
    public static void close(int number) {
        OpenFile file = find(number);
        if (file != null) {
            current().byNumber.remove(number);
            file.release();
        }
    }

    /** Returns a result that is no failure. */
    static long check(long result) throws IOException {
        if (result < 0) {
            throw new IOException(errorText((int) result));
        }
        return result;
    }

    /** Returns the C library's text for a negated errno. */
    public static String errorText(int result) {
        return switch (-result) {
            case 1 -> "Operation not permitted";
            case 2 -> "No such file or directory";
            case 5 -> "Input/output error";
            case 9 -> "Bad file descriptor";
            case 16 -> "Device or resource busy";
            case 17 -> "File exists";
            case 20 -> "Not a directory";
            case 21 -> "Is a directory";
            case 22 -> "Invalid argument";
            case 24 -> "Too many open files";
            case 27 -> "File too large";
            case 28 -> "No space left on device";
            case 36 -> "File name too long";
            case 39 -> "Directory not empty";
            default -> "errno " + -result;
        };
    }
}
