package jdk.internal.raftsim;

import static jdk.internal.raftsim.OpenFiles.disk;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The native methods behind java.io.File. */
public final class FileHooks {
    /** The size of the disk, all of which is always reported as free. */
    public static final long SPACE = 1L << 40;

    private static final String FILES = "java.io.UnixFileSystem";

    // These are the bits of java.io.FileSystem.
    private static final int EXISTS = 1;
    private static final int REGULAR = 2;
    private static final int DIRECTORY = 4;

    private FileHooks() {}

    private static String path(File file) {
        return FilePaths.normalize(file.getPath());
    }

    /** Returns whether a read of a File, or of a path as a string, goes to the simulated disk. */
    public static boolean isSimulated(Object files, Object file) {
        return Scheduler.isInside() && FilePaths.isSimulated(
                file instanceof File named ? named.getPath() : (String) file);
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static String canonicalize0(Object files, String path) {
        return FilePaths.normalize(path);
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static int getBooleanAttributes0(Object files, File file) {
        Disk.Stat stat = disk().stat(path(file));
        return stat.result() < 0 ? 0 : EXISTS | (stat.isDirectory() ? DIRECTORY : REGULAR);
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static boolean checkAccess0(Object files, File file) {
        return exists(files, file);
    }

    /** Files have neither permissions nor times. */
    @Replaces(in = FILES, names = {"setPermission0", "setLastModifiedTime0", "setReadOnly0"})
    public static boolean exists(Object files, File file) {
        return disk().stat(path(file)).result() >= 0;
    }

    /** The result 0 would mean that the file does not exist. */
    @Replaces(in = FILES, when = "isSimulated")
    public static long getLastModifiedTime0(Object files, File file) {
        return exists(files, file) ? 1000 : 0;
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static long getLength0(Object files, File file) {
        return disk().stat(path(file)).size();
    }

    @Replaces(in = FILES, when = "isSimulated")
    public static String[] list0(Object files, File file) {
        List<String> names = new ArrayList<>();
        return disk().list(path(file), names) < 0 ? null : names.toArray(new String[0]);
    }

    @Replaces(in = FILES)
    public static long getSpace0(Object files, File file) {
        return exists(files, file) ? SPACE : 0;
    }

    @Replaces(in = FILES)
    public static long getNameMax0() {
        return 255;
    }

    @Replaces(in = FILES)
    public static boolean createFileExclusively0(Object files, String path) throws IOException {
        int number = OpenFiles.open(path, OpenFiles.CREATE | OpenFiles.EXCLUSIVE);
        if (number == Disk.EEXIST || number == Disk.EISDIR) {
            return false;
        }
        OpenFiles.close((int) OpenFiles.check(number));
        return true;
    }

    @Replaces(in = FILES)
    public static boolean createDirectory0(Object files, File file) {
        return disk().mkdir(path(file)) >= 0;
    }

    @Replaces(in = FILES)
    public static boolean delete0(Object files, File file) {
        return disk().unlink(path(file)) >= 0;
    }

    @Replaces(in = FILES)
    public static boolean rename0(Object files, File from, File to) {
        return OpenFiles.rename(path(from), path(to)) >= 0;
    }
}
