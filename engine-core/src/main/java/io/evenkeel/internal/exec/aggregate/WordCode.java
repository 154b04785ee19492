package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowShredder;
import io.evenkeel.internal.lambda.ClassScopedCache;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Converts the objects of one {@link WordLayout} to words and back, with code generated per layout. Stateless. */
public abstract class WordCode {
    /** A value of a logical type takes two words. This is the second one of null. */
    static final long NULL = Long.MIN_VALUE;

    private static final ClassScopedCache<WordCode> GENERATED = new ClassScopedCache<>();

    private static final MethodType MAKE =
            MethodType.methodType(Object.class, long[].class, int.class, StringSlots.class);
    private static final MethodType STORE =
            MethodType.methodType(void.class, Object.class, long[].class, int.class, StringSlots.class);
    private static final MethodType FITS = MethodType.methodType(boolean.class, Object.class);
    private static final String DOUBLE = Type.getInternalName(Double.class);

    private static final Map<Class<?>, WordCode> OF_LEAVES = Map.of(
            Double.class,
            new Doubles(),
            Long.class,
            new Longs(),
            Integer.class,
            new Integers(),
            String.class,
            new Strings());

    protected WordCode() {}

    /** Creates the object whose words start at an index. */
    public abstract Object make(long[] words, int at, StringSlots strings);

    /** Returns whether a value has the layout, and the words can represent it. */
    public abstract boolean fits(@Nullable Object value);

    /** Stores the words of an object from an index on. */
    public abstract void store(Object value, long[] words, int at, StringSlots strings);

    static WordCode of(WordLayout layout) {
        if (layout.type().isArray()) {
            return layout.type() == long[].class ? new LongArrays(layout.width()) : new DoubleArrays(layout.width());
        } else if (!layout.parts().isEmpty()) {
            return GENERATED.get(List.of(layout), () -> define(RecordShape.of(layout.type()), layout));
        }
        return LogicalType.of(layout.type())
                .<WordCode>map(Logical::new)
                .orElseGet(() -> Objects.requireNonNull(OF_LEAVES.get(layout.type())));
    }

    private static WordCode define(RecordShape shape, WordLayout layout) {
        RecordCode made = new RecordCode(WordCode.class, List.of(shape));
        made.method("make", MAKE, code -> {
            made.makeRecord(code, shape, (part, i) -> load(made, part, shape, layout, i));
            code.visitInsn(Opcodes.ARETURN);
        });
        made.method("store", STORE, code -> {
            for (int i = 0; i < layout.parts().size(); i++) {
                store(made, code, shape, layout, i);
            }
            code.visitInsn(Opcodes.RETURN);
        });
        made.method("fits", FITS, code -> check(made, code, shape, layout));
        return (WordCode) made.instance();
    }

