package jdk.internal.raftsim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The mapped files of one incarnation. Their changed pages go to the disk before each call with an
 * effect, so a crash finds all earlier stores there as unsynced writes.
 */
final class Mappings {
    private final Disk disk;
    private final List<Mapping> all = new ArrayList<>();
    private final Map<Long, CachedFile> filesById = new LinkedHashMap<>();
    private boolean isWritingBack;

    /** How stores and the file affect each other. The order is that of FileChannelImpl. */
    enum Mode { READ_ONLY, READ_WRITE, PRIVATE }

    private record Mapping(CachedFile cached, long offset, long size, Mode mode, long address) {}

    Mappings(Disk disk) {
        this.disk = disk;
    }

    /** Returns the address of a new mapping, or a negated errno. */
    long map(OpenFile file, long offset, long size, Mode mode) {
        if (file.handle < 0) {
            return file.handle;
        }
        CachedFile cached = find(file);
        if (cached == null) {
            cached = new CachedFile(file);
            int result = cached.load();
            if (result < 0) {
                cached.free();
                return result;
            }
            file.retain();
            filesById.put(file.id(), cached);
        }
        all.add(new Mapping(cached, offset, size, mode, cached.map(offset, size, mode)));
        return all.getLast().address;
    }

    /** Like msync, it does nothing for a private mapping. */
    int sync(long address, long size) {
        if (size == 0) {
            return 0; // The address may be the end of a mapping.
        }
        Mapping mapping = at(address);
        if (mapping == null || mapping.mode == Mode.PRIVATE) {
            return mapping == null ? Disk.EINVAL : 0;
        }
        long start = mapping.offset + address - mapping.address;
        return disk.syncRange(mapping.cached.file.handle, start, start + size);
    }

    void unmap(long address) {
        Mapping mapping = at(address);
        if (mapping == null) {
            return;
        }
        all.removeIf(other -> other == mapping);
        RealMemory.unmap(mapping.address, mapping.size);
        if (all.stream().noneMatch(other -> other.cached == mapping.cached)) {
            writeBack();
            filesById.remove(mapping.cached.file.id()).free();
            mapping.cached.file.release();
        }
    }

    void free() {
        all.forEach(mapping -> RealMemory.unmap(mapping.address, mapping.size));
        filesById.values().forEach(CachedFile::free);
        all.clear();
        filesById.clear();
    }

    void writeBack() {
        if (filesById.isEmpty() || isWritingBack || !disk.takesStores()) {
            return;
        }
        List<Disk.Store> stores = new ArrayList<>();
        filesById.values().forEach(cached -> cached.takeStores(stores));
        if (!stores.isEmpty()) {
            isWritingBack = true;
            disk.store(stores);
            isWritingBack = false;
        }
    }

    /** Returns null if the file has no mapping. */
    CachedFile find(OpenFile file) {
        return filesById.isEmpty() ? null : filesById.get(file.id());
    }

    private Mapping at(long address) {
        for (Mapping mapping : all) {
            if (address >= mapping.address && address < mapping.address + mapping.size) {
                return mapping;
            }
        }
        return null;
    }
}
