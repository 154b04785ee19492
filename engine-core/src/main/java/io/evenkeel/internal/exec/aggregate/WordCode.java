package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Converts boxed numbers, decimals, timestamps and records of primitives, decimals and times to words and back, with code generated per class. Stateless. */
public abstract class WordCode {
    /** Stored with each class, so that the code is unloaded with it. */
    private static final ClassValue<WordCode> OF_RECORDS = new ClassValue<>() {
        @Override
        protected WordCode computeValue(Class<?> type) {
            return define(RecordShape.of(type));
        }
    };

    private static final MethodType MAKE = MethodType.methodType(Object.class, long[].class, int.class);
    private static final MethodType STORE = MethodType.methodType(void.class, Object.class, long[].class, int.class);
    private static final MethodType FITS = MethodType.methodType(boolean.class, Object.class);
    private static final String DOUBLE = Type.getInternalName(Double.class);

    private static final Map<Class<?>, WordCode> OF_BOXES =
            Map.of(Double.class, new Doubles(), Long.class, new Longs(), Integer.class, new Integers());

    protected WordCode() {}

    /** Creates the object whose words start at an index. */
    public abstract Object make(long[] words, int at);

    /** Returns whether the words can represent an object of the class. */
    public boolean fits(Object value) {
        return true;
    }

    /** Stores the words of an object from an index on. */
    public abstract void store(Object value, long[] words, int at);

    /** Returns whether objects of a class can be stored as words. */
    static boolean takes(Class<?> type) {
        return OF_BOXES.containsKey(type)
                || logical(type).isPresent()
                || (RecordShape.isPlain(type)
                        && RecordShape.of(type).components().stream()
                                .map(RecordShape.Component::type)
                                .allMatch(part -> part.isPrimitive()
                                        ? part != float.class
                                        : LogicalType.of(part).isPresent()));
    }

    /** Returns whether creating an object from its words allocates its components, which pays only for many objects. */
    static boolean hasObjectComponents(Class<?> type) {
        return RecordShape.isPlain(type)
                && RecordShape.of(type).components().stream()
                        .anyMatch(component -> !component.type().isPrimitive());
    }

    static WordCode of(Class<?> type) {
        return type.isRecord()
                ? OF_RECORDS.get(type)
                : logical(type).<WordCode>map(Logical::new).orElseGet(() -> Objects.requireNonNull(OF_BOXES.get(type)));
    }

    /** Leaves out dates and enums, whose objects are shared anyway. */
    private static Optional<LogicalType> logical(Class<?> type) {
        return LogicalType.of(type).filter(logical -> logical.words().size() == 2);
    }

    /** Returns the number of words per object. */
    static int width(Class<?> type) {
        return type.isRecord()
                ? Math.max(
                        1,
                        offset(
                                RecordShape.of(type),
                                RecordShape.of(type).components().size()))
                : logical(type).isPresent() ? 2 : 1;
    }

    /** Returns the first word of a component. One that is an object takes two. */
    private static int offset(RecordShape shape, int component) {
        return shape.components().stream()
                .limit(component)
                .mapToInt(before -> before.type().isPrimitive() ? 1 : 2)
                .sum();
    }

    private static WordCode define(RecordShape shape) {
        RecordCode made = new RecordCode(WordCode.class);
        made.method("make", MAKE, code -> {
            made.makeRecord(code, shape, i -> load(made, code, shape, i));
            code.visitInsn(Opcodes.ARETURN);
        });
        made.method("store", STORE, code -> {
            for (int i = 0; i < shape.components().size(); i++) {
                store(made, code, shape, i);
            }
            code.visitInsn(Opcodes.RETURN);
        });
        made.method("fits", FITS, code -> {
            code.visitInsn(Opcodes.ICONST_1);
            for (int i = 0; i < shape.components().size(); i++) {
                if (loadCode(made, code, shape.components().get(i).type())) {
                    made.loadComponent(code, shape, i, 1);
                    call(code, "fits", FITS);
                    code.visitInsn(Opcodes.IAND);
                }
            }
            code.visitInsn(Opcodes.IRETURN);
        });
        return (WordCode) made.instance();
    }

    private static void load(RecordCode made, MethodVisitor code, RecordShape shape, int component) {
        Class<?> type = shape.components().get(component).type();
        boolean isObject = loadCode(made, code, type);
        place(code, 1, offset(shape, component));
        if (isObject) {
            call(code, "make", MAKE);
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(RecordCode.argument(shape, component)));
        } else {
            code.visitInsn(Opcodes.LALOAD);
            convert(code, type, Opcodes.L2I, "longBitsToDouble", "(J)D");
        }
    }

    private static void store(RecordCode made, MethodVisitor code, RecordShape shape, int component) {
        Class<?> type = shape.components().get(component).type();
        if (loadCode(made, code, type)) {
            made.loadComponent(code, shape, component, 1);
            place(code, 2, offset(shape, component));
            call(code, "store", STORE);
        } else {
            place(code, 2, offset(shape, component));
            made.loadComponent(code, shape, component, 1);
            convert(code, type, Opcodes.I2L, "doubleToRawLongBits", "(D)J");
            code.visitInsn(Opcodes.LASTORE);
        }
    }

    /** Emits code that loads the converter of a component, and returns true, unless the component is primitive. */
    private static boolean loadCode(RecordCode made, MethodVisitor code, Class<?> type) {
        LogicalType.of(type).ifPresent(logical -> made.load(code, new Logical(logical), WordCode.class));
        return !type.isPrimitive();
    }

    private static void call(MethodVisitor code, String name, MethodType type) {
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL,
                Type.getInternalName(WordCode.class),
                name,
                type.toMethodDescriptorString(),
                false);
    }

    /** Emits code that loads the array in a variable and the index of a word. */
    private static void place(MethodVisitor code, int words, int offset) {
        code.visitVarInsn(Opcodes.ALOAD, words);
        code.visitVarInsn(Opcodes.ILOAD, words + 1);
        code.visitIntInsn(Opcodes.SIPUSH, offset);
        code.visitInsn(Opcodes.IADD);
    }

    private static void convert(MethodVisitor code, Class<?> type, int ofInts, String ofDoubles, String descriptor) {
        if (type == double.class) {
            code.visitMethodInsn(Opcodes.INVOKESTATIC, DOUBLE, ofDoubles, descriptor, false);
        } else if (type != long.class) {
            code.visitInsn(ofInts);
        }
    }

    private static final class Doubles extends WordCode {
        @Override
        public Object make(long[] words, int at) {
            return Double.longBitsToDouble(words[at]);
        }

        @Override
        public void store(Object value, long[] words, int at) {
            words[at] = Double.doubleToRawLongBits((Double) value);
        }
    }

    private static final class Longs extends WordCode {
        @Override
        public Object make(long[] words, int at) {
            return words[at];
        }

        @Override
        public void store(Object value, long[] words, int at) {
            words[at] = (Long) value;
        }
    }

    private static final class Integers extends WordCode {
        @Override
        public Object make(long[] words, int at) {
            return (int) words[at];
        }

        @Override
        public void store(Object value, long[] words, int at) {
            words[at] = (Integer) value;
        }
    }

    private static final class Logical extends WordCode {
        private final LogicalType type;

        Logical(LogicalType type) {
            this.type = type;
        }

        @Override
        public boolean fits(Object value) {
            return type.accepts(value) && type.fits(value);
        }

        @Override
        public Object make(long[] words, int at) {
            return type.make(words[at], words[at + 1]);
        }

        @Override
        public void store(Object value, long[] words, int at) {
            words[at] = type.first(value);
            words[at + 1] = type.second(value);
        }
    }
}