    private static void check(RecordCode made, MethodVisitor code, RecordShape shape, WordLayout layout) {
        Label other = new Label();
        code.visitVarInsn(Opcodes.ALOAD, 1);
        made.load(code, layout.type(), Class.class);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(RowShredder.class),
                "is",
                "(Ljava/lang/Object;Ljava/lang/Class;)Z",
                false);
        code.visitJumpInsn(Opcodes.IFEQ, other);
        for (int i = 0; i < layout.parts().size(); i++) {
            // A declared string always fits, and its check would load it.
            if (shape.components().get(i).type() != String.class
                    && loadCode(made, code, layout.parts().get(i))) {
                made.loadComponent(code, shape, i, 1);
                call(code, "fits", FITS);
                code.visitJumpInsn(Opcodes.IFEQ, other);
            }
        }
        code.visitInsn(Opcodes.ICONST_1);
        code.visitInsn(Opcodes.IRETURN);
        code.visitLabel(other);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        code.visitInsn(Opcodes.ICONST_0);
        code.visitInsn(Opcodes.IRETURN);
    }

    /** Returns the instruction that loads the default value of a type. */
    private static int zero(Class<?> type) {
        return switch (Type.getType(type).getSort()) {
            case Type.OBJECT, Type.ARRAY -> Opcodes.ACONST_NULL;
            case Type.LONG -> Opcodes.LCONST_0;
            case Type.FLOAT -> Opcodes.FCONST_0;
            case Type.DOUBLE -> Opcodes.DCONST_0;
            default -> Opcodes.ICONST_0;
        };
    }

    private static void load(RecordCode made, MethodVisitor code, RecordShape shape, WordLayout layout, int component) {
        Class<?> type = layout.parts().get(component).type();
        if (type == void.class) {
            code.visitInsn(zero(shape.components().get(component).type()));
            return;
        }
        boolean isObject = loadCode(made, code, layout.parts().get(component));
        place(code, 1, layout.offset(component));
        if (isObject) {
            code.visitVarInsn(Opcodes.ALOAD, 3);
            call(code, "make", MAKE);
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(RecordCode.argument(shape, component)));
        } else {
            code.visitInsn(Opcodes.LALOAD);
            convert(code, type, Opcodes.L2I, "longBitsToDouble", "(J)D");
        }
    }

    private static void store(
            RecordCode made, MethodVisitor code, RecordShape shape, WordLayout layout, int component) {
        Class<?> type = layout.parts().get(component).type();
        int offset = layout.offset(component);
        if (loadCode(made, code, layout.parts().get(component))) {
            made.loadComponent(code, shape, component, 1);
            place(code, 2, offset);
            code.visitVarInsn(Opcodes.ALOAD, 4);
            call(code, "store", STORE);
        } else if (type != void.class) {
            place(code, 2, offset);
            made.loadComponent(code, shape, component, 1);
            convert(code, type, Opcodes.I2L, "doubleToRawLongBits", "(D)J");
            code.visitInsn(Opcodes.LASTORE);
        }
    }

    /** Emits code that loads the converter of a component, and returns true, unless the component is primitive. */
    private static boolean loadCode(RecordCode made, MethodVisitor code, WordLayout part) {
        if (!part.type().isPrimitive()) {
            made.load(code, of(part), WordCode.class);
        }
        return !part.type().isPrimitive();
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
        code.visitLdcInsn(offset);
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
        public boolean fits(@Nullable Object value) {
            return value instanceof Double;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            return Double.longBitsToDouble(words[at]);
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            words[at] = Double.doubleToRawLongBits((Double) value);
        }
    }

    private static final class Longs extends WordCode {
        @Override
        public boolean fits(@Nullable Object value) {
            return value instanceof Long;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            return words[at];
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            words[at] = (Long) value;
        }
    }

    private static final class Integers extends WordCode {
        @Override
        public boolean fits(@Nullable Object value) {
            return value instanceof Integer;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            return (int) words[at];
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            words[at] = (Integer) value;
        }
    }

    @SuppressWarnings("NullAway") // a component may be null
    private static final class Strings extends WordCode {
        @Override
        public boolean fits(@Nullable Object value) {
            return value == null || value instanceof String;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            return strings.get(at);
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            strings.set(at, (String) value);
        }
    }

    private static final class LongArrays extends WordCode {
        private final int length;

        LongArrays(int length) {
            this.length = length;
        }

        @Override
        public boolean fits(@Nullable Object value) {
            return value instanceof long[] array && array.length == length;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            long[] array = new long[length];
            for (int i = 0; i < array.length; i++) {
                array[i] = words[at + i];
            }
            return array;
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            long[] array = (long[]) value;
            for (int i = 0; i < array.length; i++) {
                words[at + i] = array[i];
            }
        }
    }

    private static final class DoubleArrays extends WordCode {
        private final int length;

        DoubleArrays(int length) {
            this.length = length;
        }

        @Override
        public boolean fits(@Nullable Object value) {
            return value instanceof double[] array && array.length == length;
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            double[] array = new double[length];
            for (int i = 0; i < array.length; i++) {
                array[i] = Double.longBitsToDouble(words[at + i]);
            }
            return array;
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            double[] array = (double[]) value;
            for (int i = 0; i < array.length; i++) {
                words[at + i] = Double.doubleToRawLongBits(array[i]);
            }
        }
    }

    @SuppressWarnings("NullAway") // a component may be null
    private static final class Logical extends WordCode {

        private final LogicalType type;

        Logical(LogicalType type) {
            this.type = type;
        }

        @Override
        public boolean fits(@Nullable Object value) {
            return value == null || (type.accepts(value) && type.fits(value) && type.second(value) != NULL);
        }

        @Override
        public Object make(long[] words, int at, StringSlots strings) {
            return words[at + 1] == NULL ? null : type.make(words[at], words[at + 1]);
        }

        @Override
        public void store(Object value, long[] words, int at, StringSlots strings) {
            words[at] = value == null ? 0 : type.first(value);
            words[at + 1] = value == null ? NULL : type.second(value);
        }
    }
}
