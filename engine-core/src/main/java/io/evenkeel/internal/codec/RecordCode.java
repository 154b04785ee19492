package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Builds a class whose methods move record components one by one, as hand-written code would. Whatever the methods need
 * from the record classes, and any other object passed to them, is a constant to the JIT compiler. A caller that emits
 * a branch must emit the stack map frame after it. Confined to one thread.
 */
public final class RecordCode {

    private static final String HANDLE = Type.getInternalName(MethodHandle.class);
    /** Most rows contain pairs. They need no method handles, which are slow until the JIT has optimized them. */
    private static final String PAIR = Type.getInternalName(Pair.class);

    private static final String HANDLES = Type.getInternalName(MethodHandles.class);
    private static final MethodType LOOKUP = MethodType.methodType(Lookup.class);
    private static final MethodType CLASS_DATA_AT =
            MethodType.methodType(Object.class, Lookup.class, String.class, Class.class, int.class);

    private static final String NAME = Type.getInternalName(RecordCode.class) + "$Of";

    private final Class<?> parent;
    private final ClassWriter written = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    private final List<Object> constants = new ArrayList<>();
    private final MethodVisitor initializer;
    private int helpers;

    /**
     * @param parent a public class with a no-argument constructor
     */
    public RecordCode(Class<?> parent) {
        this.parent = parent;

        written.visit(Opcodes.V17, Opcodes.ACC_FINAL, NAME, null, Type.getInternalName(parent), null);
        method("<init>", MethodType.methodType(void.class), code -> {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitMethodInsn(Opcodes.INVOKESPECIAL, Type.getInternalName(parent), "<init>", "()V", false);
            code.visitInsn(Opcodes.RETURN);
        });
        initializer = written.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        initializer.visitCode();
    }

    /** Writes a public method; its first argument is variable 1. */
    public void method(String name, MethodType type, Consumer<MethodVisitor> body) {
        MethodVisitor code = written.visitMethod(Opcodes.ACC_PUBLIC, name, type.toMethodDescriptorString(), null, null);
        code.visitCode();
        body.accept(code);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    /** Writes a method that other methods of this class {@link #invoke}, and returns its name. */
    public String helper(MethodType type, Consumer<MethodVisitor> body) {
        String name = "helper" + helpers++;
        method(name, type, body);
        return name;
    }

    /** Calls a method of this class, whose receiver and arguments are on the stack. */
    public void invoke(MethodVisitor code, String name, MethodType type) {
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, NAME, name, type.toMethodDescriptorString(), false);
    }

    /**
     * Loads a constant from a static final field. A dynamic constant would be resolved only when its branch first runs,
     * and until then JDK 17 marks the method as permanently uncompilable.
     */
    public void load(MethodVisitor code, Object constant, Class<?> type) {
        String field = "constant" + constants.size();
        String descriptor = Type.getDescriptor(type);
        written.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, field, descriptor, null, null);
        initializer.visitMethodInsn(Opcodes.INVOKESTATIC, HANDLES, "lookup", LOOKUP.toMethodDescriptorString(), false);
        initializer.visitLdcInsn("_");
        initializer.visitLdcInsn(Type.getType(Object.class));
        initializer.visitLdcInsn(constants.size());
        initializer.visitMethodInsn(
                Opcodes.INVOKESTATIC, HANDLES, "classDataAt", CLASS_DATA_AT.toMethodDescriptorString(), false);
        initializer.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
        initializer.visitFieldInsn(Opcodes.PUTSTATIC, NAME, field, descriptor);
        code.visitFieldInsn(Opcodes.GETSTATIC, NAME, field, descriptor);
        constants.add(constant);
    }

    /** Loads a component of the record in a local variable, as a primitive or as an object. */
    public void loadComponent(MethodVisitor code, RecordShape shape, int component, int variable) {
        loadComponent(code, shape, component, () -> code.visitVarInsn(Opcodes.ALOAD, variable));
    }

    /** Loads a component of the record that the callback loads. */
    public void loadComponent(MethodVisitor code, RecordShape shape, int component, Runnable record) {
        if (shape.type() == Pair.class) {
            record.run();
            code.visitTypeInsn(Opcodes.CHECKCAST, PAIR);
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, PAIR, component == 0 ? "key" : "value", "()Ljava/lang/Object;", false);
            return;
        }
        RecordShape.Component read = shape.components().get(component);
        load(code, read.getter(), MethodHandle.class);
        record.run();
        Type given = Type.getType(read.type().isPrimitive() ? read.type() : Object.class);
        String type = Type.getMethodDescriptor(given, Type.getType(Object.class));
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, HANDLE, "invokeExact", type, false);
    }

    /**
     * Emits code that creates a record and leaves it on the stack. The callback loads each component, which must have
     * its {@link #argument} type.
     */
    public void makeRecord(MethodVisitor code, RecordShape shape, Consumer<Integer> arguments) {
        makeRecord(code, shape, shape.constructor(), arguments);
    }

    /** Emits the creation of a record through a handle that has the type of the canonical constructor. */
    void makeRecord(MethodVisitor code, RecordShape shape, MethodHandle constructor, Consumer<Integer> arguments) {
        MethodType type = constructor.type();
        if (shape.type() == Pair.class) {
            arguments.accept(0);
            arguments.accept(1);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    PAIR,
                    "of",
                    type.changeReturnType(Pair.class).toMethodDescriptorString(),
                    false);
            return;
        }
        for (int i = 0; i < type.parameterCount(); i++) {
            type = type.changeParameterType(i, argument(shape, i));
        }
        load(code, constructor.asType(type), MethodHandle.class);
        for (int i = 0; i < type.parameterCount(); i++) {
            arguments.accept(i);
        }
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, HANDLE, "invokeExact", type.toMethodDescriptorString(), false);
    }

    /**
     * Returns the argument type of a component: its own type if the generated class can refer to it, otherwise
     * {@code Object}, which is checked at run time.
     */
    public static Class<?> argument(RecordShape shape, int component) {
        return known(shape.components().get(component).type());
    }

    /** Returns the type itself if the generated class can refer to it, otherwise {@code Object}. */
    public static Class<?> known(Class<?> type) {
        return type.isPrimitive() || isKnown(type) ? type : Object.class;
    }

    private static boolean isKnown(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, RecordCode.class.getClassLoader()) == type
                    && Modifier.isPublic(type.getModifiers());
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Defines the class and returns an instance of it. */
    public Object instance() {
        initializer.visitInsn(Opcodes.RETURN);
        initializer.visitMaxs(0, 0);
        initializer.visitEnd();
        written.visitEnd();
        try {
            Lookup defined =
                    MethodHandles.lookup().defineHiddenClassWithClassData(written.toByteArray(), constants, false);
            return parent.cast(defined.findConstructor(defined.lookupClass(), MethodType.methodType(void.class))
                    .invoke());
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("cannot generate code to copy components", e);
        }
    }
}
