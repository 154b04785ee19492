package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.net.URL;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Loads the classes that bytecode names, and the bytecode of user classes. Thread-safe. */
public final class ClassFiles {

    private static final ClassValue<Map<String, MethodNode>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, MethodNode> computeValue(Class<?> type) {
            return read(type);
        }
    };

    private ClassFiles() {}

    /** Returns the class that code in {@code context} means by a type, without initialising it. */
    public static Class<?> load(Type type, Class<?> context) {
        return MethodType.fromMethodDescriptorString("()" + type.getDescriptor(), context.getClassLoader())
                .returnType();
    }

    public static Class<?> load(String internalName, Class<?> context) {
        return load(Type.getObjectType(internalName), context);
    }

    public static MethodType methodType(String descriptor, Class<?> context) {
        return MethodType.fromMethodDescriptorString(descriptor, context.getClassLoader());
    }

    /** Returns whether an instruction creates a lambda that is not serializable, and has no marker interfaces or bridges. */
    public static boolean isPlainLambda(InvokeDynamicInsnNode site) {
        return site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && site.bsm.getName().equals("metafactory");
    }

    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    public static boolean isJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    /** Returns the code of a method or constructor; empty for the JDK, for native code, or if no class file is found. */
    public static Optional<MethodNode> code(Class<?> owner, String name, String descriptor) {
        return Optional.ofNullable(METHODS.get(owner).get(name + descriptor));
    }

    /** Returns the user class or interface whose code runs when a method is called on an instance of exactly this class. */
    public static Optional<Class<?>> implementor(Class<?> type, String name, String descriptor) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            if (code(owner, name, descriptor).isPresent()) {
                return Optional.of(owner);
            }
        }
        return Arrays.stream(type.getMethods())
                .filter(method -> method.isDefault() && !isJdk(method.getDeclaringClass()))
                .filter(method -> method.getName().equals(name)
                        && Type.getMethodDescriptor(method).equals(descriptor))
                .findFirst()
                .map(Method::getDeclaringClass);
    }

    /** Returns the code of all methods of a class; empty where {@link #code} is. */
    public static Collection<MethodNode> allCode(Class<?> owner) {
        return METHODS.get(owner).values();
    }

    private static Map<String, MethodNode> read(Class<?> type) {
        String name = '/' + Type.getInternalName(type) + ".class";
        if (isJdk(type) || type.isHidden() || isOtherVersion(type, type.getResource(name))) {
            return Map.of();
        }
        ClassNode node = new ClassNode();
        try (InputStream bytes = type.getResourceAsStream(name)) {
            if (bytes == null) {
                return Map.of();
            }
            new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Map.of(); // unreadable, or newer than ASM
        }
        Map<String, MethodNode> methods = new HashMap<>();
        for (MethodNode method : node.methods) {
            if (method.instructions.size() > 0) {
                method.instructions.get(0); // builds the lazy index, so that threads can share the list
                methods.put(method.name + method.desc, method);
            }
        }
        return Map.copyOf(methods);
    }

    /**
     * A loader that finds classes and resources in different orders can return another version of the class file. The
     * code source of a class that was compiled in memory, as by {@code java Report.java}, does not reveal this.
     */
    private static boolean isOtherVersion(Class<?> type, @Nullable URL file) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return file != null
                && (file.getProtocol().equals("file") || file.getProtocol().equals("jar"))
                && source != null
                && source.getLocation() != null
                && !file.toString().contains(source.getLocation().getPath());
    }
}
