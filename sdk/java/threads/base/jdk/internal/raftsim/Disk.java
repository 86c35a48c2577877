package jdk.internal.raftsim;

import java.util.List;

/**
 * A node's simulated disk. Paths are absolute and normalized. As in a system call, a negative
 * result is a negated errno of Linux.
 */
public interface Disk {
    int ENOENT = -2;
    int EBADF = -9;
    int EEXIST = -17;
    int ENOTDIR = -20;
    int EISDIR = -21;
    int EINVAL = -22;

    /** Describes a file or a directory, unless the result is negative. */
    record Stat(int result, long id, long size, int links, boolean isDirectory) {}

    /** The changed bytes of one page of a mapped file. */
    record Store(int file, long offset, byte[] bytes) {}

    /** Returns a handle for reading and writing. */
    int open(String path, boolean creates, boolean isExclusive, boolean truncates);

    /** Ends a handle. */
    void close(int file);

    /** Returns the number of bytes read, which is 0 at the end of the file. */
    int read(int file, long offset, byte[] target, int start, int size);

    /** Returns the number of bytes written. */
    int write(int file, long offset, byte[] source, int start, int size);

    /** Returns false during a status, which must not change the disk. */
    boolean takesStores();

    /** Writes stores, of which a process crash keeps all or none. They get no injected error. */
    void store(List<Store> stores);

    /** Shortens or extends a file. */
    int truncate(int file, long size);

    /** Blocks the calling thread until the file is durable. */
    int sync(int file);

    /** Does the same for the pages between two offsets. */
    int syncRange(int file, long start, long end);

    /** Blocks the calling thread until the names in a directory are durable. */
    int syncDirectory(String path);

    /** Describes an open file. */
    Stat stat(int file);

    /** Describes a name. */
    Stat stat(String path);

    /** Adds the names in a directory, in the order that the run has chosen. */
    int list(String path, List<String> names);

    /** Creates a directory. */
    int mkdir(String path);

    /** Removes a file, or an empty directory. */
    int unlink(String path);

    /** Renames atomically. */
    int rename(String from, String to);

    /** Gives a file a further name. */
    int link(String from, String to);
}
