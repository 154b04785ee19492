package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Elements;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generated code that creates the row objects of one {@link RowForm} from vectors. Stateless. */
public abstract class RowAssembler {

    private static final String VECTOR = Type.getInternalName(Vector.class);

    private static final MethodType MAKE = MethodType.methodType(Object.class, Vector[].class, int.class);

    /** The columns that it reads. */
    private int[] inputs = {};

    protected RowAssembler() {}

    /** Creates the row at a position. */
    public abstract Object make(Vector[] columns, int at);

    /** Loads the lazy vectors that it reads. Call this before a loop over many rows. */
    public final void preload(Vector[] columns) {
        for (int input : inputs) {
            columns[input].preload();
        }
    }

    /** Works like {@link RecordLoops#push}, in a loop that all forms share. */
    public final int push(Vector[] columns, int from, int to, Sink<? super Object> sink) throws Exception {
        preload(columns);
        for (int at = from; at < to; at++) {
            if (!sink.accept(make(columns, at))) {
                return ~(at + 1);
            }
        }
        return to;
    }

    /** Returns the value of a logical type, given its words and the value of its overflow column. */
    public static Object logical(LogicalType type, long first, long second, @Nullable Object overflow) {
        return overflow != null ? overflow : type.make(first, second);
    }

    /**
     * Returns the list of some elements. Those that are pruned become empty strings: a function that reads none of them
     * may still test the list for null or for its class.
     */
    @SuppressWarnings("NullAway") // the loop replaces the nulls
    public static List<Object> list(@Nullable Object[] elements) {
        for (int i = 0; i < elements.length; i++) {
            elements[i] = elements[i] == null ? "" : elements[i];
        }
        return List.of(elements);
    }

    /** Generates the code. Columns outside {@code wanted} read as null or 0; null stands for all columns. */
    public static RowAssembler of(RowForm form, @Nullable BitSet wanted, ColumnRules rules) {
        RecordCode generated = new RecordCode(RowAssembler.class, form.shapes());
        generated.method("make", MAKE, code -> {
            new Writing(generated, code, wanted, rules.poisons()).load(form, Object.class);
            code.visitInsn(Opcodes.ARETURN);
        });
        RowAssembler code = (RowAssembler) generated.instance();
        code.inputs = form.columns().stream()
                .filter(column -> wanted == null || wanted.get(column))
                .toArray();
        return code;
    }

    /** Returns the number of wanted columns in each form, for {@link RecordCode#repeat}. */
    static int[] weights(List<RowForm> forms, @Nullable BitSet wanted) {
        int[] weights = new int[forms.size()];
        Arrays.setAll(weights, i -> weight(forms.get(i), wanted));
        return weights;
    }

    private static int weight(RowForm form, @Nullable BitSet wanted) {
        BitSet columns = form.columns();
        if (wanted != null) {
            columns.and(wanted);
        }
        return columns.cardinality();
    }

