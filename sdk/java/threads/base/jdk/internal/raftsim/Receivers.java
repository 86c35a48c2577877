package jdk.internal.raftsim;

import java.lang.reflect.Field;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Decides whether a call on an object synchronizes within the JDK, whatever its declared type. */
public final class Receivers extends ClassValue<Predicate<Object>> {
    private static final Pattern CONCURRENT = Pattern.compile(
            "java\\.util\\.concurrent\\.(?!TimeUnit|ThreadLocalRandom).*"
            + "|java\\.util\\.(Collections\\$Synchronized|Hashtable|Vector|Stack|Timer).*"
            + "|java\\.lang\\.StringBuffer");

    /** Views such as Collections.unmodifiableMap, and their iterators, forward to these fields. */
    private static final Set<String> BACKING_FIELDS = Set.of("c", "m", "q", "i");

    private static final Receivers TESTS = new Receivers();

    private Receivers() {}

    /** Returns whether all objects of the class with this name synchronize. */
    public static boolean isConcurrentType(String name) {
        return CONCURRENT.matcher(name).matches();
    }

    static boolean isConcurrent(Object receiver) {
        return receiver != null && TESTS.get(receiver.getClass()).test(receiver);
    }

    @Override
    protected Predicate<Object> computeValue(Class<?> type) {
        if (isConcurrentType(type.getName())) {
            return _ -> true;
        }
        if (type.getName().startsWith("java.util.Collections$")) {
            for (Field field : type.getDeclaredFields()) {
                if (BACKING_FIELDS.contains(field.getName()) && !field.getType().isPrimitive()) {
                    long offset = Fields.offset(type, field.getName());
                    return view -> isConcurrent(Fields.UNSAFE.getReference(view, offset));
                }
            }
        }
        return type.getSuperclass() == null ? _ -> false : get(type.getSuperclass());
    }
}
