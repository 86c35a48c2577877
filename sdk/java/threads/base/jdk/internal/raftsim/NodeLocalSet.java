package jdk.internal.raftsim;

import java.lang.reflect.Field;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/** Replaces a static set in a module of the JDK that is not patched. Each node sees its own. */
public final class NodeLocalSet extends AbstractSet<Object> {
    private final String name;

    private NodeLocalSet(String name) {
        this.name = name;
    }

    /** It must precede the class's first use, because a compiler may fold a final field. */
    public static void install(Class<?> owner, String fieldName) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(fieldName);
        Fields.UNSAFE.ensureClassInitialized(owner);
        Fields.UNSAFE.putReference(Fields.UNSAFE.staticFieldBase(field),
                Fields.UNSAFE.staticFieldOffset(field), new NodeLocalSet(field.toString()));
    }

    private Set<Object> own() {
        return Incarnation.current().singleton(name, LinkedHashSet::new);
    }

    @Override
    public boolean add(Object element) {
        return own().add(element);
    }

    @Override
    public Iterator<Object> iterator() {
        return own().iterator();
    }

    @Override
    public int size() {
        return own().size();
    }
}
