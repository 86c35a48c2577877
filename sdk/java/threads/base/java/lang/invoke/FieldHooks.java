package java.lang.invoke;

import java.lang.reflect.Field;
import jdk.internal.raftsim.ProcessHooks;
import jdk.internal.raftsim.Replaces;
import jdk.internal.raftsim.Statics;

/** Leads handles to the fields that {@link Statics} has moved. Reflection builds on handles. */
public final class FieldHooks {
    private static final String LOOKUP = "java.lang.invoke.MethodHandles$Lookup";

    private FieldHooks() {}

    private static VarHandle handle(MemberName field) {
        return Statics.handle(field.getDeclaringClass(), field.getName());
    }

    /** The condition of {@link #getDirectFieldCommon}. */
    public static boolean isMoved(Object lookup, byte kind, Class<?> owner, MemberName field) {
        return Statics.isMoved(field.getDeclaringClass(), field.getName());
    }

    /** The condition of {@link #getFieldVarHandleCommon}. */
    public static boolean variableIsMoved(Object lookup, byte getKind, byte putKind,
            Class<?> owner, MemberName field) {
        return isMoved(lookup, getKind, owner, field);
    }

    /** The condition of {@link #refuseOffset}. */
    public static boolean hasNoOffset(Object unsafe, Field field) {
        return Statics.isMoved(field.getDeclaringClass(), field.getName());
    }

    @Replaces(in = LOOKUP, when = "isMoved")
    public static MethodHandle getDirectFieldCommon(MethodHandles.Lookup lookup, byte kind,
            Class<?> owner, MemberName field) throws IllegalAccessException {
        lookup.checkField(kind, owner, field);
        return handle(field).toMethodHandle(
                field.isGetter() ? VarHandle.AccessMode.GET : VarHandle.AccessMode.SET);
    }

    @Replaces(in = LOOKUP, when = "variableIsMoved")
    public static VarHandle getFieldVarHandleCommon(MethodHandles.Lookup lookup, byte getKind,
            byte putKind, Class<?> owner, MemberName field) throws IllegalAccessException {
        lookup.checkField(getKind, owner, field);
        return handle(field);
    }

    @Replaces(in = "jdk.internal.misc.Unsafe", names = {"staticFieldOffset", "objectFieldOffset"},
            when = "hasNoOffset")
    public static void refuseOffset(Object unsafe, Field field) {
        ProcessHooks.refuse();
    }
}
