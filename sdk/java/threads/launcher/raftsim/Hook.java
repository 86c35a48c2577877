package raftsim;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/** A method with the annotation {@code Replaces}, which describes the members. */
record Hook(MethodModel method, List<String> owners, List<String> names, String when,
        boolean precedes) {
    /** Returns the hooks in a compiled class. */
    static List<Hook> allIn(ClassModel type) {
        List<Hook> hooks = new ArrayList<>();
        for (MethodModel method : type.methods()) {
            var attribute = method.findAttribute(Attributes.runtimeInvisibleAnnotations());
            if (attribute.isPresent()) {
                Annotation replaces = attribute.get().annotations().getFirst();
                hooks.add(new Hook(method,
                        strings(replaces, "in", "").stream().map(n -> n.replace('.', '/')).toList(),
                        strings(replaces, "names", method.methodName().stringValue()),
                        strings(replaces, "when", "").getFirst(),
                        strings(replaces, "precedes", "").contains("true")));
            }
        }
        return hooks;
    }

    private static List<String> strings(Annotation annotation, String name, String fallback) {
        for (AnnotationElement element : annotation.elements()) {
            if (element.name().equalsString(name)) {
                List<AnnotationValue> values = element.value() instanceof AnnotationValue.OfArray a
                        ? a.values() : List.of(element.value());
                return values.stream().map(AnnotationValue.OfConstant.class::cast)
                        .map(value -> value.resolvedValue().toString()).toList();
            }
        }
        return List.of(fallback);
    }

    boolean isUnconditional() {
        return when.equals("always");
    }

    /** Returns whether the hook's parameters are the first ones of this type. */
    boolean fits(MethodTypeDesc target) {
        List<ClassDesc> own = method.methodTypeSymbol().parameterList();
        for (int i = 0; i < own.size(); i++) {
            if (i >= target.parameterCount() || !own.get(i).equals(target.parameterType(i))
                    && !(own.get(i).equals(ConstantDescs.CD_Object)
                            && !target.parameterType(i).isPrimitive())) {
                return false;
            }
        }
        return true;
    }

    /** Writes code that returns the hook's result, if it applies. */
    void writeReplacement(CodeBuilder code, ClassDesc result) {
        writeIfApplies(code, () -> {
            invoke(code, method, 0);
            TypeKind kind = TypeKind.from(result);
            if (TypeKind.from(method.methodTypeSymbol().returnType()) != kind) {
                switch (kind.asLoadable()) {
                    case REFERENCE -> code.aconst_null();
                    case LONG -> code.lconst_0();
                    case INT -> code.iconst_0();
                    default -> throw new IllegalStateException("the result of " + this);
                }
            }
            code.return_(kind);
        });
    }

    /** Writes code that calls the hook with the variables from this slot, if it applies. */
    void writeCall(CodeBuilder code, int slot) {
        writeIfApplies(code, () -> invoke(code, method, slot));
    }

    private void writeIfApplies(CodeBuilder code, Runnable body) {
        if (isUnconditional()) {
            body.run();
            return;
        }
        if (when.isEmpty()) {
            code.invokestatic(CallRewriter.runtime("Scheduler"), "isInside",
                    MethodTypeDesc.of(ConstantDescs.CD_boolean));
        } else {
            invoke(code, method.parent().orElseThrow().methods().stream()
                    .filter(other -> other.methodName().equalsString(when)).findAny()
                    .orElseThrow(() -> new IllegalStateException("no condition " + when)), 0);
        }
        var after = code.newLabel();
        code.ifeq(after);
        body.run();
        code.labelBinding(after);
    }

    /** Passes on the local variables from this slot. */
    private static void invoke(CodeBuilder code, MethodModel callee, int slot) {
        loadArguments(code, callee.methodTypeSymbol(), slot);
        code.invokestatic(callee.parent().orElseThrow().thisClass().asSymbol(),
                callee.methodName().stringValue(), callee.methodTypeSymbol());
    }

    static void loadArguments(CodeBuilder code, MethodTypeDesc type, int firstSlot) {
        int slot = firstSlot;
        for (ClassDesc parameter : type.parameterList()) {
            code.loadLocal(TypeKind.from(parameter), slot);
            slot += TypeKind.from(parameter).slotSize();
        }
    }
}
