package raftsim;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.classfile.ClassFile.JAVA_8_VERSION;
import static java.lang.constant.ConstantDescs.CD_Enum;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Set;

/** Rewrites a method of a node: it moves the static fields, and adds the preemption points. */
final class NodeRewriter extends CallRewriter {
    private static final ClassDesc CALLS = ClassDesc.of(NodeCalls.class.getName());
    private static final ClassDesc LOGGERS = ClassDesc.of(Loggers.class.getName());

    /** A traced run must take the same path as any other, so these are always true. */
    private static final Set<String> LEVEL_TESTS =
            Set.of("isInfoEnabled", "isWarnEnabled", "isErrorEnabled");

    /** These would wait for events that the threaded mode does not pass on. */
    private static final Set<String> REFUSED = Set.of("raftsim/Host.executor",
            "raftsim/Host.syncDirectoryAsync", "raftsim/HostFile.syncAsync",
            "raftsim/RecordLog.syncAsync");

    private final NodeClasses classes;
    private final Bridges bridges;
    private final String owner;
    private final boolean hasPoints;
    private final boolean isOfLogger;
    private final int freeSlot; // The original method has no local variable from here on.
    private int line;
    private int constantCount;

    private NodeRewriter(CodeBuilder code, MethodModel method, NodeClasses classes, String owner,
            Bridges bridges) {
        super(code, method, classes.isShared(owner) ? Locking.SHARED : Locking.OF_NODE);
        this.classes = classes;
        this.bridges = bridges;
        this.owner = owner;
        hasPoints = !classes.isShared(owner);
        isOfLogger = !hasPoints && Loggers.contains(owner);
        freeSlot = ((CodeAttribute) method.code().orElseThrow()).maxLocals();
    }

    /** Returns the class file that the JVM gets. */
    static byte[] rewrite(NodeClasses classes, ClassModel model) {
        String owner = model.thisClass().asInternalName();
        boolean hasTable = classes.table(owner) != null;
        Bridges bridges = new Bridges(classes, model);
        ClassTransform members = (type, member) -> {
            if (!(member instanceof MethodModel method) || method.code().isEmpty()) {
                type.with(member);
                return;
            }
            boolean isMoved = hasTable && method.methodName().equalsString(CLASS_INIT_NAME);
            if (isMoved && model.flags().has(AccessFlag.INTERFACE)
                    && model.majorVersion() < JAVA_8_VERSION) {
                type.withVersion(JAVA_8_VERSION, 0); // An older one can have no static method.
            }
            copy(type, method, isMoved ? FieldTable.INITIALIZER : method.methodName().stringValue(),
                    isMoved ? ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC
                            : method.flags().flagsMask() & ~ACC_SYNCHRONIZED,
                    code -> new NodeRewriter(code, method, classes, owner, bridges).rewriteAll());
        };
        return CLASS_FILES.build(model.thisClass(), ConstantPoolBuilder.of(model),
                type -> bridges.writeTo(type.transform(model, members)));
    }

    private void rewriteAll() {
        String name = method.methodName().stringValue();
        FieldTable table = classes.table(owner);
        List<Bracket> brackets = List.of();
        if (name.equals(CLASS_INIT_NAME)) {
            if (table == null) {
                brackets = bracket("Statics", "beginShared", "endShared");
            }
        } else if (table != null && (has(method, ACC_STATIC) || name.equals(INIT_NAME))) {
            loadFields(table, "of").pop(); // The JVM would initialize the class here.
        } else if (Loggers.formats(owner, name)) {
            brackets = bracket("Observers", "begin", "end");
        }
        rewriteBody(method.code().orElseThrow(), brackets);
    }

    @Override
    DirectMethodHandleDesc replacement(String target, String name, String type) {
        // A shared class, such as a binding of SLF4J, would keep the logger of the first node.
        boolean isSharedLogger = !hasPoints && target.equals("java/util/logging/Logger");
        return isSharedLogger ? null : NodeCalls.replacement(target, name, type);
    }

