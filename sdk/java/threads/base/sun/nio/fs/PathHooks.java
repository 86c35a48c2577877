package sun.nio.fs;

import static jdk.internal.raftsim.OpenFiles.disk;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.misc.Unsafe;
import jdk.internal.raftsim.Disk;
import jdk.internal.raftsim.Fields;
import jdk.internal.raftsim.FileHooks;
import jdk.internal.raftsim.FilePaths;
import jdk.internal.raftsim.OpenFile;
import jdk.internal.raftsim.OpenFiles;
import jdk.internal.raftsim.Replaces;
import jdk.internal.raftsim.Scheduler;
import sun.nio.ch.IOStatus;

/**
 * The native methods behind the default provider of java.nio.file. They get each path as the
 * address of a C string, and throw an exception that only this package can create.
 */
public final class PathHooks {
    private static final String UNIX = "sun.nio.fs.UnixNativeDispatcher";
    private static final String LINUX = "sun.nio.fs.LinuxNativeDispatcher";
    private static final int BLOCK_SIZE = 4096;

    private PathHooks() {}

    /** The original describes the real process's last error, whatever its argument is. */
    @Replaces(in = UNIX)
    public static byte[] strerror(int errno) {
        return Util.toBytes(OpenFiles.errorText(-errno));
    }

    private static String path(long address) {
        Unsafe unsafe = Unsafe.getUnsafe();
        int size = 0;
        while (unsafe.getByte(address + size) != 0) {
            size++;
        }
        byte[] bytes = new byte[size];
        unsafe.copyMemory(null, address, bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, size);
        return FilePaths.normalize(Util.toString(bytes));
    }

    private static int check(int result) throws UnixException {
        if (result < 0) {
            throw new UnixException(-result);
        }
        return result;
    }

    private static OpenFile file(int number) throws UnixException {
        OpenFile file = OpenFiles.find(number);
        check(file == null ? Disk.EBADF : 0);
        return file;
    }

    /** Returns whether a read of a path goes to the simulated disk. */
    public static boolean isSimulated(long path) {
        return Scheduler.isInside() && FilePaths.isSimulated(path(path));
    }

    /** Only a file that is opened for reading can be a real one. */
    public static boolean opensSimulated(long path, int flags) {
        return OpenFiles.mayChange(flags) ? Scheduler.isInside() : isSimulated(path);
    }

    /** Returns whether a descriptor has a simulated file. */
    public static boolean isSimulatedNumber(int number) {
        return OpenFiles.isSimulated(number);
    }

    // ---- open files ----

    @Replaces(in = UNIX, when = "opensSimulated")
    public static int open0(long path, int flags) throws UnixException {
        return check(OpenFiles.open(path(path), flags));
    }

    @Replaces(in = LINUX)
    public static int directCopy0() {
        return IOStatus.UNSUPPORTED_CASE;
    }

    /** The source may be a real file, such as a resource on the class path. */
    @Replaces(in = "sun.nio.fs.UnixFileSystem")
    public static void bufferedCopy0(int target, int source, long buffer, int capacity)
            throws UnixException {
        for (int size; (size = UnixNativeDispatcher.read(source, buffer, capacity)) > 0;) {
            for (int done = 0; done < size;) {
                done += check(file(target).write(OpenFile.AT_POSITION, buffer + done, size - done));
            }
        }
    }

    @Replaces(in = UNIX, when = "isSimulatedNumber")
    public static int read0(int number, long buffer, int size) throws UnixException {
        return check(file(number).read(OpenFile.AT_POSITION, buffer, size));
    }

    // ---- names ----

    @Replaces(in = UNIX)
    public static void mkdir0(long path) throws UnixException {
        check(disk().mkdir(path(path)));
    }

    @Replaces(in = UNIX, names = {"unlink0", "rmdir0"})
    public static void remove(long path) throws UnixException {
        check(disk().unlink(path(path)));
    }

    @Replaces(in = UNIX)
    public static void rename0(long from, long to) throws UnixException {
        check(OpenFiles.rename(path(from), path(to)));
    }

    @Replaces(in = UNIX)
    public static void link0(long from, long to) throws UnixException {
        check(disk().link(path(from), path(to)));
    }

    @Replaces(in = UNIX, when = "isSimulated")
    public static byte[] realpath0(long path) throws UnixException {
        check(disk().stat(path(path)).result());
        return Util.toBytes(path(path));
    }

