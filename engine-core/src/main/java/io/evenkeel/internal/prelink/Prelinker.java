package io.evenkeel.internal.prelink;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.Prelinked;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces the {@code invokedynamic} instructions of lambdas and of records' {@code equals} and {@code hashCode} with
 * ordinary classes and methods.
 *
 * <p>The JVM links each such instruction when it first runs, and a class data sharing archive does not store the result.
 * A short job passes hundreds of them, which costs it about a tenth of a second. Serializable lambdas are left alone:
 * the engine ships and analyses them through {@code SerializedLambda}.
 *
 * <p>Each replacement has the stack effect of the instruction that it replaces, so stack map frames remain valid. An
 * instance is confined to one thread.
 */
final class Prelinker {

    private static final String CLASS = ".class";

    private final Map<String, byte[]> files;
    private final Map<String, ClassNode> classes = new LinkedHashMap<>();
    private final Map<String, ClassNode> changed = new LinkedHashMap<>();

    private Prelinker(Map<String, byte[]> files) {
        this.files = files;
    }

    /**
     * Returns the class files that replace or complement the given files; none if they are prelinked already.
     *
     * @param files by their paths in a jar; they must include the nest host of each class
     */
    static Map<String, byte[]> changes(Map<String, byte[]> files) {
        Prelinker prelinker = new Prelinker(files);
        for (String path : files.keySet()) {
            if (path.endsWith(CLASS)) {
                prelinker.link(prelinker.parsed(path.substring(0, path.length() - CLASS.length())));
            }
        }
        Map<String, byte[]> changes = new LinkedHashMap<>();
        for (ClassNode type : prelinker.changed.values()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            changes.put(type.name + CLASS, writer.toByteArray());
        }
        return changes;
    }

    private ClassNode parsed(String name) {
        return classes.computeIfAbsent(name, absent -> {
            byte[] bytes = files.get(name + CLASS);
            if (bytes == null) {
                throw new IllegalArgumentException("the class file of " + name + " is missing");
            }
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, 0);
            return type;
        });
    }

    private void link(ClassNode type) {
        int lambdas = 0;
        for (MethodNode method : List.copyOf(type.methods)) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (!(instruction instanceof InvokeDynamicInsnNode site)) {
                    continue;
                }
                if (ClassFiles.isPlainLambda(site)) {
                    method.instructions.set(site, linkLambda(type, site, lambdas++));
                    changed.put(type.name, type);
                } else if (RecordMethods.isEqualsOrHashCode(site)) {
                    method.instructions.set(site, RecordMethods.add(type, site));
                    changed.put(type.name, type);
                }
            }
        }
    }

    /** The lambda joins the nest of its enclosing class, so that it may call the private method that holds its body. */
    private AbstractInsnNode linkLambda(ClassNode type, InvokeDynamicInsnNode site, int number) {
        ClassNode host = type.nestHostClass == null ? type : parsed(type.nestHostClass);
        String name = type.name + Prelinked.LAMBDA_INFIX + number;
        LambdaClass lambda = new LambdaClass(name, host, site);
        host.visitNestMember(name);
        changed.put(host.name, host);
        changed.put(name, lambda.node());
        return lambda.instantiation();
    }
}