    /** The method being generated. The vectors are local variable 1, and the position is variable 2. */
    private record Writing(
            RecordCode generated,
            MethodVisitor code,
            @Nullable BitSet wanted,
            boolean poisons) {

        /** Pushes the value of a form as the given argument type. */
        void load(RowForm form, Class<?> argument) {
            if (form instanceof Column column) {
                load(column, argument);
                return;
            } else if (form instanceof Unread) {
                nothing(argument);
                return;
            } else if (form instanceof OrNull orNull) {
                load(orNull);
            } else if (form instanceof RowForm.Logical logical) {
                load(logical);
            } else if (form instanceof RowForm.OptionalOf optional) {
                load(optional.content(), Object.class);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        "java/util/Optional",
                        "ofNullable",
                        "(Ljava/lang/Object;)Ljava/util/Optional;",
                        false);
            } else if (form instanceof Elements array) {
                load(array);
            } else {
                Struct record = (Struct) form;
                boolean isWide = weight(record, wanted) > RecordCode.MAX_INLINE_VALUES;
                generated.makeRecord(
                        code,
                        record.shape(),
                        (part, i) -> in(part).loadPart(
                                        record.parts().get(i), RecordCode.argument(record.shape(), i), isWide));
            }
            if (argument != Object.class) {
                code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(argument));
            }
        }

        private Writing in(MethodVisitor other) {
            return new Writing(generated, other, wanted, poisons);
        }

        /** A constructor takes all its arguments from one method, so those of a wide record get methods of their own. */
        private void loadPart(RowForm part, Class<?> argument, boolean isWide) {
            if (!isWide || part instanceof OrNull || part.parts().isEmpty()) {
                load(part, argument);
                return;
            }
            generated.callHelper(code, argument, helper -> {
                in(helper).load(part, argument);
                helper.visitInsn(Opcodes.ARETURN);
            });
        }

        /** Calls a method of its own, so that the JIT has a profile of the nulls in this part alone. */
        private void load(OrNull orNull) {
            if (wanted != null && !wanted.get(orNull.number()) && !poisons) {
                code.visitInsn(Opcodes.ACONST_NULL);
                return;
            }
            generated.callHelper(code, Object.class, helper -> {
                Writing inner = in(helper);
                Label absent = new Label();
                inner.load(new Column(orNull.number(), boolean.class), boolean.class);
                helper.visitJumpInsn(Opcodes.IFEQ, absent);
                inner.load(orNull.form(), Object.class);
                helper.visitInsn(Opcodes.ARETURN);
                helper.visitLabel(absent);
                helper.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
                helper.visitInsn(Opcodes.ACONST_NULL);
                helper.visitInsn(Opcodes.ARETURN);
            });
        }

        private void load(RowForm.Logical logical) {

            if (wanted != null && !wanted.get(logical.first())) {
                nothing(Object.class);
                return;
            }
            generated.load(code, logical.type(), LogicalType.class);
            read(logical.first(), "get", "(I)J");
            if (logical.second() >= 0) {
                read(logical.second(), "get", "(I)J");
            } else {
                code.visitInsn(Opcodes.LCONST_0);
            }
            if (logical.overflow() >= 0) {
                read(logical.overflow(), "value", "(I)Ljava/lang/Object;");
            } else {
                code.visitInsn(Opcodes.ACONST_NULL);
            }
            MethodType type =
                    MethodType.methodType(Object.class, LogicalType.class, long.class, long.class, Object.class);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(RowAssembler.class),
                    "logical",
                    type.toMethodDescriptorString(),
                    false);
        }

        private void load(Elements array) {
            Schema schema = array.schema();
            if (schema != null) {
                SchemaRowCode.load(
                        generated,
                        code,
                        schema,
                        array.parts(),
                        wanted,
                        (part, form) -> in(part).load(form, Object.class));
                return;
            } else if (array.type() == List.class) {
                load(new Elements(Object[].class, array.parts()));
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(RowAssembler.class),
                        "list",
                        "([Ljava/lang/Object;)Ljava/util/List;",
                        false);
                return;
            }
            Class<?> element = array.type().getComponentType();
            code.visitIntInsn(Opcodes.SIPUSH, array.parts().size());
            if (element == double.class) {
                code.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_DOUBLE);
            } else {
                code.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(element));
            }
            generated.repeat(code, array.type(), weights(array.parts(), wanted), (part, i) -> {
                part.visitInsn(Opcodes.DUP);
                part.visitIntInsn(Opcodes.SIPUSH, i);
                in(part).load(array.parts().get(i), element);
                part.visitInsn(Type.getType(element).getOpcode(Opcodes.IASTORE));
            });
        }

        private void load(Column column, Class<?> argument) {
            Class<?> type = column.type();
            boolean isBoxed = type.isPrimitive() && !argument.isPrimitive();
            if (wanted != null && !wanted.get(column.number())) {
                nothing(argument);
            } else if (type.isPrimitive()) {
                read(column.number(), "get", "(I)J");
                fromWord(type);
            } else {
                read(column.number(), "value", "(I)Ljava/lang/Object;");
                code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(RecordCode.known(argument)));
            }
            if (isBoxed && (wanted == null || wanted.get(column.number()))) {
                RecordCode.box(code, type);
            }
        }

        private void read(int column, String method, String descriptor) {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitIntInsn(Opcodes.SIPUSH, column);
            code.visitInsn(Opcodes.AALOAD);
            code.visitVarInsn(Opcodes.ILOAD, 2);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, VECTOR, method, descriptor, false);
        }

        private void fromWord(Class<?> type) {
            if (type == double.class) {
                code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Double", "longBitsToDouble", "(J)D", false);
            } else if (type != long.class) {
                code.visitInsn(Opcodes.L2I);
                if (type == float.class) {
                    code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Float", "intBitsToFloat", "(I)F", false);
                }
            }
        }

        private void nothing(Class<?> type) {
            if (poisons && (type.isPrimitive() || type == String.class)) {
                code.visitLdcInsn(
                        switch (Type.getType(type).getSort()) {
                            case Type.OBJECT -> ColumnRules.POISON_STRING;
                            case Type.BOOLEAN -> Integer.valueOf(1);
                            case Type.LONG -> Long.valueOf(ColumnRules.POISON_NUMBER);
                            case Type.FLOAT -> Float.valueOf(ColumnRules.POISON_NUMBER);
                            case Type.DOUBLE -> Double.valueOf(ColumnRules.POISON_NUMBER);
                            default -> Integer.valueOf(ColumnRules.POISON_NUMBER);
                        });
                return;
            }
            code.visitInsn(
                    switch (Type.getType(type).getSort()) {
                        case Type.OBJECT, Type.ARRAY -> Opcodes.ACONST_NULL;
                        case Type.LONG -> Opcodes.LCONST_0;
                        case Type.FLOAT -> Opcodes.FCONST_0;
                        case Type.DOUBLE -> Opcodes.DCONST_0;
                        default -> Opcodes.ICONST_0;
                    });
        }
    }
}