    /** A serializable reference, which has another bootstrap method, must keep its target. */
    @Override
    DirectMethodHandleDesc retarget(InvokeDynamicInstruction site, DirectMethodHandleDesc target) {
        DirectMethodHandleDesc other = super.retarget(site, target);
        boolean mayBridge = hasPoints && site.bootstrapMethod().methodName().equals("metafactory");
        return other != null || !mayBridge ? other
                : bridges.add(target, method.methodName().stringValue(), line);
    }

    @Override
    void rewrite(CodeElement element) {
        if (element instanceof FieldInstruction access) {
            rewriteAccess(access);
        } else if (element instanceof InvokeInstruction call) {
            rewriteCall(call, call.owner().asInternalName(), call.name().stringValue());
        } else if (element instanceof NewObjectInstruction creation) {
            rewriteCreation(creation);
        } else {
            line = element instanceof LineNumber number ? number.line() : line;
            super.rewrite(element);
        }
    }

    private void rewriteCall(InvokeInstruction call, String target, String name) {
        if (hasPoints) {
            CallPoints.before(call, classes).write(code, call, freeSlot);
        } else if (isOfLogger && Loggers.takesResource(classes.declarer(call), name)) {
            code.invokestatic(LOGGERS, "refuse", MethodTypeDesc.of(CD_void));
        }
        if (target.startsWith("raftsim/") && REFUSED.contains(target + "." + name)) {
            code.loadConstant(call.owner().asSymbol().displayName() + "." + name).invokestatic(
                    runtime("ProcessHooks"), "refuse", MethodTypeDesc.of(CD_void, CD_String));
        }
        if (target.equals("org/slf4j/Logger") && !isOfLogger
                && LEVEL_TESTS.contains(name) && call.typeSymbol().parameterCount() == 0) {
            code.pop().iconst_1();
        } else {
            super.rewrite(call);
        }
    }

    /** A class is initialized before the arguments of its constructor are evaluated. */
    private void rewriteCreation(NewObjectInstruction creation) {
        FieldTable table = classes.table(creation.className().asInternalName());
        if (table != null) {
            loadFields(table, "of").pop();
        }
        code.with(creation);
        if (table != null && table.isOfEnum()) {
            code.loadConstant(owner + " " + constantCount++).invokestatic(
                    CALLS, "enumConstant", MethodTypeDesc.of(CD_Object, CD_Object, CD_String))
                    .checkcast(creation.className());
        }
    }

    private void rewriteAccess(FieldInstruction access) {
        String name = access.name().stringValue();
        FieldModel field = classes.field(access.owner().asInternalName(), name);
        if (field == null) {
            code.with(access);
            return;
        }
        if (hasPoints && field.flags().has(AccessFlag.VOLATILE)) {
            boolean isVisible = isRead(access) || !method.methodName().equalsString(INIT_NAME);
            call("Points", isVisible ? "point" : "poll");
        }
        FieldTable table = classes.table(field.parent().orElseThrow().thisClass().asInternalName());
        FieldTable.Slot slot = table == null ? null : table.slot(name);
        TypeKind kind = TypeKind.from(access.typeSymbol());
        if (slot == null) {
            code.with(access);
        } else if (isRead(access)) {
            loadArrayAndIndex(table, slot).arrayLoad(kind);
            if (kind == TypeKind.REFERENCE) {
                code.checkcast(access.typeSymbol());
            }
        } else {
            code.storeLocal(kind, freeSlot);
            loadArrayAndIndex(table, slot).loadLocal(kind, freeSlot).arrayStore(kind);
        }
    }

    /** For an instance field, they replace the enum's constant on the stack. */
    private CodeBuilder loadArrayAndIndex(FieldTable table, FieldTable.Slot slot) {
        loadFields(table, slot.isStatic() ? "of" : "ofConstants").loadConstant(slot.index())
                .aaload().checkcast(slot.element().arrayType().describeConstable().orElseThrow());
        return slot.isStatic() ? code.iconst_0()
                : code.swap().invokevirtual(CD_Enum, "ordinal", MethodTypeDesc.of(CD_int));
    }

    private CodeBuilder loadFields(FieldTable table, String getter) {
        return code.loadConstant(table.id()).invokestatic(
                runtime("Statics"), getter, MethodTypeDesc.of(CD_Object.arrayType(), CD_int));
    }
}
