package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import jdk.internal.misc.Unsafe;
import jdk.internal.util.ArraysSupport;

/**
 * The mapped files of one incarnation. A mapping is a copy in native memory. Its changed pages go
 * to the disk, and to other mappings, before the file is read or synced, and when an event ends.
 */
final class Mappings {
    private static final int PAGE = 4096;
    private static final long BYTES = Unsafe.ARRAY_BYTE_BASE_OFFSET;

    /** The JDK finds the start of a mapping by rounding down to the machine's page size. */
    private static final int ALIGNMENT = Fields.UNSAFE.pageSize();

    private final List<Mapping> all = new ArrayList<>();

    /** How stores and the file affect each other. The order is that of FileChannelImpl. */
    enum Mode { READ_ONLY, READ_WRITE, PRIVATE }

    /** The array {@code clean} has the contents from when the mapping last agreed with the file. */
    private record Mapping(OpenFile file, long fileId, long offset, Mode mode, long block,
            long address, byte[] clean) {}

    /** Returns the address of a new mapping, or a negated errno. */
    long map(OpenFile file, long offset, int size, Mode mode) {
        byte[] clean = new byte[size];
        int count = file.read(offset, clean, 0, size);
        if (count < 0) {
            return count;
        }
        long block = Fields.UNSAFE.allocateMemory((long) size + ALIGNMENT);
        long address = (block + ALIGNMENT - 1) & -ALIGNMENT;
        Fields.UNSAFE.copyMemory(clean, BYTES, null, address, size);
        file.retain();
        all.add(new Mapping(file, file.stat().id(), offset, mode, block, address, clean));
        return address;
    }

    /** Returns the file that is mapped at an address, or null. */
    OpenFile fileAt(long address) {
        Mapping mapping = at(address);
        return mapping == null ? null : mapping.file;
    }

    void unmap(long address) {
        Mapping mapping = at(address);
        writeBack(mapping);
        all.removeIf(other -> other == mapping);
        mapping.file.release();
        Fields.UNSAFE.freeMemory(mapping.block);
    }

    void free() {
        for (Mapping mapping : all) {
            Fields.UNSAFE.freeMemory(mapping.block);
        }
        all.clear();
    }

    void writeBack() {
        for (Mapping mapping : all) {
            writeBack(mapping);
        }
    }

    void writeBack(OpenFile file) {
        for (Mapping mapping : of(file)) {
            writeBack(mapping);
        }
    }

    /** Shows a write to the file in its mappings. */
    void update(OpenFile file, long offset, byte[] source, int start, int size) {
        for (Mapping mapping : of(file)) {
            long first = Math.max(offset, mapping.offset);
            long count = Math.min(offset + size, mapping.offset + mapping.clean.length) - first;
            if (count > 0 && mapping.mode != Mode.PRIVATE) {
                int from = (int) (start + first - offset);
                int to = (int) (first - mapping.offset);
                System.arraycopy(source, from, mapping.clean, to, (int) count);
                Fields.UNSAFE.copyMemory(source, BYTES + from, null, mapping.address + to, count);
            }
        }
    }

    /** The part of a mapping that the file has lost reads as zeros. */
    void truncate(OpenFile file, long size) {
        for (Mapping mapping : of(file)) {
            int length = mapping.clean.length;
            int kept = Math.clamp(size - mapping.offset, 0, length);
            Arrays.fill(mapping.clean, kept, length, (byte) 0);
            Fields.UNSAFE.setMemory(mapping.address + kept, length - kept, (byte) 0);
        }
    }

    /** Writes only the bytes from the first to the last change of a page, as others may be old. */
    private void writeBack(Mapping mapping) {
        int first = mapping.mode == Mode.READ_WRITE ? nextChange(mapping, 0) : -1;
        while (first >= 0) {
            int end = Math.min((first / PAGE + 1) * PAGE, mapping.clean.length);
            while (Fields.UNSAFE.getByte(mapping.address + end - 1) == mapping.clean[end - 1]) {
                end--;
            }
            byte[] bytes = new byte[end - first];
            Fields.UNSAFE.copyMemory(null, mapping.address + first, bytes, BYTES, bytes.length);
            OpenFile file = mapping.file;
            long offset = mapping.offset + first;
            int size = Math.clamp(file.size() - offset, 0, bytes.length);
            // A store cannot fail. An injected error hits one write, so a second one gets past it.
            if (size > 0 && file.disk.write(file.handle, offset, bytes, 0, size) != size
                    && file.disk.write(file.handle, offset, bytes, 0, size) != size) {
                return; // The page stays changed, so that the next attempt writes it again.
            }
            update(file, offset, bytes, 0, bytes.length);
            first = nextChange(mapping, end);
        }
    }

    private static int nextChange(Mapping mapping, int from) {
        int length = mapping.clean.length;
        int found = ArraysSupport.vectorizedMismatch(null, mapping.address + from, mapping.clean,
                BYTES + from, length - from, ArraysSupport.LOG2_ARRAY_BYTE_INDEX_SCALE);
        if (found >= 0) {
            return from + found;
        }
        // That method leaves the last few bytes to its caller.
        for (int i = length - ~found; i < length; i++) {
            if (Fields.UNSAFE.getByte(mapping.address + i) != mapping.clean[i]) {
                return i;
            }
        }
        return -1;
    }

    private List<Mapping> of(OpenFile file) {
        if (all.isEmpty()) {
            return all;
        }
        long id = file.stat().id();
        return all.stream().filter(mapping -> mapping.fileId == id).toList();
    }

    private Mapping at(long address) {
        for (Mapping mapping : all) {
            if (address >= mapping.address && address < mapping.address + mapping.clean.length) {
                return mapping;
            }
        }
        return null;
    }
}
