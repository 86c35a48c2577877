package jdk.internal.raftsim;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/** Files in the real machine's memory. The JDK can neither create one nor find its holes. */
final class RealMemory {
    // These constants of Linux are the same on x86-64 and AArch64.
    private static final int CLOSE_ON_EXEC = 1;
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int SHARED = 1;
    private static final int PRIVATE = 2;
    private static final int ANONYMOUS = 0x20;
    private static final int NO_RESERVE = 0x4000;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;

    /** Both processors pass so many integers in registers, so one handle serves all functions. */
    private static final int ARGUMENTS = 6;

    @SuppressWarnings("restricted")
    private static final MethodHandle CALL = Scheduler.outside(() -> Linker.nativeLinker()
            .downcallHandle(FunctionDescriptor.of(JAVA_LONG,
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG)));
    private static final long NAME =
            Scheduler.outside(() -> Arena.global().allocateFrom("raftsim-mapping").address());

    private static final MemorySegment MEMFD_CREATE = find("memfd_create");
    private static final MemorySegment FTRUNCATE = find("ftruncate");
    private static final MemorySegment LSEEK = find("lseek");
    private static final MemorySegment CLOSE = find("close");
    private static final MemorySegment MMAP = find("mmap");
    private static final MemorySegment MUNMAP = find("munmap");

    private RealMemory() {}

    /** Returns the descriptor of an empty file. */
    static int create() {
        return (int) require((int) call(MEMFD_CREATE, NAME, CLOSE_ON_EXEC));
    }

    static void resize(int file, long size) {
        require((int) call(FTRUNCATE, file, size));
    }

    /** Returns the first offset from this one whose page was ever touched, or -1. */
    static long nextData(int file, long offset) {
        return call(LSEEK, file, offset, SEEK_DATA);
    }

    static long nextHole(int file, long offset) {
        return require(call(LSEEK, file, offset, SEEK_HOLE));
    }

    static void close(int file) {
        call(CLOSE, file);
    }

    static long map(int file, long offset, long size, Mappings.Mode mode) {
        int access = mode == Mappings.Mode.READ_ONLY ? READ : READ | WRITE;
        int type = mode == Mappings.Mode.PRIVATE ? PRIVATE : SHARED;
        return require(call(MMAP, 0, size, access, type | NO_RESERVE, file, offset));
    }

    static long mapZeros(long size) {
        return require(call(MMAP, 0, size, READ | WRITE, PRIVATE | ANONYMOUS | NO_RESERVE, -1));
    }

    static void unmap(long address, long size) {
        call(MUNMAP, address, size);
    }

    private static MemorySegment find(String name) {
        return Scheduler.outside(() -> Linker.nativeLinker().defaultLookup().findOrThrow(name));
    }

    private static long call(MemorySegment function, long... arguments) {
        long[] a = Arrays.copyOf(arguments, ARGUMENTS);
        return Scheduler.outside(() -> {
            try {
                return (long) CALL.invokeExact(function, a[0], a[1], a[2], a[3], a[4], a[5]);
            } catch (Throwable error) {
                throw new InternalError(error);
            }
        });
    }

    private static long require(long result) {
        if (result == -1) {
            throw new InternalError("raftsim cannot map a file of the node: the real machine is "
                    + "out of memory or descriptors");
        }
        return result;
    }
}
