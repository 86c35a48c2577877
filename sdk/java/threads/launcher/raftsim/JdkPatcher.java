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
 * Writes those classes of the running JDK's modules that must call the hooks. An ordinary method
 * tests the hook's condition first. A native method or a field gets a wrapper that does so,
 * and which all classes then use.
 */
final class JdkPatcher {
    /** These wait, or call a node's code, while they hold a monitor. */
    private static final Pattern SIMULATED_MONITORS = Pattern.compile(
            "java/lang/(Thread|Throwable|StringBuffer)|java/util/(?!zip/|jar/).*|java/(io|text)/.*"
            + "|java/util/(zip|jar)/\\w*Stream|java/nio/channels/.*|sun/nio/(ch|cs)/.*"
            + "|jdk/nio/zipfs/.*");

    /** A node must not reach a native method of these that has no hook, unless it is harmless. */
    private static final Pattern SYSTEM_CALLS =
            Pattern.compile("sun/nio/(fs|ch)/.*|(java|sun)/net/.*|java/lang/Process(Handle)?Impl");
    private static final Set<String> HARMLESS = Set.of("fdVal", "setfdVal", "getcwd", "current0",
            "allocationGranularity0", "isIPv4Available", "isIPv6Supported");

    private static final int WRAPPER = ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC;

    private final Map<String, ClassModel> classes = new TreeMap<>();

    /** The keys are those of {@link #key}. */
    private final Map<String, Hook> hooks = new HashMap<>();
    private final Map<String, DirectMethodHandleDesc> wrappers = new HashMap<>();
    private final Set<String> wrappedNames = new HashSet<>();
    private final Set<String> changedClasses = new HashSet<>();

    private JdkPatcher() {}

    /**
     * The arguments are a directory, and modules with commas between them. Each module gets a
     * subdirectory for its classes, and that of java.base has the compiled hooks.
     */
    public static void main(String[] arguments) throws IOException {
        Path patches = Path.of(arguments[0]);
        Path jdk = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
        Map<String, Map<String, ClassModel>> modules = new TreeMap<>();
        JdkPatcher patcher = new JdkPatcher();
        for (String module : arguments[1].split(",")) {
            modules.put(module, read(jdk.resolve(module)));
            patcher.classes.putAll(modules.get(module));
        }
        for (ClassModel type : read(patches.resolve("java.base")).values()) {
            Hook.allIn(type).forEach(patcher::attach);
        }
        patcher.classes.forEach(patcher::wrapSystemCalls);
        for (var module : modules.entrySet()) {
            patcher.write(module.getValue(), patches.resolve(module.getKey()));
        }
    }

    private void write(Map<String, ClassModel> module, Path directory) throws IOException {
        for (var entry : module.entrySet()) {
            if (needsPatch(entry.getKey(), entry.getValue())) {
                Path file = directory.resolve(entry.getKey() + ".class");
                Files.createDirectories(file.getParent());
                Files.write(file, patch(entry.getKey(), entry.getValue()));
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
        boolean isMethod = false;
        for (MethodModel method : classes.get(owner).methods()) {
            if (method.methodName().equalsString(name) && hook.fits(staticType(owner, method))) {
                hooks.put(key(owner, method), hook);
                isMethod = true;
                if (has(method, ACC_NATIVE) && !hook.isUnconditional()) {
                    wrap(key(owner, method), owner, name, staticType(owner, method));
                }
            }
        }
        for (FieldModel field : classes.get(owner).fields()) {
            if (!isMethod && field.fieldName().equalsString(name)) {
                String key = key(owner, name, field.fieldType().stringValue());
                hooks.put(key, hook);
                MethodTypeDesc getter = MethodTypeDesc.of(field.fieldTypeSymbol());
                wrap(key, owner, name, (field.flags().flagsMask() & ACC_STATIC) != 0 ? getter
                        : getter.insertParameterTypes(0, ClassDesc.ofInternalName(owner)));
            }
        }
        if (!isMethod && name.equals("hashCode")) {
            hooks.put(key(owner, name, "()I"), hook);
        }
        return isMethod || hooks.size() > count;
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
                    hook.writeCall(code, 1);
                } else if (hook != null && hook.precedes()) {
                    hook.writeCall(code, 0);
                } else if (hook != null) {
                    hook.writeReplacement(code, result);
                }
                Body body = new Body(code, method, isSimulated);
                body.rewriteBody(method.code().get(), Loggers.formats(owner, name)
                        ? body.bracket("Observers", "begin", "end") : List.of());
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
                boolean isStatic = wrapper.invocationType().parameterCount() == 0;
                Hook.loadArguments(code, wrapper.invocationType(), 0);
                code.fieldAccess(isStatic ? Opcode.GETSTATIC : Opcode.GETFIELD, wrapper.owner(),
                        name, field.fieldTypeSymbol()).areturn();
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
            if (element instanceof FieldInstruction field && isRead(field)
                    && wrapper(field.owner().asInternalName(), field.name().stringValue(),
                            field.type().stringValue()) instanceof DirectMethodHandleDesc getter) {
                code.invokestatic(getter.owner(), getter.methodName(), getter.invocationType());
            } else {
                super.rewrite(element);
            }
        }
    }
}
