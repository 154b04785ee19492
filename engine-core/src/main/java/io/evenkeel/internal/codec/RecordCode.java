package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Builds a class whose methods move record components one by one, as hand-written code would. Whatever the methods need
 * from the record classes, and any other object passed to them, is a constant to the JIT compiler. A caller that emits
 * a branch must emit the stack map frame after it. Confined to one thread.
 *
 * <p>If possible, the class is a nestmate of its widest row class, and uses the fields and constructors in that nest directly. Others are
 * reached through method handles, which are much slower until C2 has compiled the caller.
 */
public final class RecordCode {

    private static final String HANDLE = Type.getInternalName(MethodHandle.class);
    /** Most rows contain pairs. They need no method handles, which are slow until the JIT has optimized them. */
    private static final String PAIR = Type.getInternalName(Pair.class);

    private static final String HANDLES = Type.getInternalName(MethodHandles.class);
    private static final MethodType LOOKUP = MethodType.methodType(Lookup.class);
    private static final MethodType CLASS_DATA =
            MethodType.methodType(Object.class, Lookup.class, String.class, Class.class);

    /** The JIT inlines the calls for about this many values into one method, and does not compile a method of 8,000 bytes at all. */
    public static final int MAX_INLINE_VALUES = 48;

    private static final int VALUES_PER_HELPER = 24;
    private static final MethodType SETTER = MethodType.methodType(void.class, Object.class);

    private final Class<?> parent;

    /** Null unless the class becomes a nestmate of a row class. */
    private final @Nullable Lookup host;

    private final String className;
    private final ClassWriter written = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    private final List<Object> constants = new ArrayList<>();
    private final IdentityHashMap<Object, Map<Class<?>, String>> fields = new IdentityHashMap<>();
    private final MethodVisitor initializer;

    /** The arguments that the code of each method may use. */
    private final IdentityHashMap<MethodVisitor, MethodType> arguments = new IdentityHashMap<>();

    private int helpers;

