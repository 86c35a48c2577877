package raftsim;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.classfile.ClassFile.ACC_VOLATILE;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;

/** Rewrites a method of a node: it moves the static fields, and adds the preemption points. */
final class NodeRewriter extends CallRewriter {
    private static final ClassDesc CALLS = ClassDesc.of(NodeCalls.class.getName());
    private static final String LOGGING = "org/slf4j/";
    private static final Set<String> LOG_CALLS =
            Set.of("trace", "debug", "info", "warn", "error", "log");

    /** A traced run must take the same path as any other, so these are always true. */
    private static final Set<String> LEVEL_TESTS =
            Set.of("isInfoEnabled", "isWarnEnabled", "isErrorEnabled");

    private static final Set<String> POLLS = Set.of("nanoTime", "currentTimeMillis", "now",
            "onSpinWait", "isInterrupted", "interrupted", "isAlive", "getState", "getVolatile",
            "getAcquire", "getOpaque", "getIntVolatile", "getLongVolatile", "getObjectVolatile");

    /** These would wait for events that the threaded mode does not pass on. */
    private static final Set<String> REFUSED = Set.of("raftsim/Host.executor",
            "raftsim/Host.syncDirectoryAsync", "raftsim/HostFile.syncAsync",
            "raftsim/RecordLog.syncAsync");

    private final NodeClasses classes;
    private final String owner;
    private final boolean hasPoints;

    private NodeRewriter(CodeBuilder code, MethodModel method, NodeClasses classes, String owner) {
        super(code, method, classes.isShared(owner) ? Locking.SHARED : Locking.OF_NODE);
        this.classes = classes;
        this.owner = owner;
        hasPoints = !classes.isShared(owner);
    }

    /** Returns the class file that the JVM gets. */
    static byte[] rewrite(NodeClasses classes, ClassModel model) {
        String owner = model.thisClass().asInternalName();
        return CLASS_FILES.transformClass(model, (type, member) -> {
            if (!(member instanceof MethodModel method) || method.code().isEmpty()) {
                type.with(member);
                return;
            }
            boolean isMoved = method.methodName().equalsString(CLASS_INIT_NAME)
                    && classes.table(owner) != null;
            copy(type, method,
                    isMoved ? NodeClasses.INITIALIZER : method.methodName().stringValue(),
                    isMoved ? ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC
                            : method.flags().flagsMask() & ~ACC_SYNCHRONIZED,
                    code -> new NodeRewriter(code, method, classes, owner).rewriteMethod());
        });
    }

    private void rewriteMethod() {
        String name = method.methodName().stringValue();
        NodeClasses.Table table = classes.table(owner);
        List<Bracket> brackets = List.of();
        if (name.equals(CLASS_INIT_NAME)) {
            if (table == null) {
                brackets = bracket("Statics", "beginShared", "endShared");
            }
        } else if (table != null && (has(method, ACC_STATIC) || name.equals(INIT_NAME))) {
            loadFields(table).pop(); // The JVM would initialize the class here.
        } else if (owner.startsWith(LOGGING) && LOG_CALLS.contains(name)) {
            brackets = bracket("Observers", "begin", "end");
        }
        rewriteBody(method.code().orElseThrow(), brackets);
    }

    private List<Bracket> bracket(String type, String begin, String end) {
        return List.of(new Bracket(() -> call(type, begin), () -> call(type, end)));
    }

    @Override
    DirectMethodHandleDesc replacement(String target, String name, String type) {
        // A shared class, such as a binding of SLF4J, would keep the logger of the first node.
        boolean isSharedLogger = !hasPoints && target.equals("java/util/logging/Logger");
        return isSharedLogger ? null : NodeCalls.replacement(target, name, type);
    }

    @Override
    void rewrite(CodeElement element) {
        if (element instanceof FieldInstruction access) {
            rewriteAccess(access);
        } else if (element instanceof InvokeInstruction call) {
            rewriteCall(call, call.owner().asInternalName(), call.name().stringValue());
        } else {
            super.rewrite(element);
        }
    }

    private void rewriteCall(InvokeInstruction call, String target, String name) {
        if (hasPoints && isConcurrent(target, name)) {
            call("Points", "point");
        } else if (hasPoints && POLLS.contains(name) && classes.model(target) == null) {
            call("Points", "poll");
        }
        if (target.startsWith("raftsim/") && REFUSED.contains(target + "." + name)) {
            code.loadConstant(call.owner().asSymbol().displayName() + "." + name).invokestatic(
                    runtime("ProcessHooks"), "refuse", MethodTypeDesc.of(CD_void, CD_String));
        }
        if (target.equals(LOGGING + "Logger") && !owner.startsWith(LOGGING)
                && LEVEL_TESTS.contains(name) && call.typeSymbol().parameterCount() == 0) {
            code.pop().iconst_1();
        } else if (target.equals("java/lang/reflect/Field") && name.equals("get")) {
            // The original call checks the caller's access, so it must stay here.
            code.dup2().with(call).invokestatic(CALLS, "afterFieldGet", MethodTypeDesc.of(
                    CD_Object, call.owner().asSymbol(), CD_Object, CD_Object));
        } else if (target.equals("java/lang/Class") && name.equals("forName")
                && call.typeSymbol().parameterCount() == 1) {
            code.with(call).dup().invokestatic(
                    CALLS, "afterForName", MethodTypeDesc.of(CD_void, CD_Class));
        } else {
            super.rewrite(call);
        }
    }

    private static boolean isConcurrent(String target, String name) {
        return target.startsWith("java/util/concurrent/") && !name.equals(INIT_NAME)
                && !target.endsWith("/TimeUnit") && !target.endsWith("/ThreadLocalRandom")
                && !name.startsWith("unlock");
    }

    private void rewriteAccess(FieldInstruction access) {
        String name = access.name().stringValue();
        FieldModel field = classes.field(access.owner().asInternalName(), name);
        boolean isRead = access.opcode() == Opcode.GETFIELD || access.opcode() == Opcode.GETSTATIC;
        int flags = field == null ? 0 : field.flags().flagsMask();
        if (hasPoints && (flags & ACC_VOLATILE) != 0) {
            boolean isVisible = !isRead && !method.methodName().equalsString(INIT_NAME);
            call("Points", isVisible ? "point" : "poll");
        }
        NodeClasses.Table table = (flags & ACC_STATIC) == 0 ? null
                : classes.table(field.parent().orElseThrow().thisClass().asInternalName());
        int index = table == null ? -1 : table.names.indexOf(name);
        if (index < 0) {
            code.with(access);
            return;
        }
        Object zero = table.zeros.get(index);
        ClassDesc box = zero == null ? null : ClassDesc.of(zero.getClass().getName());
        ClassDesc plain = TypeKind.from(access.typeSymbol()).asLoadable().upperBound();
        if (isRead) {
            loadFields(table).loadConstant(index).aaload()
                    .checkcast(box == null ? access.typeSymbol() : box);
            if (box != null) {
                code.invokevirtual(box, plain.displayName() + "Value", MethodTypeDesc.of(plain));
            }
        } else {
            if (box != null) {
                code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, plain));
            }
            loadFields(table).swap().loadConstant(index).swap().aastore();
        }
    }

    private CodeBuilder loadFields(NodeClasses.Table table) {
        return code.loadConstant(table.id).invokestatic(
                runtime("Statics"), "of", MethodTypeDesc.of(CD_Object.arrayType(), CD_int));
    }
}
