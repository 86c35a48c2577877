package raftsim;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.reflect.AccessFlag;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import jdk.internal.raftsim.Scheduler;
import jdk.internal.raftsim.Statics;

/** Loads the classes of the nodes, once for all of them, and knows their static fields. */
final class NodeClasses extends URLClassLoader implements Statics.Classes {
    private final Set<String> shared = new HashSet<>(); // Internal names, which have slashes.
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, FieldTable> tables = new HashMap<>(); // A value may be null.
    private final Map<String, List<URL>> resources = new HashMap<>();
    private final List<FieldTable> tablesById = new ArrayList<>();

    /** Commas separate the names of the shared packages and classes. */
    NodeClasses(URL[] path, String sharedNames) {
        super(path, NodeClasses.class.getClassLoader());
        shared.addAll(Loggers.PACKAGES);
        for (String name : sharedNames.split(",")) {
            shared.add(name.strip().replaceAll("[.$*]+$", "").replace('.', '/'));
        }
    }

    /** A class is loaded by the first node that needs it, on which this must have no effect. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> found = Scheduler.outside(() -> {
            ClassModel model = model(name.replace('.', '/'));
            return model == null ? null : define(name, NodeRewriter.rewrite(this, model));
        });
        if (found == null) {
            throw new ClassNotFoundException(name);
        }
        return found;
    }

    /** Libraries read their version from their package, or from the JAR file of a class. */
    private Class<?> define(String name, byte[] bytes) {
        try {
            URL file = findResource(name.replace('.', '/') + ".class");
            String pack = name.substring(0, Math.max(name.lastIndexOf('.'), 0));
            URL location;
            if (file.openConnection() instanceof JarURLConnection jar) {
                location = jar.getJarFileURL();
                if (getDefinedPackage(pack) == null && jar.getManifest() != null) {
                    definePackage(pack, jar.getManifest(), location);
                }
            } else {
                String up = "./" + "../".repeat(name.split("\\.").length - 1);
                location = URI.create(file.toString()).resolve(up).toURL();
            }
            return defineClass(name, bytes, 0, bytes.length,
                    new CodeSource(location, (CodeSigner[]) null));
        } catch (IOException error) {
            throw new UncheckedIOException("cannot load " + name, error);
        }
    }

    /** Each incarnation looks for its service providers again, in all JAR files. */
    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        if (!resources.containsKey(name)) {
            resources.put(name, Collections.list(super.findResources(name)));
        }
        return Collections.enumeration(resources.get(name));
    }

    /** Returns null for a class that is missing, or of the JDK or the SDK. */
    ClassModel model(String name) {
        if (name.startsWith("java/") || name.startsWith("raftsim/") || name.startsWith("[")) {
            return null;
        }
        return models.computeIfAbsent(name,
                _ -> Optional.ofNullable(findResource(name + ".class")).map(NodeClasses::parse))
                .orElse(null);
    }

    private static ClassModel parse(URL url) {
        try (InputStream in = url.openStream()) {
            return CallRewriter.CLASS_FILES.parse(in.readAllBytes());
        } catch (IOException error) {
            throw new UncheckedIOException("cannot read " + url, error);
        }
    }

    /** Returns whether the user has shared a class, or a class or package that contains it. */
    boolean isShared(String name) {
        int end = Math.max(name.lastIndexOf('/'), name.lastIndexOf('$'));
        return shared.contains(name) || end > 0 && isShared(name.substring(0, end));
    }

    /** Returns null if a class has no static state, or has it once for all nodes. */
    FieldTable table(String name) {
        if (!tables.containsKey(name)) {
            ClassModel model = isShared(name) ? null : model(name);
            tables.put(name, model == null || hidesConstants(model) ? null : newTable(model));
        }
        return tables.get(name);
    }

    @Override
    public FieldTable table(int id) {
        return tablesById.get(id);
    }

    /** A class that a library has generated has none. */
    @Override
    public FieldTable table(Class<?> type) {
        return tables.get(type.getName().replace('.', '/'));
    }

    private FieldTable newTable(ClassModel model) {
        List<FieldTable> parents = new ArrayList<>();
        if (!model.flags().has(AccessFlag.INTERFACE)) {
            model.superclass().ifPresent(parent -> parents.add(table(parent.asInternalName())));
            addInterfaces(model, parents);
            parents.removeIf(Objects::isNull);
        }
        FieldTable table = new FieldTable(this, tablesById.size(), model, parents);
        if (table.isEmpty()) {
            return null;
        }
        tablesById.add(table);
        return table;
    }

    /** A class initializes those of its interfaces that have a default method (JLS 12.4.2). */
    private void addInterfaces(ClassModel model, List<FieldTable> parents) {
        for (ClassEntry entry : model.interfaces()) {
            if (model(entry.asInternalName()) instanceof ClassModel parent) {
                addInterfaces(parent, parents);
                if (parent.methods().stream()
                        .anyMatch(method -> !CallRewriter.has(method, ACC_ABSTRACT | ACC_STATIC))) {
                    parents.add(table(entry.asInternalName()));
                }
            }
        }
    }

    /** An enum stays shared unless its initializer itself creates the constants, as javac's do. */
    private boolean hidesConstants(ClassModel model) {
        return model.superclass().orElseThrow().name().equalsString("java/lang/Enum")
                && model.methods().stream()
                        .filter(method -> method.methodName().equalsString(CLASS_INIT_NAME))
                        .flatMap(method -> method.code().orElseThrow().elementStream())
                        .noneMatch(element -> element instanceof NewObjectInstruction creation
                                && isEnum(creation.className().asInternalName()));
    }

    private boolean isEnum(String name) {
        return model(name) instanceof ClassModel model && model.flags().has(AccessFlag.ENUM);
    }

    /** Returns the node's type that has the called method, or else its superclass in the JDK. */
    String declarer(InvokeInstruction call) {
        String name = call.owner().asInternalName();
        while (!call.isInterface() && model(name) instanceof ClassModel model
                && model.methods().stream().noneMatch(method ->
                        method.methodName().equalsString(call.name().stringValue())
                        && method.methodType().equalsString(call.type().stringValue()))) {
            name = model.superclass().orElseThrow().asInternalName();
        }
        return name;
    }

    /** Resolves a field as the JVM does: in the class, its interfaces, and then its superclass. */
    FieldModel field(String owner, String name) {
        ClassModel model = model(owner);
        if (model == null) {
            return null;
        }
        for (FieldModel field : model.fields()) {
            if (field.fieldName().equalsString(name)) {
                return field;
            }
        }
        for (ClassEntry parent : model.interfaces()) {
            if (field(parent.asInternalName(), name) instanceof FieldModel found) {
                return found;
            }
        }
        return model.superclass().map(parent -> field(parent.asInternalName(), name)).orElse(null);
    }
}
