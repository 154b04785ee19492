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

/** Converts boxed numbers, decimals, timestamps and records of primitives to words and back, with code generated per class. Stateless. */
public abstract class WordCode {
    /** Stored with each class, so that the code is unloaded with it. */
    private static final ClassValue<WordCode> OF_RECORDS = new ClassValue<>() {
        @Override
        protected WordCode computeValue(Class<?> type) {
            return define(RecordShape.of(type));
        }
    };

    private static final String DOUBLE = Type.getInternalName(Double.class);

    private static final Map<Class<?>, WordCode> OF_BOXES =
            Map.of(Double.class, new Doubles(), Long.class, new Longs(), Integer.class, new Integers());

    protected WordCode() {}

    /** Creates the object whose words start at an index. */
    public abstract Object make(long[] words, int at);

    /** Returns whether the words can represent an object of the class. */
    boolean fits(Object value) {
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
                                .allMatch(number -> number.isPrimitive() && number != float.class));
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
                ? Math.max(1, RecordShape.of(type).components().size())
                : logical(type).isPresent() ? 2 : 1;
    }

    private static WordCode define(RecordShape shape) {
        RecordCode made = new RecordCode(WordCode.class);
        made.method("make", MethodType.methodType(Object.class, long[].class, int.class), code -> {
            made.makeRecord(code, shape, i -> {
                place(code, 1, i);
                code.visitInsn(Opcodes.LALOAD);
                convert(code, shape.components().get(i).type(), Opcodes.L2I, "longBitsToDouble", "(J)D");
            });
            code.visitInsn(Opcodes.ARETURN);
        });
        made.method("store", MethodType.methodType(void.class, Object.class, long[].class, int.class), code -> {
            for (int i = 0; i < shape.components().size(); i++) {
                place(code, 2, i);
                made.loadComponent(code, shape, i, 1);
                convert(code, shape.components().get(i).type(), Opcodes.I2L, "doubleToRawLongBits", "(D)J");
                code.visitInsn(Opcodes.LASTORE);
            }
            code.visitInsn(Opcodes.RETURN);
        });
        return (WordCode) made.instance();
    }

    /** Emits code that loads the array in a variable and the index of a component. */
    private static void place(MethodVisitor code, int words, int component) {
        code.visitVarInsn(Opcodes.ALOAD, words);
        code.visitVarInsn(Opcodes.ILOAD, words + 1);
        code.visitIntInsn(Opcodes.SIPUSH, component);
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
        boolean fits(Object value) {
            return type.fits(value);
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
