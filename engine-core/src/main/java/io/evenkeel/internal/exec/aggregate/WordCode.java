package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.PartsRead;
import java.lang.invoke.MethodType;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Converts boxed numbers, decimals, timestamps and records of primitives, decimals and times to words and back, with code generated per class. Stateless. */
public abstract class WordCode {
    /** Stored with each class, so that the code is unloaded with it; by the components that are kept. */
    private static final ClassValue<Map<BitSet, WordCode>> OF_RECORDS = new ClassValue<>() {
        @Override
        protected Map<BitSet, WordCode> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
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

    /** Returns whether the given parts of the objects of a class can be stored as words. */
    static boolean takes(Class<?> type, PartsRead parts) {
        return OF_BOXES.containsKey(type)
                || logical(type).isPresent()
                || (RecordShape.isPlain(type)
                        && kept(type, parts).stream()
                                .mapToObj(i ->
                                        RecordShape.of(type).components().get(i).type())
                                .allMatch(part -> part.isPrimitive()
                                        ? part != float.class
                                        : LogicalType.of(part).isPresent()));
    }

    /** Returns the components of a record that have some of the parts. */
    private static BitSet kept(Class<?> record, PartsRead parts) {
        List<String> accessors = PartsRead.accessors(record);
        boolean isAll = parts.isAll() || !accessors.containsAll(parts.parts().keySet());
        BitSet kept = new BitSet();
        for (int i = 0; i < accessors.size(); i++) {
            kept.set(i, isAll || parts.parts().containsKey(accessors.get(i)));
        }
        return kept;
    }

    /** Returns whether creating an object from its words allocates its components, which pays only for many objects. */
    static boolean hasObjectComponents(Class<?> type) {
        return RecordShape.isPlain(type)
                && RecordShape.of(type).components().stream()
                        .anyMatch(component -> !component.type().isPrimitive());
    }

    /** Returns the code for a class that it {@link #takes}. The other components of a record become null or 0. */
    static WordCode of(Class<?> type, PartsRead parts) {
        return type.isRecord()
                ? OF_RECORDS.get(type).computeIfAbsent(kept(type, parts), kept -> define(RecordShape.of(type), kept))
                : logical(type).<WordCode>map(Logical::new).orElseGet(() -> Objects.requireNonNull(OF_BOXES.get(type)));
    }

    /** Leaves out dates and enums, whose objects are shared anyway. */
    private static Optional<LogicalType> logical(Class<?> type) {
        return LogicalType.of(type).filter(logical -> logical.words().size() == 2);
    }

    /** Returns the number of words per object. */
    static int width(Class<?> type, PartsRead parts) {
        return type.isRecord()
                ? Math.max(1, offset(RecordShape.of(type), kept(type, parts), Integer.MAX_VALUE))
                : logical(type).isPresent() ? 2 : 1;
    }

    private static int offset(RecordShape shape, BitSet kept, int component) {
        return kept.stream()
                .filter(before -> before < component)
                .map(before -> shape.components().get(before).type().isPrimitive() ? 1 : 2)
                .sum();
    }

    private static WordCode define(RecordShape shape, BitSet kept) {
        RecordCode made = new RecordCode(WordCode.class);
        made.method("make", MAKE, code -> {
            made.makeRecord(code, shape, i -> {
                if (kept.get(i)) {
                    load(made, code, shape, i, offset(shape, kept, i));
                } else {
                    code.visitInsn(zero(shape.components().get(i).type()));
                }
            });
            code.visitInsn(Opcodes.ARETURN);
        });
        made.method("store", STORE, code -> {
            kept.stream().forEach(i -> store(made, code, shape, i, offset(shape, kept, i)));
            code.visitInsn(Opcodes.RETURN);
        });
        made.method("fits", FITS, code -> {
            code.visitInsn(Opcodes.ICONST_1);
            for (int i = 0; i < shape.components().size(); i++) {
                if (kept.get(i)
                        && loadCode(made, code, shape.components().get(i).type())) {
                    made.loadComponent(code, shape, i, 1);
                    call(code, "fits", FITS);
                    code.visitInsn(Opcodes.IAND);
                }
            }
            code.visitInsn(Opcodes.IRETURN);
        });
        return (WordCode) made.instance();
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

    private static void load(RecordCode made, MethodVisitor code, RecordShape shape, int component, int offset) {
        Class<?> type = shape.components().get(component).type();
        boolean isObject = loadCode(made, code, type);
        place(code, 1, offset);
        if (isObject) {
            call(code, "make", MAKE);
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(RecordCode.argument(shape, component)));
        } else {
            code.visitInsn(Opcodes.LALOAD);
            convert(code, type, Opcodes.L2I, "longBitsToDouble", "(J)D");
        }
    }

    private static void store(RecordCode made, MethodVisitor code, RecordShape shape, int component, int offset) {
        Class<?> type = shape.components().get(component).type();
        if (loadCode(made, code, type)) {
            made.loadComponent(code, shape, component, 1);
            place(code, 2, offset);
            call(code, "store", STORE);
        } else {
            place(code, 2, offset);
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
