package io.evenkeel.internal.codec;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Copies the {@code hashCode} method of a user class, so that it hashes its parts with {@link StableHashCode}. The copy names no user
 * class: it reaches fields and methods through method handles. An instance copies one method and is confined to one thread.
 */
final class HashCodeRewriter {

    /** @param isChanged whether the copy can return something other than the original */
    record Result(MethodHandle method, boolean isChanged, boolean readsIntField) {}

    private static final int MAX_DEPTH = 6;
    private static final String COPY = Type.getInternalName(HashCodeRewriter.class) + "$Copy";
    private static final Handle LINK = new Handle(
            Opcodes.H_INVOKESTATIC,
            Type.getInternalName(HashCodeRewriter.class),
            "link",
            MethodType.methodType(CallSite.class, Lookup.class, String.class, MethodType.class, int.class)
                    .toMethodDescriptorString(),
            false);

    private static final Set<String> HASHES_OF_ELEMENTS =
            Set.of("java/util/Objects.hash([Ljava/lang/Object;)I", "java/util/Arrays.hashCode([Ljava/lang/Object;)I");

    private final Class<?> keyType;
    private final Class<?> owner;
    private final Lookup lookup;
    private final int depth;
    private final List<MethodHandle> handles = new ArrayList<>();
    private boolean isChanged;
    private boolean readsIntField;

    private HashCodeRewriter(Class<?> keyType, Class<?> owner, int depth) throws IllegalAccessException {
        this.keyType = keyType;
        this.owner = owner;
        this.lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
        this.depth = depth;
    }

