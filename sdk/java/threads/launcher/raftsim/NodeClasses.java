package raftsim;

import static java.lang.classfile.ClassFile.ACC_ENUM;
import static java.lang.classfile.ClassFile.ACC_INTERFACE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import jdk.internal.raftsim.Scheduler;
import jdk.internal.raftsim.Statics;

/** Loads the classes of the nodes, once for all of them, and knows their static fields. */
final class NodeClasses extends URLClassLoader implements Statics.Classes {
    /** The new name of an initializer that runs in each incarnation. */
    static final String INITIALIZER = "$initialize";

    private final Set<String> shared = new HashSet<>(); // Internal names, which have slashes.
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, Table> tables = new HashMap<>(); // A value may be null.
    private final Map<String, List<URL>> resources = new HashMap<>();
    private final List<Table> tablesById = new ArrayList<>();

    /** The static fields of a class that each incarnation has for itself. */
    static final class Table {
        final int id;
        final List<String> names = new ArrayList<>();
        final List<Object> zeros = new ArrayList<>(); // Those of numbers are boxed.
        private final ClassModel model;
        private final Table parent;
        private final boolean hasInitializer;
        private MethodHandle initializer;

        private Table(int id, ClassModel model, Table parent) {
            this.id = id;
            this.model = model;
            this.parent = parent;
            hasInitializer = model.methods().stream().anyMatch(
                    method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME));
            for (FieldModel field : model.fields()) {
                if ((field.flags().flagsMask() & ACC_STATIC) != 0) {
                    add(field);
                }
            }
        }

        private void add(FieldModel field) {
            Object constant = field.findAttribute(Attributes.constantValue())
                    .map(value -> value.constant().constantValue()).orElse(null);
            if (constant == null) {
                names.add(field.fieldName().stringValue());
                zeros.add(switch (TypeKind.from(field.fieldTypeSymbol()).asLoadable()) {
                    case INT -> (Object) 0;
                    case LONG -> (Object) 0L;
                    case FLOAT -> (Object) 0f;
                    case DOUBLE -> (Object) 0d;
                    default -> null;
                });
            }
        }
    }

    /** Commas separate the names of the shared packages and classes. */
    NodeClasses(URL[] path, String sharedNames) {
        super(path, NodeClasses.class.getClassLoader());
        for (String name : sharedNames.split(",")) {
            shared.add(name.strip().replaceAll("[.$*]+$", "").replace('.', '/'));
        }
    }

    /** A class is loaded by the first node that needs it, on which this must have no effect. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> found = Scheduler.outside(() -> {
            ClassModel model = model(name.replace('.', '/'));
            byte[] bytes = model == null ? null : NodeRewriter.rewrite(this, model);
            return bytes == null ? null : defineClass(name, bytes, 0, bytes.length);
        });
        if (found == null) {
            throw new ClassNotFoundException(name);
        }
        return found;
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
        if (name.startsWith("java/") || name.startsWith("raftsim/")) {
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
    Table table(String name) {
        if (!tables.containsKey(name)) {
            ClassModel model = isShared(name) ? null : model(name);
            Table table = null;
            if (model != null && canMoveStatics(model)) {
                Table parent = model.superclass().map(c -> table(c.asInternalName())).orElse(null);
                table = new Table(tablesById.size(), model, parent);
                if (table.hasInitializer || !table.names.isEmpty() || parent != null) {
                    tablesById.add(table);
                } else {
                    table = null;
                }
            }
            tables.put(name, table);
        }
        return tables.get(name);
    }

    /**
     * The JDK caches the constants of an enum. A synthetic class holds the tables of switches over
     * enums. Before Java 8, an interface could have no static method.
     */
    private static boolean canMoveStatics(ClassModel model) {
        int flags = model.flags().flagsMask();
        boolean isOld = model.majorVersion() < ClassFile.JAVA_8_VERSION;
        return (flags & (ACC_ENUM | ACC_SYNTHETIC | (isOld ? ACC_INTERFACE : 0))) == 0;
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

    @Override
    public String name(int id) {
        return tablesById.get(id).model.thisClass().asInternalName();
    }

    @Override
    public Object[] newFields(int id) {
        return tablesById.get(id).zeros.toArray();
    }

    @Override
    public void initialize(int id) throws Throwable {
        Table table = tablesById.get(id);
        if (table.parent != null) {
            Statics.of(table.parent.id);
        }
        if (table.hasInitializer) {
            if (table.initializer == null) {
                Class<?> type = loadClass(name(id).replace('/', '.'));
                table.initializer = MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                        .findStatic(type, INITIALIZER, MethodType.methodType(void.class));
            }
            table.initializer.invokeExact();
        }
    }
}