    @Replaces(in = UNIX, when = "isSimulated")
    public static void readlink0(long path) throws UnixException {
        check(disk().stat(path(path)).result());
        check(Disk.EINVAL);
    }

    /** The JDK's stream would need descriptors of directories, which the disk lacks. */
    @Replaces(in = "sun.nio.fs.UnixFileSystemProvider")
    public static DirectoryStream<Path> newDirectoryStream(Object provider, Path directory,
            DirectoryStream.Filter<? super Path> filter) throws IOException {
        List<String> names = new ArrayList<>();
        int result = FilePaths.isSimulated(directory.toString())
                ? disk().list(FilePaths.normalize(directory.toString()), names)
                : listReal(directory, names);
        if (result == Disk.ENOTDIR) {
            throw new NotDirectoryException(directory.toString());
        } else if (result < 0) {
            throw new UnixException(-result).asIOException(UnixPath.toUnixPath(directory));
        }
        List<Path> paths = new ArrayList<>();
        for (String name : names) {
            if (filter.accept(directory.resolve(name))) {
                paths.add(directory.resolve(name));
            }
        }
        return new ListedDirectory(paths);
    }

    private static int listReal(Path directory, List<String> names) {
        String[] found = directory.toAbsolutePath().toFile().list();
        if (found == null) {
            return Disk.ENOTDIR;
        }
        names.addAll(List.of(found).stream().sorted().toList());
        return 0;
    }

    // ---- attributes ----

    @Replaces(in = UNIX, when = "isSimulated")
    public static int access0(long path) {
        return -Math.min(disk().stat(path(path)).result(), 0);
    }

    @Replaces(in = UNIX, when = "isSimulated")
    public static int stat0(long path, Object attributes) {
        return -fill(attributes, disk().stat(path(path)));
    }

    @Replaces(in = UNIX, when = "isSimulated")
    public static void lstat0(long path, Object attributes) throws UnixException {
        check(fill(attributes, disk().stat(path(path))));
    }

    @Replaces(in = UNIX, when = "isSimulatedNumber")
    public static void fstat0(int number, Object attributes) throws UnixException {
        check(fill(attributes, file(number).stat()));
    }

    private static int fill(Object attributes, Disk.Stat stat) {
        if (stat.result() < 0) {
            return stat.result();
        }
        int type = stat.isDirectory() ? UnixConstants.S_IFDIR : UnixConstants.S_IFREG;
        Fields.setInt(attributes, "st_mode", type | (stat.isDirectory() ? 0755 : 0644));
        Fields.setInt(attributes, "st_nlink", stat.links());
        Fields.setLong(attributes, "st_ino", stat.id());
        Fields.setLong(attributes, "st_size", stat.size());
        Fields.setLong(attributes, "st_mtime_sec", 1);
        return 0;
    }

    /** Files have no owners, permissions, times or extended attributes. */
    @Replaces(in = {UNIX, LINUX}, names = {"chown0", "lchown0", "fchown0", "chmod0", "fchmod0",
        "fchmodat0", "futimens0", "utimensat0", "flistxattr", "fsetxattr0", "fremovexattr0",
        "posix_fadvise"})
    public static void ignore() {}

    @Replaces(in = UNIX)
    public static void fgetxattr0() throws UnixException {
        throw new UnixException(UnixConstants.XATTR_NOT_FOUND);
    }

    @Replaces(in = UNIX, names = {"getpwuid", "getgrgid"})
    public static byte[] ownerName() {
        return Util.toBytes("raftsim");
    }

    @Replaces(in = UNIX)
    public static void statvfs0(long path, Object attributes) {
        Fields.setLong(attributes, "f_frsize", BLOCK_SIZE);
        for (String field : List.of("f_blocks", "f_bfree", "f_bavail")) {
            Fields.setLong(attributes, field, FileHooks.SPACE / BLOCK_SIZE);
        }
    }

    @Replaces(in = "sun.nio.fs.LinuxFileStore")
    public static Object findMountEntry() {
        UnixMountEntry entry = new UnixMountEntry();
        Fields.setReference(entry, "name", Util.toBytes("raftsim"));
        Fields.setReference(entry, "dir", Util.toBytes("/"));
        Fields.setReference(entry, "fstype", Util.toBytes("raftsim"));
        Fields.setReference(entry, "opts", Util.toBytes("rw"));
        return entry;
    }
}
