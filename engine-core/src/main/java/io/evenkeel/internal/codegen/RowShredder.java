package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.VectorWriter;
import io.evenkeel.record.Row;
import java.lang.invoke.MethodType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Generated code that writes row objects into the columns of one {@link RowForm}: the inverse of {@link RowAssembler}.
 * Stateless.
 */
public abstract class RowShredder {

    private static final String WRITER = Type.getInternalName(VectorWriter.class);

    protected RowShredder() {}

    /** Returns whether a row has the form. */
    public abstract boolean takes(@Nullable Object row);

    /** Writes a row that it {@link #takes} to a position. */
    public abstract void store(Object row, VectorWriter[] columns, int at);

    /** Returns whether a value is not null and has exactly this class. */
    public static boolean is(@Nullable Object value, Class<?> type) {
        return value != null && value.getClass() == type;
    }

    /** Returns a value of a {@code Row} or a list. */
    public static @Nullable Object element(Object values, int index) {
        return values instanceof Row row ? row.get(index) : ((List<?>) values).get(index);
    }

    /** Writes a value of a logical type to the columns with the given numbers; a negative one does not exist. */
    public static void store(
            LogicalType type, Object value, VectorWriter[] columns, int first, int second, int overflow, int at) {
        boolean fits = type.fits(value);
        columns[first].setWord(at, fits ? type.first(value) : 0);
        if (second >= 0) {
            columns[second].setWord(at, fits ? type.second(value) : 0);
        }
        if (overflow >= 0) {
            columns[overflow].set(at, fits ? null : value);
        }
    }

    static RowShredder of(RowForm form) {
        RecordCode generated = new RecordCode(RowShredder.class, form.shapes());
        generated.method(
                "takes",
                MethodType.methodType(boolean.class, Object.class),
                code -> new Writing(generated, code).returnCheck(new Part(null, null, 0), form, Object.class));
        generated.method(
                "store", MethodType.methodType(void.class, Object.class, VectorWriter[].class, int.class), code -> {
                    new Writing(generated, code).store(new Part(null, null, 0), form);
                    code.visitInsn(Opcodes.RETURN);
                });
        return (RowShredder) generated.instance();
    }

    /** Places a branch target, at which the stack is empty and the only local variables are the arguments. */
    private static void branchTarget(MethodVisitor code, Label label) {
        code.visitLabel(label);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }

    /**
     * A component of a part of the row, or the row itself (local variable 1) if there is no record. The values of a
     * {@code Row} or list have no shape.
     */
    private record Part(@Nullable Part record, @Nullable RecordShape shape, int component) {

        /** The component that stands for the content of an {@code Optional}. */
        static final int CONTENT = -1;

