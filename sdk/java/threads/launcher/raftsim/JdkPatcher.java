package raftsim;

import static java.lang.classfile.ClassFile.ACC_NATIVE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static raftsim.CallRewriter.CLASS_FILES;
import static raftsim.CallRewriter.HOOKED;
import static raftsim.CallRewriter.has;

import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes those classes of the running JDK's java.base that must call the hooks. An ordinary method
 * tests the hook's condition first. A native method or a static field gets a wrapper that does so,
 * and which all classes then use.
 */
final class JdkPatcher {
    /** These wait, or call a node's code, while they hold a monitor. */
    private static final Pattern SIMULATED_MONITORS = Pattern.compile("java/lang/Thr(ead|owable)"
            + "|java/util/(?!zip/|jar/).*|java/io/.*|java/nio/channels/.*|sun/nio/(ch|cs)/.*");

    /** A node must not reach a native method of these that has no hook, unless it is harmless. */
    private static final Pattern SYSTEM_CALLS =
            Pattern.compile("sun/nio/(fs|ch)/.*|(java|sun)/net/.*|java/lang/Process(Handle)?Impl");
    private static final Set<String> HARMLESS = Set.of("fdVal", "setfdVal", "getcwd", "current0",
            "allocationGranularity0", "isIPv4Available", "isIPv6Supported");

    private static final int WRAPPER = ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC;

    private final Map<String, ClassModel> classes;

    /** The keys are those of {@link #key}. */
    private final Map<String, Hook> hooks = new HashMap<>();
    private final Map<String, DirectMethodHandleDesc> wrappers = new HashMap<>();
    private final Set<String> wrappedNames = new HashSet<>();
    private final Set<String> changedClasses = new HashSet<>();

    private JdkPatcher(Map<String, ClassModel> classes) {
        this.classes = classes;
    }

    /** The argument is the directory that has the compiled hooks, and gets the JDK's classes. */
    public static void main(String[] arguments) throws IOException {
        Path patch = Path.of(arguments[0]);
        Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        JdkPatcher patcher = new JdkPatcher(read(base));
        for (ClassModel type : read(patch).values()) {
            Hook.allIn(type).forEach(patcher::attach);
        }
        patcher.classes.forEach(patcher::wrapSystemCalls);
        for (var entry : patcher.classes.entrySet()) {
            if (patcher.needsPatch(entry.getKey(), entry.getValue())) {
                Path file = patch.resolve(entry.getKey() + ".class");
                Files.createDirectories(file.getParent());
                Files.write(file, patcher.patch(entry.getKey(), entry.getValue()));
            }
        }
    }

