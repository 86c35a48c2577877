package raftsim;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/** Turns those method references of a class into lambdas that need a point, as queue::add does. */
final class Bridges {
    /** The lambdas of javac have smaller numbers. */
    private static final int FIRST_NUMBER = 1 << 16;

    private record Bridge(String name, MethodTypeDesc type, InvokeInstruction call, int line) {}

    private final NodeClasses classes;
    private final ClassModel model;
    private final List<Bridge> bridges = new ArrayList<>();

    Bridges(NodeClasses classes, ClassModel model) {
        this.classes = classes;
        this.model = model;
    }

    /** Returns the new target of a reference in this method and line, or null if it needs none. */
    DirectMethodHandleDesc add(DirectMethodHandleDesc target, String method, int line) {
        InvokeInstruction call = callOf(target);
        if (call == null || CallPoints.before(call, classes) == CallPoints.NONE) {
            return null;
        }
        String name = "lambda$" + method.replaceAll("^lambda\\$|\\$\\d+$|[<>]", "") + "$"
                + (FIRST_NUMBER + bridges.size());
        bridges.add(new Bridge(name, target.invocationType(), call, line));
        Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
        return MethodHandleDesc.ofMethod(
                kind, model.thisClass().asSymbol(), name, target.invocationType());
    }

    private static InvokeInstruction callOf(DirectMethodHandleDesc target) {
        Opcode opcode = switch (target.kind()) {
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            default -> null;
        };
        if (opcode == null || target.methodName().startsWith("lambda$")) {
            return null;
        }
        ConstantPoolBuilder pool = ConstantPoolBuilder.of();
        return InvokeInstruction.of(opcode, pool.methodHandleEntry(target).reference());
    }

    void writeTo(ClassBuilder type) {
        for (Bridge bridge : bridges) {
            type.withMethodBody(bridge.name, bridge.type, ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
                    code -> {
                        code.lineNumber(bridge.line);
                        Hook.loadArguments(code, bridge.type, 0);
                        CallPoints.before(bridge.call, classes).write(code, bridge.call, 0);
                        code.with(bridge.call).return_(TypeKind.from(bridge.type.returnType()));
                    });
        }
    }
}
