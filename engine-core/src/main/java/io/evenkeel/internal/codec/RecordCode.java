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
 * A class in the making whose methods move the components of records, one after the other, as a program would that is written by
 * hand. What they need of the records' classes, and what else they are given, are constants to the compiler of the JVM. Who
 * writes a branch writes the frame behind it. Confined to one thread.
 */
public final class RecordCode {

    private static final String HANDLE = Type.getInternalName(MethodHandle.class);
    /** Pairs are in most rows, and need no handles, which are slow until the JVM has compiled them well. */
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

    /** @param parent a public class whose constructor takes nothing */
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

    /** Writes a method that others of this class {@link #invoke}, and returns its name. */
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
     * and until then JDK 17 refuses to compile the method, for good.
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

    /** Loads a component of the record that a variable has: a number, or any object. */
    public void loadComponent(MethodVisitor code, RecordShape shape, int component, int variable) {
        loadComponent(code, shape, component, () -> code.visitVarInsn(Opcodes.ALOAD, variable));
    }

    /** Loads a component of a record that is loaded first. */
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
     * Makes a record of what the body loads for each component, which must be of the {@link #argument} types, and leaves it on the
     * stack.
     */
    public void makeRecord(MethodVisitor code, RecordShape shape, Consumer<Integer> arguments) {
        makeRecord(code, shape, shape.constructor(), arguments);
    }

    /** The same by a handle of the type of the canonical constructor. */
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

    /** The type that a component is made of: its own where that is known here, else any object, which is looked at then. */
    public static Class<?> argument(RecordShape shape, int component) {
        return known(shape.components().get(component).type());
    }

    /** A type itself where it is known here, else {@code Object}. */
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

    /** Defines the class, and makes an object of it. */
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
