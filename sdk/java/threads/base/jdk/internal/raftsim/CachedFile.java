package jdk.internal.raftsim;

import static jdk.internal.raftsim.Fields.UNSAFE;

import java.util.Arrays;
import java.util.List;
import jdk.internal.misc.Unsafe;
import jdk.internal.util.ArraysSupport;

/**
 * The memory that all mappings of a file share. The real kernel thus provides their overlaps, their
 * protection, and the fault beyond the end, as for sim/linux/kernel/files/page_cache.c.
 */
final class CachedFile {
    private static final int PAGE = 4096;
    private static final int LOAD_SIZE = 256 * PAGE;
    private static final long BYTES = Unsafe.ARRAY_BYTE_BASE_OFFSET;
    private static final byte[] ZEROS = new byte[PAGE];

    final OpenFile file;
    private final int memory = RealMemory.create();
    private long size;
    private boolean mayHaveStores;

    // These are the addresses of a mapping of the whole memory, and of what the disk has.
    private long view;
    private long clean;
    private long capacity;

    CachedFile(OpenFile file) {
        this.file = file;
        resize(file.size());
    }

    /** Returns 0, or the negated errno of a failed read. Pages of zeros stay holes. */
    int load() {
        byte[] part = new byte[(int) Math.min(size, LOAD_SIZE)];
        for (long offset = 0; offset < size; offset += part.length) {
            int count = file.disk.read(file.handle, offset, part, 0, part.length);
            if (count < 0) {
                return count;
            }
            for (int at = 0; at < count; at += PAGE) {
                int length = Math.min(PAGE, count - at);
                if (!Arrays.equals(part, at, at + length, ZEROS, 0, length)) {
                    showWrite(offset + at, part, at, length);
                }
            }
        }
        return 0;
    }

    long map(long offset, long length, Mappings.Mode mode) {
        mayHaveStores |= mode == Mappings.Mode.READ_WRITE;
        return RealMemory.map(memory, offset, length, mode);
    }

    void showWrite(long offset, byte[] source, int start, int count) {
        if (offset + count > size) {
            resize(offset + count);
        }
        UNSAFE.copyMemory(source, BYTES + start, null, view + offset, count);
        UNSAFE.copyMemory(source, BYTES + start, null, clean + offset, count);
    }

    /** All stores must have been taken. */
    void resize(long newSize) {
        boolean needsNewCopy = newSize < size || newSize >= capacity;
        RealMemory.resize(memory, newSize);
        size = newSize;
        if (needsNewCopy) {
            unmapCopies();
            capacity = 2 * size + PAGE;
            view = RealMemory.map(memory, 0, capacity, Mappings.Mode.READ_WRITE);
            clean = RealMemory.mapZeros(capacity);
            visitUsedPages((start, end) ->
                    UNSAFE.copyMemory(view + start, clean + start, end - start));
        }
    }

    /** Adds the bytes from the first to the last change of each page, which is then clean. */
    void takeStores(List<Disk.Store> stores) {
        if (mayHaveStores) {
            visitUsedPages((start, end) -> takeStore(start, end, stores));
        }
    }

    private void takeStore(long start, long end, List<Disk.Store> stores) {
        // This method compares only whole words. Both copies have the rest of the last page.
        int found = ArraysSupport.vectorizedMismatch(null, view + start, null, clean + start, PAGE,
                ArraysSupport.LOG2_ARRAY_BYTE_INDEX_SCALE);
        long first = start + found;
        if (found < 0 || first >= end) {
            return;
        }
        while (UNSAFE.getByte(view + end - 1) == UNSAFE.getByte(clean + end - 1)) {
            end--;
        }
        byte[] bytes = new byte[(int) (end - first)];
        UNSAFE.copyMemory(null, view + first, bytes, BYTES, bytes.length);
        UNSAFE.copyMemory(view + first, clean + first, bytes.length);
        stores.add(new Disk.Store(file.handle, first, bytes));
    }

    void free() {
        unmapCopies();
        RealMemory.close(memory);
    }

    private void unmapCopies() {
        if (capacity > 0) {
            RealMemory.unmap(view, capacity);
            RealMemory.unmap(clean, capacity);
        }
    }

    private interface PageVisitor {
        void visit(long start, long end);
    }

    /** Skipping the holes keeps the cost of a large preallocated file in proportion to its use. */
    private void visitUsedPages(PageVisitor visitor) {
        for (long at = 0; at < size && (at = RealMemory.nextData(memory, at)) >= 0;) {
            for (long end = RealMemory.nextHole(memory, at); at < end; at += PAGE) {
                visitor.visit(at, Math.min(at + PAGE, end));
            }
        }
    }
}