    /** Returns the copy; empty for code of the JDK, and for code that creates objects, writes fields or can't be followed. */
    static Optional<Result> rewrite(Class<?> type) {
        try {
            Class<?> owner = type.getMethod("hashCode").getDeclaringClass();
            return ClassFiles.isJdk(owner)
                    ? Optional.empty()
                    : Optional.of(new HashCodeRewriter(type, owner, 0)
                            .copy("hashCode", "()I", MethodType.methodType(int.class, Object.class)));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** Links a call site of a copy to its method handle. */
    static CallSite link(Lookup copy, String name, MethodType type, int index) throws IllegalAccessException {
        return new ConstantCallSite(
                MethodHandles.classDataAt(copy, name, MethodHandle.class, index).asType(type));
    }

    /** Copies a method to a static one of the erased type, whose first parameter is the receiver if there is one. */
    private Result copy(String name, String descriptor, MethodType erased) throws ReflectiveOperationException {
        MethodNode original = ClassFiles.code(owner, name, descriptor).orElseThrow();
        require(depth < MAX_DEPTH && original.tryCatchBlocks.isEmpty());
        Map<LabelNode, LabelNode> labels = new HashMap<>();
        for (AbstractInsnNode next : original.instructions) {
            if (next instanceof LabelNode label) {
                labels.put(label, new LabelNode());
            }
        }
        MethodNode method = new MethodNode(Opcodes.ACC_STATIC, name, erased.toMethodDescriptorString(), null, null);
        for (AbstractInsnNode next : original.instructions) {
            method.instructions.add(translate(next, labels));
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        writer.visit(Opcodes.V17, Opcodes.ACC_FINAL, COPY, null, "java/lang/Object", null);
        method.accept(writer);
        Lookup copy =
                MethodHandles.lookup().defineHiddenClassWithClassData(writer.toByteArray(), List.copyOf(handles), true);
        return new Result(copy.findStatic(copy.lookupClass(), name, erased), isChanged, readsIntField);
    }

    private AbstractInsnNode translate(AbstractInsnNode next, Map<LabelNode, LabelNode> labels)
            throws ReflectiveOperationException {
        int opcode = next.getOpcode();
        if (next instanceof MethodInsnNode call) {
            return invoke(target(call));
        } else if (next instanceof FieldInsnNode field) {
            require(opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC);
            Class<?> holder = ClassFiles.load(field.owner, owner);
            Class<?> type = ClassFiles.load(Type.getType(field.desc), owner);
            readsIntField |= type == int.class;
            return invoke(
                    opcode == Opcodes.GETFIELD
                            ? lookup.findGetter(holder, field.name, type)
                            : lookup.findStaticGetter(holder, field.name, type));
        } else if (next instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
            return invoke(MethodHandles.constant(Class.class, ClassFiles.load(type, owner)));
        } else if (opcode == Opcodes.CHECKCAST) {
            return new InsnNode(Opcodes.NOP); // each method handle casts its arguments
        } else if (next instanceof TypeInsnNode type) {
            require(opcode != Opcodes.NEW && ClassFiles.isJdk(ClassFiles.load(type.desc, owner)));
        }
        require(opcode != Opcodes.INVOKEDYNAMIC && opcode != Opcodes.MULTIANEWARRAY);
        return next.clone(labels);
    }

    private MethodHandle target(MethodInsnNode call) throws ReflectiveOperationException {
        Class<?> named = ClassFiles.load(call.owner, owner);
        String signature = call.owner + '.' + call.name + call.desc;
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        boolean isSpecial = call.getOpcode() == Opcodes.INVOKESPECIAL;
        boolean isHashCode = !isStatic && !isSpecial && signature.endsWith(".hashCode()I");
        if ((isHashCode && !ConstantClasses.isValue(named))
                || signature.equals("java/util/Objects.hashCode(Ljava/lang/Object;)I")) {
            return replacement("of", Object.class);
        } else if (HASHES_OF_ELEMENTS.contains(signature)) {
            return replacement("ofElements", Object[].class);
        } else if (signature.equals("java/util/Arrays.deepHashCode([Ljava/lang/Object;)I")) {
            return replacement("ofNestedElements", Object[].class);
        } else if (signature.equals("java/lang/System.identityHashCode(Ljava/lang/Object;)I")) {
            return replacement("ofIdentity", Object.class);
        }
        MethodType type = ClassFiles.methodType(call.desc, owner);
        MethodHandle method =
                isStatic ? lookup.findStatic(named, call.name, type) : lookup.findVirtual(named, call.name, type);
        MethodHandleInfo resolved = lookup.revealDirect(method);
        if (ClassFiles.isJdk(resolved.getDeclaringClass())) {
            require(!isSpecial);
            return method;
        }
        Result callee = copyCallee(resolved.getDeclaringClass(), call, method);
        if (isStatic || isSpecial || (resolved.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL)) != 0) {
            return callee.method();
        }
        require(!callee.isChanged()); // it may be overridden, so it is called as it is
        if (named.isAssignableFrom(keyType)) {
            Class<?> overrider =
                    ClassFiles.implementor(keyType, call.name, call.desc).orElseThrow();
            require(overrider == resolved.getDeclaringClass()
                    || !copyCallee(overrider, call, method).isChanged());
        }
        return method;
    }

    private Result copyCallee(Class<?> declaring, MethodInsnNode call, MethodHandle method)
            throws ReflectiveOperationException {
        Result callee = new HashCodeRewriter(keyType, declaring, depth + 1)
                .copy(call.name, call.desc, method.type().erase());
        isChanged |= callee.isChanged();
        readsIntField |= callee.readsIntField();
        return callee;
    }

    private MethodHandle replacement(String name, Class<?> parameter) throws ReflectiveOperationException {
        isChanged = true;
        return MethodHandles.lookup()
                .findStatic(StableHashCode.class, name, MethodType.methodType(int.class, parameter));
    }

    private AbstractInsnNode invoke(MethodHandle handle) {
        handles.add(handle.asFixedArity());
        return new InvokeDynamicInsnNode(
                "_", handle.type().erase().toMethodDescriptorString(), LINK, handles.size() - 1);
    }

    private static void require(boolean isSupported) {
        if (!isSupported) {
            throw new UnsupportedOperationException();
        }
    }
}