    private static Map<String, ClassModel> read(Path directory) throws IOException {
        Map<String, ClassModel> models = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(path -> path.toString().endsWith(".class")).toList()) {
                ClassModel model = CLASS_FILES.parse(path);
                models.put(model.thisClass().asInternalName(), model);
            }
        }
        return models;
    }

    private static String key(String owner, String name, String type) {
        return owner + "." + name + type;
    }

    private static String key(String owner, MethodModel method) {
        return key(owner, method.methodName().stringValue(), method.methodType().stringValue());
    }

    /** Returns the type of a method with its receiver as the first parameter. */
    private static MethodTypeDesc staticType(String owner, MethodModel method) {
        boolean hasNone = has(method, ACC_STATIC) || method.methodName().equalsString("<init>");
        return hasNone ? method.methodTypeSymbol() : method.methodTypeSymbol()
                .insertParameterTypes(0, ClassDesc.ofInternalName(owner));
    }

    /** A member that is missing would leave a hole in the simulation, so that is an error. */
    private void attach(Hook hook) {
        Set<String> missing = new HashSet<>(hook.names());
        missing.addAll(hook.owners());
        for (String owner : hook.owners()) {
            for (String name : classes.containsKey(owner) ? hook.names() : List.<String>of()) {
                if (attach(hook, owner, name)) {
                    missing.removeAll(List.of(owner, name));
                    changedClasses.add(owner);
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("this JDK lacks " + missing + " of " + hook.owners());
        }
    }

    private boolean attach(Hook hook, String owner, String name) {
        int count = hooks.size();
        for (MethodModel method : classes.get(owner).methods()) {
            if (method.methodName().equalsString(name) && hook.fits(staticType(owner, method))) {
                hooks.put(key(owner, method), hook);
                if (has(method, ACC_NATIVE) && !hook.isUnconditional()) {
                    wrap(key(owner, method), owner, name, staticType(owner, method));
                }
            }
        }
        boolean isMethod = hooks.size() > count;
        for (FieldModel field : classes.get(owner).fields()) {
            if (!isMethod && field.fieldName().equalsString(name)) {
                String key = key(owner, name, field.fieldType().stringValue());
                hooks.put(key, hook);
                wrap(key, owner, name, MethodTypeDesc.of(field.fieldTypeSymbol()));
            }
        }
        if (!isMethod && name.equals("hashCode")) {
            hooks.put(key(owner, name, "()I"), hook);
        }
        return hooks.size() > count;
    }

    private void wrapSystemCalls(String owner, ClassModel type) {
        if (!SYSTEM_CALLS.matcher(owner).matches()) {
            return;
        }
        for (MethodModel method : type.methods()) {
            String name = method.methodName().stringValue();
            if (has(method, ACC_NATIVE) && !hooks.containsKey(key(owner, method))
                    && !HARMLESS.contains(name)) {
                wrap(key(owner, method), owner, name, staticType(owner, method));
            }
        }
    }

    private void wrap(String key, String owner, String name, MethodTypeDesc type) {
        wrappers.put(key,
                CallRewriter.staticMethod(ClassDesc.ofInternalName(owner), name + HOOKED, type));
        wrappedNames.add(name);
        changedClasses.add(owner);
    }

    /** A class file may name a subclass as the owner of a member. */
    private DirectMethodHandleDesc wrapper(String owner, String name, String type) {
        ClassModel model = wrappedNames.contains(name) ? classes.get(owner) : null;
        if (model == null) {
            return null;
        }
        DirectMethodHandleDesc found = wrappers.get(key(owner, name, type));
        boolean isDeclared = model.methods().stream().anyMatch(method ->
                method.methodName().equalsString(name) && method.methodType().equalsString(type));
        return found != null || isDeclared || model.superclass().isEmpty() ? found
                : wrapper(model.superclass().get().asInternalName(), name, type);
    }

    private boolean needsPatch(String name, ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry member && wrapper(member.owner().asInternalName(),
                    member.name().stringValue(), member.type().stringValue()) != null) {
                return true;
            }
        }
        return changedClasses.contains(name) || SIMULATED_MONITORS.matcher(name).matches()
                && type.methods().stream().anyMatch(JdkPatcher::usesMonitor);
    }

    private static boolean usesMonitor(MethodModel method) {
        return has(method, ACC_SYNCHRONIZED) || method.code().stream()
                .flatMap(code -> code.elementStream())
                .anyMatch(element -> element instanceof MonitorInstruction
                        || element instanceof InvokeInstruction call
                        && call.name().stringValue().matches("wait|notify|notifyAll"));
    }

    private byte[] patch(String owner, ClassModel model) {
        ClassTransform members = (type, member) -> {
            if (member instanceof MethodModel method) {
                patchMethod(type, owner, method);
            } else {
                type.with(member);
                if (member instanceof FieldModel field) {
                    addFieldWrapper(type, owner, field);
                }
            }
        };
        return CLASS_FILES.transformClass(model, members.andThen(
                ClassTransform.endHandler(type -> addHashCode(type, owner, model))));
    }

    private void patchMethod(ClassBuilder type, String owner, MethodModel method) {
        Hook hook = hooks.get(key(owner, method));
        String name = method.methodName().stringValue();
        ClassDesc result = method.methodTypeSymbol().returnType();
        int flags = method.flags().flagsMask();
        if (hook != null && hook.isUnconditional()) {
            CallRewriter.copy(type, method, name, flags & ~ACC_NATIVE,
                    code -> hook.writeReplacement(code, result));
        } else if (method.code().isEmpty()) {
            type.with(method);
            addNativeWrapper(type, owner, method);
        } else {
            boolean isSimulated = SIMULATED_MONITORS.matcher(owner).matches();
            int kept = isSimulated ? flags & ~ACC_SYNCHRONIZED : flags;
            CallRewriter.copy(type, method, name, kept, code -> {
                if (hook != null && name.equals("<init>")) {
                    hook.writeBeforeConstructor(code);
                } else if (hook != null) {
                    hook.writeReplacement(code, result);
                }
                new Body(code, method, isSimulated).rewriteBody(method.code().get(), List.of());
            });
        }
    }

    private void addNativeWrapper(ClassBuilder type, String owner, MethodModel method) {
        DirectMethodHandleDesc wrapper = wrappers.get(key(owner, method));
        if (wrapper == null) {
            return;
        }
        Hook hook = hooks.get(key(owner, method));
        MethodTypeDesc signature = wrapper.invocationType();
        type.withMethodBody(wrapper.methodName(), signature, WRAPPER, code -> {
            if (hook != null) {
                hook.writeReplacement(code, signature.returnType());
            } else {
                code.invokestatic(CallRewriter.runtime("ProcessHooks"), "refuseNative",
                        ConstantDescs.MTD_void);
            }
            Hook.loadArguments(code, signature, 0);
            code.invoke(has(method, ACC_STATIC) ? Opcode.INVOKESTATIC : Opcode.INVOKESPECIAL,
                    wrapper.owner(), method.methodName().stringValue(), method.methodTypeSymbol(),
                    false);
            code.return_(TypeKind.from(signature.returnType()));
        });
    }

    private void addFieldWrapper(ClassBuilder type, String owner, FieldModel field) {
        String name = field.fieldName().stringValue();
        String key = key(owner, name, field.fieldType().stringValue());
        DirectMethodHandleDesc wrapper = wrappers.get(key);
        if (wrapper != null) {
            type.withMethodBody(wrapper.methodName(), wrapper.invocationType(), WRAPPER, code -> {
                hooks.get(key).writeReplacement(code, field.fieldTypeSymbol());
                code.getstatic(wrapper.owner(), name, field.fieldTypeSymbol()).areturn();
            });
        }
    }

    /** It is the only method with a hook that a class may inherit. */
    private void addHashCode(ClassBuilder type, String owner, ClassModel model) {
        Hook hook = hooks.get(key(owner, "hashCode", "()I"));
        if (hook != null && model.methods().stream()
                .noneMatch(method -> method.methodName().equalsString("hashCode"))) {
            type.withMethodBody("hashCode", MethodTypeDesc.of(ConstantDescs.CD_int), ACC_PUBLIC,
                    code -> hook.writeReplacement(code, ConstantDescs.CD_int));
        }
    }

    private final class Body extends CallRewriter {
        Body(CodeBuilder code, MethodModel method, boolean simulatesMonitors) {
            super(code, method, simulatesMonitors ? Locking.SHARED : Locking.REAL);
        }

        @Override
        DirectMethodHandleDesc replacement(String owner, String name, String type) {
            return wrapper(owner, name, type);
        }

        @Override
        void rewrite(CodeElement element) {
            if (element instanceof FieldInstruction field && field.opcode() == Opcode.GETSTATIC
                    && wrapper(field.owner().asInternalName(), field.name().stringValue(),
                            field.type().stringValue()) instanceof DirectMethodHandleDesc getter) {
                code.invokestatic(getter.owner(), getter.methodName(), getter.invocationType());
            } else {
                super.rewrite(element);
            }
        }
    }
}
