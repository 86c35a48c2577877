package jdk.internal.raftsim;

import jdk.internal.misc.Unsafe;

/** Reaches the JDK's private fields, as the native methods do that the hooks replace. */
public final class Fields {
    static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private Fields() {}

    static long offset(Class<?> owner, String name) {
        return UNSAFE.objectFieldOffset(owner, name);
    }

    /** Sets a field that the object's own class declares. */
    public static void setInt(Object object, String name, int value) {
        UNSAFE.putInt(object, offset(object.getClass(), name), value);
    }

    /** Sets a field that the object's own class declares. */
    public static void setLong(Object object, String name, long value) {
        UNSAFE.putLong(object, offset(object.getClass(), name), value);
    }

    /** Sets a field that the object's own class declares. */
    public static void setReference(Object object, String name, Object value) {
        UNSAFE.putReference(object, offset(object.getClass(), name), value);
    }
}
