package adapter;

import java.lang.reflect.Field;

/** Reaches private fields of the library. */
final class Fields {
    private Fields() {}

    static Field of(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @SuppressWarnings("unchecked")
    static <T> T get(Object owner, String name) throws ReflectiveOperationException {
        return (T) of(owner, name).get(owner);
    }
}
