package jdk.internal.raftsim;

import jdk.internal.misc.Unsafe;

/** An open file or directory, with its position. A negative result is a negated errno. */
public final class OpenFile {
    /** As an offset, it stands for the file's position, which then advances. */
    public static final long AT_POSITION = -1;

    final Disk disk;
    final int handle; // For a directory, it is EISDIR, which is what most calls then return.
    final int flags;
    long position;

    private final Mappings mappings;
    private String path; // That of a directory follows its renames.
    private long id; // It is 0 until it is needed.
    private int users = 1; // The descriptor, and the cache of its mappings.

    OpenFile(OpenFiles files, String path, int handle, int flags) {
        disk = files.disk;
        mappings = files.mappings;
        this.path = path;
        this.handle = handle;
        this.flags = flags;
    }

    /** Describes the file. */
    public Disk.Stat stat() {
        return handle < 0 ? disk.stat(path) : disk.stat(handle);
    }

    long id() {
        if (id == 0) {
            id = stat().id();
        }
        return id;
    }

    void followRename(String from, String to) {
        if (handle < 0 && (path + "/").startsWith(from + "/")) {
            path = to + path.substring(from.length());
        }
    }

    long size() {
        Disk.Stat stat = stat();
        return stat.result() < 0 ? stat.result() : stat.size();
    }

    /** Returns the number of bytes read, which is 0 at the end of the file. */
    public int read(long offset, byte[] target, int start, int size) {
        if (handle < 0 || (flags & OpenFiles.WRITE_ONLY) != 0) {
            return handle < 0 ? handle : Disk.EBADF;
        }
        if (mappings.find(this) != null) {
            mappings.writeBack();
        }
        int count = disk.read(handle, offset < 0 ? position : offset, target, start, size);
        if (offset < 0 && count > 0) {
            position += count;
        }
        return count;
    }

    /** Returns the number of bytes written, which a full disk may make short. */
    public int write(long offset, byte[] source, int start, int size) {
        if (!isWritable()) {
            return Disk.EBADF;
        }
        long at = (flags & OpenFiles.APPEND) != 0 ? size() : offset < 0 ? position : offset;
        int count = disk.write(handle, at, source, start, size);
        if (count < 0) {
            return count;
        }
        if (count > 0 && mappings.find(this) instanceof CachedFile cached) {
            cached.showWrite(at, source, start, count);
        }
        if (offset < 0) {
            position = at + count;
        }
        int synced = (flags & OpenFiles.SYNC) != 0 ? sync() : 0;
        return synced < 0 ? synced : count;
    }

    /** Reads into native memory. */
    public int read(long offset, long address, int size) {
        byte[] bytes = new byte[size];
        int count = read(offset, bytes, 0, size);
        if (count > 0) {
            Fields.UNSAFE.copyMemory(bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, null, address, count);
        }
        return count;
    }

    /** Writes from native memory. */
    public int write(long offset, long address, int size) {
        byte[] bytes = new byte[size];
        Fields.UNSAFE.copyMemory(null, address, bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, size);
        return write(offset, bytes, 0, size);
    }

    int truncate(long size) {
        if (!isWritable()) {
            return Disk.EINVAL;
        }
        int result = disk.truncate(handle, size);
        if (result >= 0) {
            showSize(size);
        }
        return result;
    }

    void showSize(long size) {
        if (mappings.find(this) instanceof CachedFile cached) {
            cached.resize(size);
        }
    }

    int sync() {
        return handle < 0 ? disk.syncDirectory(path) : disk.sync(handle);
    }

    void retain() {
        users++;
    }

    void release() {
        if (--users == 0 && handle >= 0) {
            disk.close(handle);
        }
    }

    private boolean isWritable() {
        return (flags & (OpenFiles.WRITE_ONLY | OpenFiles.READ_WRITE)) != 0;
    }
}
