package io.evenkeel.internal.codec;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Finds the declared types of the objects that the code of a key class may hash: those whose {@code hashCode} it calls, and those
 * that it passes on as {@code Object}, to a hash builder for example. An instance is confined to one thread.
 */
final class HashedTypes {

    private static final int MAX_METHODS = 200;

    /** Methods that take an {@code Object} and do not hash it. */
    private static final Set<String> NOT_HASHING =
            Set.of("equals", "toString", "valueOf", "requireNonNull", "checkNotNull", "isNull", "nonNull");

    private final Class<?> keyType;
    private final Set<Class<?>> types = new HashSet<>();
    private final Set<MethodNode> visited = new HashSet<>();
    private final Set<String> fieldsRead = new HashSet<>();
    private boolean hashes;

    private HashedTypes(Class<?> keyType) {
        this.keyType = keyType;
    }

    /**
     * Returns the types, without those that have the same hash code in every JVM. {@code Object} stands for unreadable
     * code.
     *
     * @param storedOnly whether to inspect only the code that stores a hash code in a field which {@code hashCode}
     *     reads
     */
    static Set<Class<?>> of(Class<?> type, boolean storedOnly) {
        try {
            HashedTypes direct = new HashedTypes(type);
            direct.follow(type, "hashCode", "()I");
            Set<Class<?>> found = new HashSet<>(storedOnly ? Set.of() : direct.types);
            if (direct.visited.isEmpty()
                    && !ClassFiles.isJdk(type.getMethod("hashCode").getDeclaringClass())) {
                found.add(Object.class);
            }
            for (Class<?> owner = type; owner != null && !ClassFiles.isJdk(owner); owner = owner.getSuperclass()) {
                for (MethodNode method : ClassFiles.allCode(owner)) {
                    if (direct.mayStoreHash(owner, method)) {
                        HashedTypes writer = new HashedTypes(type);
                        writer.scan(owner, method);
                        found.addAll(writer.hashes ? writer.types : Set.of());
                    }
                }
            }
            found.removeIf(ConstantClasses::isValue);
            return Set.copyOf(found);
        } catch (AnalyzerException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Set.of(Object.class);
        }
    }

    /** Returns whether a method writes a number that {@code hashCode} reads, or is a factory that may pass one to a constructor. */
    private boolean mayStoreHash(Class<?> owner, MethodNode method) {
        for (AbstractInsnNode next : method.instructions) {
            if (next instanceof FieldInsnNode field
                    && field.getOpcode() == Opcodes.PUTFIELD
                    && fieldsRead.contains(field.name)) {
                return true;
            } else if (next instanceof MethodInsnNode call
                    && !fieldsRead.isEmpty()
                    && call.name.equals("<init>")
                    && call.owner.equals(Type.getInternalName(owner))) {
                return true;
            }
        }
        return false;
    }

    private void follow(Class<?> named, String name, String descriptor) throws AnalyzerException {
        Optional<Class<?>> owner = ClassFiles.implementor(named, name, descriptor);
        if (owner.isPresent()) {
            scan(owner.get(), ClassFiles.code(owner.get(), name, descriptor).orElseThrow());
        }
    }

    private void scan(Class<?> owner, MethodNode method) throws AnalyzerException {
        if (!visited.add(method)) {
            return;
        } else if (visited.size() > MAX_METHODS) {
            throw new AnalyzerException(null, "too many methods");
        }
        Frame<BasicValue>[] frames = new Analyzer<>(new DeclaredTypes()).analyze(Type.getInternalName(owner), method);
        for (int i = 0; i < frames.length; i++) {
            AbstractInsnNode next = method.instructions.get(i);
            if (frames[i] == null) {
                continue;
            }
            if (next instanceof MethodInsnNode call) {
                List<Type> operands = top(frames[i], Type.getArgumentTypes(call.desc).length + 1);
                call(owner, ClassFiles.load(call.owner, owner), call.name, call.desc, operands, call.getOpcode());
            } else if (next instanceof InvokeDynamicInsnNode dynamic) {
                for (Object argument : dynamic.bsmArgs) {
                    if (argument instanceof Handle target && target.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                        reference(owner, target);
                    }
                }
            } else if (next.getOpcode() == Opcodes.AASTORE) {
                add(top(frames[i], 1).get(0), owner);
            } else if (next instanceof FieldInsnNode field
                    && field.getOpcode() == Opcodes.GETFIELD
                    && Set.of("I", "J", "Ljava/lang/Integer;").contains(field.desc)) {
                fieldsRead.add(field.name);
            }
        }
    }

    /** Inspects a lambda or method reference, whose operands have the types that it declares. */
    private void reference(Class<?> context, Handle target) throws AnalyzerException {
        List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        operands.add(0, Type.getObjectType(target.getOwner()));
        Class<?> named = ClassFiles.load(target.getOwner(), context);
        call(context, named, target.getName(), target.getDesc(), operands, Opcodes.INVOKEVIRTUAL);
    }

    /** @param operands end with the receiver, if there is one, and the arguments */
    private void call(Class<?> context, Class<?> named, String name, String descriptor, List<Type> operands, int opcode)
            throws AnalyzerException {
        if (NOT_HASHING.contains(name) || named == StringBuilder.class) {
            return;
        }
        hashes |= name.toLowerCase(Locale.ROOT).contains("hash");
        Type[] parameters = Type.getArgumentTypes(descriptor);
        if (name.equals("hashCode") && parameters.length == 0 && opcode != Opcodes.INVOKESPECIAL) {
            add(operands.get(operands.size() - 1), context);
            return;
        } else if (name.equals("reflectionHashCode")) {
            types.add(Object.class);
        }
        boolean takesObjects = false;
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i].getDescriptor().endsWith("Ljava/lang/Object;")) {
                takesObjects = true;
                add(operands.get(operands.size() - parameters.length + i), context);
            }
        }
        // The code of a builder would only show that it hashes objects of any type.
        if (!takesObjects || named.isAssignableFrom(context)) {
            follow(named, name, descriptor);
            if (opcode != Opcodes.INVOKESTATIC && opcode != Opcodes.INVOKESPECIAL && named.isAssignableFrom(keyType)) {
                follow(keyType, name, descriptor);
            }
        }
    }

    private static List<Type> top(Frame<BasicValue> frame, int count) {
        List<Type> operands = new ArrayList<>();
        for (int i = Math.max(0, frame.getStackSize() - count); i < frame.getStackSize(); i++) {
            operands.add(frame.getStack(i).getType());
        }
        return operands;
    }

    private void add(Type type, Class<?> context) {
        if (!type.equals(BasicInterpreter.NULL_TYPE)) {
            types.add(ClassFiles.load(type, context));
        }
    }

    /** Keeps the declared type of each reference. */
    private static final class DeclaredTypes extends BasicInterpreter {

        DeclaredTypes() {
            super(Opcodes.ASM9);
        }

        @Override
        public BasicValue newValue(Type type) {
            return type != null && type.getSort() >= Type.ARRAY ? new BasicValue(type) : super.newValue(type);
        }

        @Override
        public BasicValue merge(BasicValue one, BasicValue other) {
            if (one.equals(other) || !one.isReference() || !other.isReference()) {
                return super.merge(one, other);
            } else if (one.getType().equals(NULL_TYPE)) {
                return other;
            }
            return other.getType().equals(NULL_TYPE) ? one : BasicValue.REFERENCE_VALUE;
        }
    }
}