    /**
     * @param parent a public class with a no-argument constructor
     * @param rows all classes whose components it moves
     */
    public RecordCode(Class<?> parent, List<RecordShape> rows) {
        this.host = hostOf(rows);
        this.className = NestAccess.nameBeside(host == null ? RecordCode.class : host.lookupClass(), "RecordCode$Of");
        this.parent = parent;

        written.visit(Opcodes.V17, Opcodes.ACC_FINAL, className, null, Type.getInternalName(parent), null);
        method("<init>", MethodType.methodType(void.class), code -> {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitMethodInsn(Opcodes.INVOKESPECIAL, Type.getInternalName(parent), "<init>", "()V", false);
            code.visitInsn(Opcodes.RETURN);
        });
        initializer = written.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        initializer.visitCode();
        initializer.visitMethodInsn(Opcodes.INVOKESTATIC, HANDLES, "lookup", LOOKUP.toMethodDescriptorString(), false);
        initializer.visitLdcInsn("_");
        initializer.visitLdcInsn(Type.getType(Object.class));
        initializer.visitMethodInsn(
                Opcodes.INVOKESTATIC, HANDLES, "classData", CLASS_DATA.toMethodDescriptorString(), false);
        initializer.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(Object[].class));
    }

    /** Classes of different loaders have no host, because it might resolve the names of their components to other classes. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static @Nullable Lookup hostOf(List<RecordShape> rows) {
        RecordShape widest = null;
        for (RecordShape shape : rows) {
            if (shape.type() == Pair.class) {
                continue;
            } else if (widest != null
                    && widest.type().getClassLoader() != shape.type().getClassLoader()) {
                return null;
            }
            widest = widest == null
                            || shape.components().size() > widest.components().size()
                    ? shape
                    : widest;
        }
        return widest == null ? null : NestAccess.of(widest.type()).orElse(null);
    }

    private boolean isNestmate(Class<?> type) {
        return host != null && host.lookupClass().isNestmateOf(type);
    }

    private static void cast(MethodVisitor code, Class<?> type) {
        if (!type.isPrimitive() && type != Object.class) {
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
        }
    }

    /** Boxes the value on the stack if its type is primitive. */
    public static void box(MethodVisitor code, Class<?> type) {
        if (type.isPrimitive()) {
            Class<?> box = MethodType.methodType(type).wrap().returnType();
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(box),
                    "valueOf",
                    MethodType.methodType(box, type).toMethodDescriptorString(),
                    false);
        }
    }

    private static void access(MethodVisitor code, int opcode, Field field) {
        code.visitFieldInsn(
                opcode,
                Type.getInternalName(field.getDeclaringClass()),
                field.getName(),
                Type.getDescriptor(field.getType()));
    }

    /** Writes a public method; its first argument is variable 1. */
    public void method(String name, MethodType type, Consumer<MethodVisitor> body) {
        MethodVisitor code = written.visitMethod(Opcodes.ACC_PUBLIC, name, type.toMethodDescriptorString(), null, null);
        code.visitCode();
        arguments.put(code, type);
        body.accept(code);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    /** Emits a call of a new method with the arguments of the current one. Its body has to return the result. */
    public void callHelper(MethodVisitor code, Class<?> result, Consumer<MethodVisitor> body) {
        call(code, argumentsOf(code).changeReturnType(result), body);
    }

    private MethodType argumentsOf(MethodVisitor code) {
        return Objects.requireNonNull(arguments.get(code));
    }

    private void call(MethodVisitor code, MethodType type, Consumer<MethodVisitor> body) {
        String name = "helper" + helpers++;
        method(name, type, body);
        code.visitVarInsn(Opcodes.ALOAD, 0);
        int variable = 1;
        for (Type argument : Type.getArgumentTypes(type.toMethodDescriptorString())) {
            code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), variable);
            variable += argument.getSize();
        }
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, className, name, type.toMethodDescriptorString(), false);
    }

    /** Works like {@link #repeat(MethodVisitor, Class, int[], ObjIntConsumer)} for steps of one value each. */
    public void repeat(MethodVisitor code, Class<?> carried, int count, ObjIntConsumer<MethodVisitor> step) {

        int[] weights = new int[count];
        Arrays.fill(weights, 1);
        repeat(code, carried, weights, step);
    }

    /**
     * Emits steps in their order, and splits them into helper methods if they are too many for one. A step may use no variable but the
     * arguments.
     *
     * @param carried the type of a value that each step finds on the stack and leaves there; {@code void} for none, which allows branches
     * @param weights the number of values that each step moves
     */
    public void repeat(MethodVisitor code, Class<?> carried, int[] weights, ObjIntConsumer<MethodVisitor> step) {
        int total = 0;
        for (int weight : weights) {
            total += weight;
        }
        for (int from = 0, to = 1; from < weights.length; from = to++) {
            if (total <= MAX_INLINE_VALUES) {
                step.accept(code, from);
            } else {
                for (int weight = weights[from];
                        to < weights.length && weight + weights[to] <= VALUES_PER_HELPER;
                        to++) {
                    weight += weights[to];
                }
                callSteps(code, carried, from, to, step);
            }
        }
    }

    private void callSteps(MethodVisitor code, Class<?> carried, int from, int to, ObjIntConsumer<MethodVisitor> step) {
        MethodType own = argumentsOf(code).changeReturnType(carried);
        int variable = Type.getArgumentsAndReturnSizes(own.toMethodDescriptorString()) >> 2;
        boolean carries = carried != void.class;
        Type value = Type.getType(carried);
        if (carries) {
            code.visitVarInsn(value.getOpcode(Opcodes.ISTORE), variable);
        }
        call(code, carries ? own.appendParameterTypes(carried) : own, helper -> {
            arguments.put(helper, own);
            if (carries) {
                helper.visitVarInsn(value.getOpcode(Opcodes.ILOAD), variable);
            }
            for (int i = from; i < to; i++) {
                step.accept(helper, i);
            }
            helper.visitInsn(value.getOpcode(Opcodes.IRETURN));
        });
    }

    /**
     * Loads a constant from a static final field. A dynamic constant would be resolved only when its branch first runs,
     * and until then JDK 17 marks the method as permanently uncompilable.
     */
    public void load(MethodVisitor code, Object constant, Class<?> type) {
        String descriptor = Type.getDescriptor(type);
        String field = fields.computeIfAbsent(constant, unknown -> new HashMap<>())
                .computeIfAbsent(type, unknown -> declare(constant, type));
        code.visitFieldInsn(Opcodes.GETSTATIC, className, field, descriptor);
    }

    private String declare(Object constant, Class<?> type) {
        String field = "constant" + constants.size();
        String descriptor = Type.getDescriptor(type);
        written.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, field, descriptor, null, null);
        initializer.visitInsn(Opcodes.DUP);
        initializer.visitIntInsn(Opcodes.SIPUSH, constants.size());
        initializer.visitInsn(Opcodes.AALOAD);
        initializer.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
        initializer.visitFieldInsn(Opcodes.PUTSTATIC, className, field, descriptor);
        constants.add(constant);
        return field;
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
        if (isNestmate(read.field().getDeclaringClass())) {
            record.run();
            cast(code, read.field().getDeclaringClass());
            access(code, Opcodes.GETFIELD, read.field());
        } else {
            invoke(code, read.getter(), record);
        }
    }

    /**
     * Emits code that creates a record or bean and leaves it on the stack. The callback loads each component, which must have
     * its {@link #argument} type.
     */
    public void makeRecord(MethodVisitor code, RecordShape shape, ObjIntConsumer<MethodVisitor> components) {
        if (shape.type().isRecord()) {
            makeRecord(code, shape, shape.constructor(), components);
            return;
        }
        invoke(code, shape.constructor(), () -> {});
        repeat(code, Object.class, shape.components().size(), (part, i) -> {
            part.visitInsn(Opcodes.DUP);
            assign(part, shape.components().get(i), () -> components.accept(part, i));
        });
    }

    /** Emits an assignment to the bean on the stack, which it removes. */
    private void assign(MethodVisitor code, RecordShape.Component component, Runnable value) {
        Field field = component.field();
        if (isNestmate(field.getDeclaringClass()) && !Modifier.isFinal(field.getModifiers())) {
            cast(code, field.getDeclaringClass());
            value.run();
            narrow(code, field.getType());
            access(code, Opcodes.PUTFIELD, field);
        } else {
            invoke(
                    code,
                    BeanShapes.setter(component).asType(SETTER.appendParameterTypes(known(field.getType()))),
                    () -> {
                        code.visitInsn(Opcodes.SWAP);
                        value.run();
                    });
        }
    }

    /** Casts a value from its {@link #argument} type to the declared one. */
    private static void narrow(MethodVisitor code, Class<?> declared) {
        if (known(declared) != declared) {
            cast(code, declared);
        }
    }

    /** Emits a call of a handle, whose arguments the callback loads. */
    public void invoke(MethodVisitor code, MethodHandle handle, Runnable operands) {
        load(code, handle, MethodHandle.class);
        operands.run();
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL, HANDLE, "invokeExact", handle.type().toMethodDescriptorString(), false);
    }

    /** Emits the creation of a record through a handle that has the type of the canonical constructor. */
    @SuppressWarnings("ReferenceEquality") // a shape keeps its canonical constructor's object
    void makeRecord(
            MethodVisitor code, RecordShape shape, MethodHandle constructor, ObjIntConsumer<MethodVisitor> components) {
        MethodType type = constructor.type();
        if (shape.type() == Pair.class) {
            components.accept(code, 0);
            components.accept(code, 1);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    PAIR,
                    "of",
                    type.changeReturnType(Pair.class).toMethodDescriptorString(),
                    false);
            return;
        }
        if (constructor == shape.constructor() && isNestmate(shape.type())) {
            String owner = Type.getInternalName(shape.type());
            code.visitTypeInsn(Opcodes.NEW, owner);
            code.visitInsn(Opcodes.DUP);
            for (int i = 0; i < type.parameterCount(); i++) {
                components.accept(code, i);
                narrow(code, type.parameterType(i));
            }
            code.visitMethodInsn(
                    Opcodes.INVOKESPECIAL,
                    owner,
                    "<init>",
                    type.changeReturnType(void.class).toMethodDescriptorString(),
                    false);
            return;
        }
        for (int i = 0; i < type.parameterCount(); i++) {
            type = type.changeParameterType(i, argument(shape, i));
        }
        invoke(code, constructor.asType(type), () -> {
            for (int i = 0; i < shape.components().size(); i++) {
                components.accept(code, i);
            }
        });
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
            Lookup defined = (host == null ? MethodHandles.lookup() : host)
                    .defineHiddenClassWithClassData(
                            written.toByteArray(), constants.toArray(), false, Lookup.ClassOption.NESTMATE);
            return parent.cast(defined.findConstructor(defined.lookupClass(), MethodType.methodType(void.class))
                    .invoke());
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("cannot generate code to copy components", e);
        }
    }
}
