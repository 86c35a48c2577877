package raftsim;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Redirects the calls and monitors of one method, which is of the JDK or of a node. */
abstract class CallRewriter {
    /** No stack maps are computed, as that takes most of the time, and no class is verified. */
    static final ClassFile CLASS_FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /** A native method cannot be changed, so its callers use a new one with this suffix. */
    static final String HOOKED = "$hooked";

    private static final ClassDesc MONITORS = runtime("Monitors");
    private static final Map<String, String> MONITOR_CALLS = Map.of(
            "wait()V", "monitorWait", "wait(J)V", "monitorWait", "wait(JI)V", "monitorWait",
            "notify()V", "monitorNotify", "notifyAll()V", "monitorNotifyAll");

    /** What happens to {@code synchronized}. */
    enum Locking { REAL, OF_NODE, SHARED }

    /** Code that runs before a method's body, and code that runs after it however it ends. */
    record Bracket(Runnable begin, Runnable end) {}

    final CodeBuilder code;
    final MethodModel method;
    private final Locking locking;

    CallRewriter(CodeBuilder code, MethodModel method, Locking locking) {
        this.code = code;
        this.method = method;
        this.locking = locking;
    }

    /** Returns the static method that replaces a call, with the receiver first; or null. */
    abstract DirectMethodHandleDesc replacement(String owner, String name, String type);

    /** Writes one element of the body. */
    void rewrite(CodeElement element) {
        if (element instanceof MonitorInstruction monitor && locking != Locking.REAL) {
            lock(monitor.opcode() == Opcode.MONITORENTER ? "enter" : "exit");
        } else if (element instanceof InvokeInstruction call) {
            DirectMethodHandleDesc other = redirect(call.owner().asInternalName(),
                    call.name().stringValue(), call.type().stringValue());
            if (other == null) {
                code.with(call);
            } else {
                code.invokestatic(other.owner(), other.methodName(), other.invocationType());
            }
        } else if (element instanceof InvokeDynamicInstruction site) {
            rewriteMethodReference(site);
        } else if (element instanceof ExceptionCatch handler) {
            rewriteHandler(handler);
        } else {
            code.with(element);
        }
    }

    /** Writes the whole body, within these brackets, of which the first is the outermost. */
    final void rewriteBody(CodeModel body, List<Bracket> outer) {
        List<Bracket> brackets = new ArrayList<>(outer);
        if (has(method, ClassFile.ACC_SYNCHRONIZED) && locking != Locking.REAL) {
            brackets.add(new Bracket(() -> lockReceiver("enter"), () -> lockReceiver("exit")));
        }
        brackets.forEach(bracket -> bracket.begin().run());
        Runnable end = () -> brackets.reversed().forEach(bracket -> bracket.end().run());
        Label start = code.newBoundLabel();
        for (CodeElement element : body) {
            if (element instanceof ReturnInstruction) {
                end.run();
            }
            rewrite(element);
        }
        if (!brackets.isEmpty()) {
            Label handler = code.newBoundLabel();
            end.run();
            code.athrow().exceptionCatchAll(start, handler, handler);
        }
    }

    private void lockReceiver(String action) {
        if (has(method, ClassFile.ACC_STATIC)) {
            code.loadConstant(method.parent().orElseThrow().thisClass().asSymbol());
        } else {
            code.aload(0);
        }
        lock(action);
    }

    private void lock(String action) {
        if (locking == Locking.OF_NODE && action.equals("enter")) {
            call("Points", "point");
        }
        String name = locking == Locking.SHARED ? action + "Shared" : action;
        code.invokestatic(MONITORS, name, MethodTypeDesc.of(CD_void, CD_Object));
    }

    private DirectMethodHandleDesc redirect(String owner, String name, String type) {
        String monitorCall = locking == Locking.REAL ? null : MONITOR_CALLS.get(name + type);
        if (monitorCall == null) {
            return replacement(owner, name, type);
        }
        return staticMethod(MONITORS, monitorCall,
                MethodTypeDesc.ofDescriptor(type).insertParameterTypes(0, CD_Object));
    }

    /** Returns the static method that replaces the target of a method reference, or null. */
    DirectMethodHandleDesc retarget(InvokeDynamicInstruction site, DirectMethodHandleDesc target) {
        return redirect(
                internalName(target.owner()), target.methodName(), target.lookupDescriptor());
    }

    /** The second argument of a lambda's bootstrap method is its target, as in System::nanoTime. */
    private void rewriteMethodReference(InvokeDynamicInstruction site) {
        ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        if (site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && arguments[1] instanceof DirectMethodHandleDesc target
                && retarget(site, target) instanceof DirectMethodHandleDesc other) {
            arguments[1] = other;
            // A captured receiver must have exactly the type of the new method's parameter.
            MethodTypeDesc type = site.typeSymbol().parameterCount() == 0 ? site.typeSymbol()
                    : site.typeSymbol().changeParameterType(
                            0, other.invocationType().parameterType(0));
            code.invokedynamic(DynamicCallSiteDesc.of(
                    site.bootstrapMethod(), site.name().stringValue(), type, arguments));
        } else {
            code.with(site);
        }
    }

    /**
     * javac lets the handler that leaves a monitor cover itself. With a call in it, the JVM's first
     * compiler would refuse the method.
     */
    private void rewriteHandler(ExceptionCatch entry) {
        CodeAttribute original = (CodeAttribute) method.code().orElseThrow();
        int start = original.labelToBci(entry.tryStart());
        int handler = original.labelToBci(entry.handler());
        if (entry.catchType().isPresent() || locking == Locking.REAL || handler < start
                || handler >= original.labelToBci(entry.tryEnd())) {
            code.with(entry);
        } else if (start < handler) {
            code.exceptionCatchAll(entry.tryStart(), entry.handler(), entry.handler());
        }
    }

    /** Calls a method of the runtime that has neither parameters nor a result. */
    final void call(String type, String name) {
        code.invokestatic(runtime(type), name, MethodTypeDesc.of(CD_void));
    }

    final List<Bracket> bracket(String type, String begin, String end) {
        return List.of(new Bracket(() -> call(type, begin), () -> call(type, end)));
    }

    static boolean isRead(FieldInstruction access) {
        return access.opcode() == Opcode.GETFIELD || access.opcode() == Opcode.GETSTATIC;
    }

    static ClassDesc runtime(String name) {
        return ClassDesc.of("jdk.internal.raftsim." + name);
    }

    static DirectMethodHandleDesc staticMethod(ClassDesc owner, String name, MethodTypeDesc type) {
        return MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC, owner, name, type);
    }

    static String internalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }

    static boolean has(MethodModel method, int flag) {
        return (method.flags().flagsMask() & flag) != 0;
    }

    /** Copies a method under this name and these flags, with a new body. */
    static void copy(ClassBuilder type, MethodModel method, String name,
            int flags, Consumer<CodeBuilder> body) {
        type.withMethod(name, method.methodTypeSymbol(), flags, copy -> {
            method.forEach(part -> {
                if (!(part instanceof CodeModel || part instanceof AccessFlags)) {
                    copy.with(part);
                }
            });
            copy.withCode(body);
        });
    }
}
