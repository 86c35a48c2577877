package adapter;

import java.lang.reflect.Field;
import sun.misc.Unsafe;

/**
 * Each JVM draws the iteration order of its immutable sets from the real clock. That order decides
 * whom a leader contacts first, and the bytes of its first record.
 */
final class SetOrder {
    private SetOrder() {}

    /** Makes the order the same in all JVMs. node.sh keeps the compiler from using the old one. */
    static void fix() throws ReflectiveOperationException {
        Field instance = Unsafe.class.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Unsafe unsafe = (Unsafe) instance.get(null);
        Class<?> sets = Class.forName("java.util.ImmutableCollections");
        Field salt = sets.getDeclaredField("SALT32L");
        Field reverse = sets.getDeclaredField("REVERSE");
        unsafe.putLong(unsafe.staticFieldBase(salt), unsafe.staticFieldOffset(salt), 0);
        unsafe.putBoolean(
                unsafe.staticFieldBase(reverse), unsafe.staticFieldOffset(reverse), false);
    }
}