        void load(RecordCode generated, MethodVisitor code) {
            if (record == null) {
                code.visitVarInsn(Opcodes.ALOAD, 1);
            } else if (component == CONTENT) {
                record.load(generated, code);
                code.visitTypeInsn(Opcodes.CHECKCAST, "java/util/Optional");
                code.visitInsn(Opcodes.ACONST_NULL);
                code.visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL,
                        "java/util/Optional",
                        "orElse",
                        "(Ljava/lang/Object;)Ljava/lang/Object;",
                        false);
            } else if (shape == null) {
                record.load(generated, code);
                code.visitIntInsn(Opcodes.SIPUSH, component);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(RowShredder.class),
                        "element",
                        "(Ljava/lang/Object;I)Ljava/lang/Object;",
                        false);
            } else {
                generated.loadComponent(code, shape, component, () -> record.load(generated, code));
            }
        }

        boolean isPrimitive() {
            return shape != null && shape.components().get(component).type().isPrimitive();
        }
    }

    /** The method being generated. The writers are local variable 2, and the position is variable 3. */
    private record Writing(RecordCode generated, MethodVisitor code) {

        /** Returns whether a part has a form. */
        void returnCheck(Part part, RowForm form, Class<?> declared) {
            Label other = new Label();
            check(part, form, declared, other);
            code.visitInsn(Opcodes.ICONST_1);
            code.visitInsn(Opcodes.IRETURN);
            branchTarget(code, other);
            code.visitInsn(Opcodes.ICONST_0);
            code.visitInsn(Opcodes.IRETURN);
        }

        /** Jumps to {@code other} if a part does not have a form. */
        void check(Part part, RowForm form, Class<?> declared, Label other) {
            if (form instanceof Struct record) {
                is(part, record.shape().type(), other);
                boolean isWide = record.columns().cardinality() > RecordCode.MAX_INLINE_VALUES;
                for (int i = 0; i < record.parts().size(); i++) {
                    Class<?> type = record.shape().components().get(i).type();
                    Part inner = new Part(part, record.shape(), i);
                    RowForm expected = record.parts().get(i);
                    if (isWide && !expected.parts().isEmpty()) {
                        generated.callHelper(
                                code,
                                boolean.class,
                                helper -> new Writing(generated, helper).returnCheck(inner, expected, type));
                        code.visitJumpInsn(Opcodes.IFEQ, other);
                    } else {
                        check(inner, expected, type, other);
                    }
                }
            } else if (form instanceof OrNull orNull) {
                Label end = new Label();
                part.load(generated, code);
                code.visitJumpInsn(Opcodes.IFNULL, end);
                check(part, orNull.form(), declared, other);
                branchTarget(code, end);
            } else if (form instanceof RowForm.Logical logical) {
                generated.load(code, logical.type(), LogicalType.class);
                part.load(generated, code);
                code.visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL,
                        Type.getInternalName(LogicalType.class),
                        "accepts",
                        "(Ljava/lang/Object;)Z",
                        false);
                code.visitJumpInsn(Opcodes.IFEQ, other);
            } else if (form instanceof Column column) {
                check(part, column.type(), declared, other);
            }
        }

        private void check(Part part, Class<?> type, Class<?> declared, Label other) {
            if (type == declared) {
                return;
            } else if (type.isPrimitive()) {
                is(part, Primitives.box(type), other);
                return;
            }
            Label end = new Label();
            part.load(generated, code);
            code.visitJumpInsn(Opcodes.IFNULL, end);
            is(part, type, other);
            branchTarget(code, end);
        }

        private void is(Part part, Class<?> type, Label other) {
            part.load(generated, code);
            generated.load(code, type, Class.class);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(RowShredder.class),
                    "is",
                    "(Ljava/lang/Object;Ljava/lang/Class;)Z",
                    false);
            code.visitJumpInsn(Opcodes.IFEQ, other);
        }

        void store(Part part, RowForm form) {
            if (form instanceof Struct record) {
                generated.repeat(
                        code,
                        void.class,
                        RowAssembler.weights(record.parts(), null),
                        (step, i) -> new Writing(generated, step)
                                .store(
                                        new Part(part, record.shape(), i),
                                        record.parts().get(i)));
            } else if (form instanceof RowForm.Elements row && !row.type().isArray()) {
                generated.repeat(
                        code,
                        void.class,
                        RowAssembler.weights(row.parts(), null),
                        (step, i) -> new Writing(generated, step)
                                .store(new Part(part, null, i), row.parts().get(i)));
            } else if (form instanceof OrNull orNull) {
                Label nothing = new Label();
                Label end = new Label();
                part.load(generated, code);
                code.visitJumpInsn(Opcodes.IFNULL, nothing);
                put(new Column(orNull.number(), boolean.class), () -> code.visitInsn(Opcodes.ICONST_1));
                store(part, orNull.form());
                code.visitJumpInsn(Opcodes.GOTO, end);
                branchTarget(code, nothing);
                putNothing(orNull);
                branchTarget(code, end);
            } else if (form instanceof RowForm.OptionalOf optional) {
                store(new Part(part, null, Part.CONTENT), optional.content());
            } else if (form instanceof RowForm.Logical logical) {
                put(part, logical);
            } else if (form instanceof Column column) {
                put(column, () -> {
                    part.load(generated, code);
                    if (column.type().isPrimitive() && !part.isPrimitive()) {
                        unbox(column.type());
                    }
                });
            }
        }

        /** Clears the words of a missing part, since vectors are reused. */
        private void putNothing(RowForm form) {
            int[] columns = form.columns().stream().toArray();
            generated.repeat(
                    code,
                    void.class,
                    columns.length,
                    (step, i) -> new Writing(generated, step)
                            .put(new Column(columns[i], long.class), () -> step.visitInsn(Opcodes.LCONST_0)));
        }

        private void put(Part part, RowForm.Logical logical) {
            generated.load(code, logical.type(), LogicalType.class);
            part.load(generated, code);
            code.visitVarInsn(Opcodes.ALOAD, 2);
            code.visitIntInsn(Opcodes.SIPUSH, logical.first());
            code.visitIntInsn(Opcodes.SIPUSH, logical.second());
            code.visitIntInsn(Opcodes.SIPUSH, logical.overflow());
            code.visitVarInsn(Opcodes.ILOAD, 3);
            MethodType type = MethodType.methodType(
                    void.class,
                    LogicalType.class,
                    Object.class,
                    VectorWriter[].class,
                    int.class,
                    int.class,
                    int.class,
                    int.class);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(RowShredder.class),
                    "store",
                    type.toMethodDescriptorString(),
                    false);
        }

        private void put(Column column, Runnable value) {
            Class<?> type = column.type();
            code.visitVarInsn(Opcodes.ALOAD, 2);
            code.visitIntInsn(Opcodes.SIPUSH, column.number());
            code.visitInsn(Opcodes.AALOAD);
            code.visitVarInsn(Opcodes.ILOAD, 3);
            value.run();
            if (type.isPrimitive()) {
                toWord(type);
                code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, WRITER, "setWord", "(IJ)V", false);
            } else {
                code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, WRITER, "set", "(ILjava/lang/Object;)V", false);
            }
        }

        private void toWord(Class<?> type) {
            if (type == double.class) {
                code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Double", "doubleToRawLongBits", "(D)J", false);
            } else if (type != long.class) {
                if (type == float.class) {
                    code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Float", "floatToRawIntBits", "(F)I", false);
                }
                code.visitInsn(Opcodes.I2L);
            }
        }

        private void unbox(Class<?> type) {
            String box = Type.getInternalName(Primitives.box(type));
            code.visitTypeInsn(Opcodes.CHECKCAST, box);
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, box, type.getName() + "Value", "()" + Type.getDescriptor(type), false);
        }
    }
}
