package raftsim;

import static java.lang.classfile.ClassFile.ACC_ENUM;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.invoke.MethodType.methodType;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.raftsim.Statics;

/** The fields of a class that each incarnation has for itself; see {@link Statics}. */
final class FieldTable implements Statics.Table {
    /** The new name of an initializer that runs in each incarnation. */
    static final String INITIALIZER = "$initialize";

    /** A field is an array: of one element if it is static, and otherwise of one per constant. */
    record Slot(int index, String name, boolean isStatic, Class<?> element) {}

    private final ClassLoader loader;
    private final int id;
    private final String name;
    private final List<FieldTable> parents; // They are initialized first, in this order.
    private final List<Slot> slots = new ArrayList<>();
    private final int constantCount; // The class of a constant with a body has that of its enum.
    private final boolean hasInitializer;
    private MethodHandle initializer;

    FieldTable(ClassLoader loader, int id, ClassModel model, List<FieldTable> parents) {
        this.loader = loader;
        this.id = id;
        this.parents = parents;
        name = model.thisClass().asInternalName();
        hasInitializer = model.methods().stream().anyMatch(
                method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME));
        constantCount = (int) model.fields().stream().filter(field -> has(field, ACC_ENUM)).count()
                + (parents.isEmpty() ? 0 : parents.getFirst().constantCount);
        model.fields().forEach(this::add);
    }

    private static boolean has(FieldModel field, int flag) {
        return (field.flags().flagsMask() & flag) != 0;
    }

    private void add(FieldModel field) {
        boolean isStatic = has(field, ACC_STATIC);
        if (isStatic ? field.findAttribute(Attributes.constantValue()).isEmpty() : isOfEnum()) {
            Class<?> element = TypeKind.from(field.fieldTypeSymbol()) == TypeKind.REFERENCE
                    ? Object.class : Class.forPrimitiveName(field.fieldTypeSymbol().displayName());
            slots.add(new Slot(slots.size(), field.fieldName().stringValue(), isStatic, element));
        }
    }

    boolean isOfEnum() {
        return constantCount > 0;
    }

    boolean isEmpty() {
        return !hasInitializer && slots.isEmpty() && parents.isEmpty();
    }

    /** Returns null for a field that stays in its place. */
    Slot slot(String field) {
        for (Slot slot : slots) {
            if (slot.name.equals(field)) {
                return slot;
            }
        }
        return null;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean contains(String field) {
        return slot(field) != null;
    }

    @Override
    public Object[] newFields() {
        Object[] fields = new Object[slots.size()];
        for (Slot slot : slots) {
            int length = slot.isStatic ? 1 : constantCount;
            fields[slot.index] = slot.element == Object.class ? new Object[length]
                    : Array.newInstance(slot.element, length);
        }
        return fields;
    }

    @Override
    public void initialize() throws Throwable {
        for (FieldTable parent : parents) {
            Statics.of(parent.id);
        }
        if (hasInitializer) {
            if (initializer == null) {
                initializer = MethodHandles.privateLookupIn(type(), MethodHandles.lookup())
                        .findStatic(type(), INITIALIZER, methodType(void.class));
            }
            initializer.invokeExact();
        }
    }

    @Override
    public VarHandle handle(String field) {
        try {
            Slot slot = slot(field);
            Class<?> declared = type().getDeclaredField(field).getType();
            MethodHandle same = MethodHandles.identity(declared);
            return MethodHandles.filterValue(elementHandle(slot),
                    same.asType(methodType(slot.element, declared)),
                    same.asType(methodType(declared, slot.element)));
        } catch (ReflectiveOperationException error) {
            throw new InternalError(error);
        }
    }

    /** The handle looks for the running node's array at each access, because the JDK caches it. */
    private VarHandle elementHandle(Slot slot) throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        Class<?> arrayType = slot.element.arrayType();
        MethodHandle array = lookup.bind(this, "array", methodType(Object.class, Slot.class))
                .bindTo(slot).asType(methodType(arrayType));
        VarHandle byIndex = MethodHandles.collectCoordinates(
                MethodHandles.arrayElementVarHandle(arrayType), 0, array);
        return slot.isStatic ? MethodHandles.insertCoordinates(byIndex, 0, 0)
                : MethodHandles.filterCoordinates(byIndex, 0,
                        lookup.findVirtual(Enum.class, "ordinal", methodType(int.class))
                                .asType(methodType(int.class, type())));
    }

    private Object array(Slot slot) {
        return (slot.isStatic ? Statics.of(id) : Statics.ofConstants(id))[slot.index];
    }

    private Class<?> type() throws ClassNotFoundException {
        return loader.loadClass(name.replace('/', '.'));
    }
}
