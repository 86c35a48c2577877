package raftsim;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import jdk.internal.raftsim.Receivers;

/** What precedes a call from a node's class into the JDK. */
enum CallPoints {
    NONE, POLL, POINT, POINT_IF_CONCURRENT;

    private static final ClassDesc POINTS = CallRewriter.runtime("Points");

    private static final Set<String> POLLS = Set.of("nanoTime", "currentTimeMillis", "now",
            "onSpinWait", "isInterrupted", "interrupted", "isAlive", "getState");

    /** The other methods of Unsafe and VarHandle are plain accesses, as serializers use them. */
    private static final Pattern ATOMIC_ACCESS = Pattern.compile(
            "(compareAnd|weakCompareAnd|getAnd|putOrdered).*|.*(Volatile|Acquire|Release|Opaque)");

    /** A concurrent object may be declared as one of these. */
    private static final Pattern SUPERTYPES = Pattern.compile(
            "java/util/(Abstract|Sequenced|Sorted|Navigable)?(Collection|List|Set|Map|Queue|Deque)"
            + "|java/util/(Iterator|ListIterator|Enumeration|Spliterator|Dictionary|Properties)"
            + "|java/lang/(Iterable|Number|Runnable|AutoCloseable)");

    static CallPoints before(InvokeInstruction call, NodeClasses classes) {
        String name = call.name().stringValue();
        if (name.equals(INIT_NAME) || name.startsWith("unlock")) {
            return NONE;
        }
        String target = classes.declarer(call);
        if (target.equals("java/lang/invoke/VarHandle") || target.equals("sun/misc/Unsafe")) {
            return ATOMIC_ACCESS.matcher(name).matches() ? POINT : NONE;
        }
        if (Receivers.isConcurrentType(target.replace('/', '.'))) {
            return POINT;
        }
        // A subclass of a concurrent class may implement any interface of the node.
        boolean isOwnInterface = call.isInterface() && classes.model(target) != null;
        if (call.opcode() != Opcode.INVOKESTATIC
                && (isOwnInterface || SUPERTYPES.matcher(target).matches())) {
            return POINT_IF_CONCURRENT;
        }
        return POLLS.contains(name) && classes.model(target) == null ? POLL : NONE;
    }

    /** The receiver and the arguments of the call are on the stack, and stay there. */
    void write(CodeBuilder code, InvokeInstruction call, int freeSlot) {
        if (this == POINT_IF_CONCURRENT) {
            testReceiver(code, call.typeSymbol().parameterList(), freeSlot);
        } else if (this != NONE) {
            code.invokestatic(POINTS, this == POINT ? "point" : "poll", MTD_void);
        }
    }

    private static void testReceiver(CodeBuilder code, List<ClassDesc> arguments, int freeSlot) {
        if (arguments.isEmpty()) {
            code.dup().invokestatic(POINTS, "pointIfConcurrent",
                    MethodTypeDesc.of(CD_void, CD_Object));
            return;
        }
        TypeKind last = TypeKind.from(arguments.getLast());
        code.storeLocal(last, freeSlot);
        testReceiver(code, arguments.subList(0, arguments.size() - 1), freeSlot + last.slotSize());
        code.loadLocal(last, freeSlot);
    }
}
