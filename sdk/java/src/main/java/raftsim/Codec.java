package raftsim;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Encodes a library's messages and entries field by field, for a library that leaves that to its
 * application. Unlike Java's serialization, it writes no class descriptors.
 *
 * <p>It supports trees of null, Boolean, Integer, Long, String, byte[], enums, collections, records
 * and classes with a constructor without parameters. A set is decoded as a LinkedHashSet, and any
 * other collection as an ArrayList. Only a thread that may call a host may call it.
 */
public final class Codec {
    private static final int BYTES_MAX = 1 << 24; // A longer line would not pass through the pipe.
    private static final ByteBuffer OUT = ByteBuffer.allocate(BYTES_MAX);
    private static final Map<String, Layout> LAYOUTS = new HashMap<>();
    private static final Names NAMES = new Names();
    private static ClassLoader loader = Codec.class.getClassLoader();

    /**
     * Fields are reached through handles, because Field calls into the JVM for each access unless
     * the optimizing compiler runs. A record has no setters.
     */
    private record Layout(byte[] name, Constructor<?> constructor, MethodHandle[] getters,
            MethodHandle[] setters) {}

    private Codec() {}

    /** Encodes a value, or throws IllegalArgumentException for a class that is not supported. */
    public static byte[] encode(Object value) {
        OUT.clear();
        try {
            write(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot encode a " + value.getClass().getName(), e);
        }
        byte[] bytes = new byte[OUT.position()];
        OUT.get(0, bytes);
        return bytes;
    }

    private static ByteBuffer tag(char tag) {
        return OUT.put((byte) tag);
    }

    private static void write(Object value) throws ReflectiveOperationException {
        if (value == null) {
            tag('0');
        } else if (value instanceof Boolean flag) {
            tag(flag ? 'T' : 'F');
        } else if (value instanceof Integer number) {
            tag('I').putInt(number);
        } else if (value instanceof Long number) {
            tag('L').putLong(number);
        } else if (value instanceof byte[] bytes) {
            tag('B').putInt(bytes.length).put(bytes);
        } else if (value instanceof String text) {
            writeText('S', text);
        } else if (value instanceof Enum<?> constant) {
            writeText('E', constant.getDeclaringClass().getName());
            OUT.putInt(constant.ordinal());
        } else if (LAYOUTS.containsKey(value.getClass().getName())) { // It saves a slow test.
            writeObject(value);
        } else if (value instanceof Collection<?> elements) {
            tag(elements instanceof Set ? '{' : '[').putInt(elements.size());
            for (Object element : elements) {
                write(element);
            }
        } else {
            writeObject(value);
        }
    }

    private static void writeObject(Object value) throws ReflectiveOperationException {
        Layout layout = layout(value.getClass().getName());
        tag('O').putInt(layout.name().length).put(layout.name());
        for (MethodHandle getter : layout.getters()) {
            write(get(getter, value));
        }
    }

    private static Object get(MethodHandle getter, Object object) throws IllegalAccessException {
        try {
            return (Object) getter.invokeExact(object);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalAccessException("cannot read a field: " + e);
        }
    }

    private static void writeText(char tag, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        tag(tag).putInt(bytes.length).put(bytes);
    }

    /** Decodes the result of {@link #encode}. It trusts the bytes, as they name classes. */
    public static Object decode(byte[] bytes) {
        try {
            return read(ByteBuffer.wrap(bytes));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot decode a value", e);
        }
    }

    private static Object read(ByteBuffer in) throws ReflectiveOperationException {
        byte tag = in.get();
        return switch (tag) {
            case '0' -> null;
            case 'T', 'F' -> tag == 'T';
            case 'I' -> in.getInt();
            case 'L' -> in.getLong();
            case 'B' -> readBytes(in);
            case 'S' -> readText(in);
            case 'E' -> load(readName(in)).getEnumConstants()[in.getInt()];
            case '{' -> new LinkedHashSet<>(readList(in, in.getInt()));
            case '[' -> readList(in, in.getInt());
            case 'O' -> readObject(in, layout(readName(in)));
            default -> throw new IllegalArgumentException("cannot decode the tag " + tag);
        };
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    private static String readText(ByteBuffer in) {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static String readName(ByteBuffer in) {
        int size = in.getInt();
        in.position(in.position() + size);
        return NAMES.get(in.array(), in.position() - size, in.position());
    }

    private static List<Object> readList(ByteBuffer in, int size)
            throws ReflectiveOperationException {
        List<Object> elements = new ArrayList<>(size);
        while (elements.size() < size) {
            elements.add(read(in));
        }
        return elements;
    }

    private static Object readObject(ByteBuffer in, Layout layout)
            throws ReflectiveOperationException {
        Object[] arguments = new Object[layout.constructor().getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = read(in);
        }
        Object object = layout.constructor().newInstance(arguments);
        for (MethodHandle setter : layout.setters()) {
            set(setter, object, read(in));
        }
        return object;
    }

    private static void set(MethodHandle setter, Object object, Object value)
            throws IllegalAccessException {
        try {
            setter.invokeExact(object, value);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalAccessException("cannot set a field: " + e);
        }
    }

    /** The threaded mode loads the node's classes apart from the SDK's. */
    static void setLoader(ClassLoader ofNode) {
        loader = ofNode;
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, loader);
    }

    private static Layout layout(String name) throws ReflectiveOperationException {
        Layout layout = LAYOUTS.get(name);
        if (layout == null) {
            layout = inspect(load(name));
            LAYOUTS.put(name, layout);
        }
        return layout;
    }

    private static Layout inspect(Class<?> type) throws ReflectiveOperationException {
        List<Field> fields = new ArrayList<>();
        Constructor<?> constructor;
        if (type.isRecord()) {
            for (var component : type.getRecordComponents()) {
                fields.add(type.getDeclaredField(component.getName()));
            }
            constructor = type.getDeclaredConstructor(
                    fields.stream().map(Field::getType).toArray(Class<?>[]::new));
        } else {
            for (Class<?> c = type; c != null; c = c.getSuperclass()) {
                fields.addAll(Arrays.asList(c.getDeclaredFields()));
            }
            fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
            fields.sort(Comparator.comparing(Field::getName)); // Reflection promises no order.
            constructor = type.getDeclaredConstructor();
        }
        if (!constructor.trySetAccessible() || !fields.stream().allMatch(Field::trySetAccessible)) {
            throw new IllegalAccessException("the module of " + type.getName() + " is not open");
        }
        MethodHandle[] getters = new MethodHandle[fields.size()];
        MethodHandle[] setters = new MethodHandle[type.isRecord() ? 0 : fields.size()];
        for (int i = 0; i < getters.length; i++) {
            getters[i] = MethodHandles.lookup().unreflectGetter(fields.get(i))
                    .asType(MethodType.genericMethodType(1));
        }
        for (int i = 0; i < setters.length; i++) {
            setters[i] = MethodHandles.lookup().unreflectSetter(fields.get(i))
                    .asType(MethodType.methodType(void.class, Object.class, Object.class));
        }
        byte[] name = type.getName().getBytes(StandardCharsets.UTF_8);
        return new Layout(name, constructor, getters, setters);
    }
}
