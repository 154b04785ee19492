package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Elements;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.RowForm.Perhaps;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.lambda.Primitives;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.invoke.MethodType;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes rows of one form of the columns, by code that is written for the form. Stateless. */
public abstract class ColumnCode {

    private static final String VALUES = Type.getInternalName(ValueColumn.class);

    protected ColumnCode() {}

    /** The row at a place. */
    public abstract Object make(Object[] columns, int at);

    /** What is there, or null. */
    public static @Nullable Object perhaps(Object value, boolean isThere) {
        return isThere ? value : null;
    }

    /** Generates the code. Columns outside {@code wanted} read as null or 0; null stands for all columns. */
    public static ColumnCode of(RowForm form, @Nullable BitSet wanted, ColumnRules rules) {
        RecordCode made = new RecordCode(ColumnCode.class);
        made.method("make", MethodType.methodType(Object.class, Object[].class, int.class), code -> {
            new Writing(made, code, wanted, rules.poisons()).load(form, Object.class);
            code.visitInsn(Opcodes.ARETURN);
        });
        return (ColumnCode) made.instance();
    }

    /** Code that is being written: the columns are variable 1, and the place is variable 2. */
    private record Writing(
            RecordCode made, MethodVisitor code, @Nullable BitSet wanted, boolean poisons) {

        /** Loads what a form says, as a type that its argument takes. */
        void load(RowForm form, Class<?> argument) {
            if (form instanceof Column column) {
                load(column, argument);
                return;
            } else if (form instanceof Unread) {
                nothing(argument);
                return;
            } else if (form instanceof Perhaps perhaps) {
                load(perhaps.form(), Object.class);
                load(new Column(perhaps.number(), boolean.class), boolean.class);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(ColumnCode.class),
                        "perhaps",
                        "(Ljava/lang/Object;Z)Ljava/lang/Object;",
                        false);
            } else if (form instanceof Elements array) {
                load(array);
            } else {
                Made record = (Made) form;
                made.makeRecord(
                        code, record.shape(), i -> load(record.parts().get(i), RecordCode.argument(record.shape(), i)));
            }
            if (argument != Object.class) {
                code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(argument));
            }
        }

        private void load(Elements array) {
            Class<?> element = array.type().getComponentType();
            code.visitIntInsn(Opcodes.SIPUSH, array.parts().size());
            if (element == double.class) {
                code.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_DOUBLE);
            } else {
                code.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(element));
            }
            for (int i = 0; i < array.parts().size(); i++) {
                code.visitInsn(Opcodes.DUP);
                code.visitIntInsn(Opcodes.SIPUSH, i);
                load(array.parts().get(i), element);
                code.visitInsn(Type.getType(element).getOpcode(Opcodes.IASTORE));
            }
        }

        private void load(Column column, Class<?> argument) {
            Class<?> type = column.type();
            boolean isBoxed = type.isPrimitive() && !argument.isPrimitive();
            if (wanted != null && !wanted.get(column.number())) {
                nothing(argument);
            } else if (type.isPrimitive()) {
                array(column.number(), type);
                code.visitVarInsn(Opcodes.ILOAD, 2);
                code.visitInsn(Type.getType(type).getOpcode(Opcodes.IALOAD));
            } else {
                value(column.number(), RecordCode.known(type));
            }
            if (isBoxed && (wanted == null || wanted.get(column.number()))) {
                String box = Type.getInternalName(Primitives.box(type));
                String make = '(' + Type.getDescriptor(type) + ")L" + box + ';';
                code.visitMethodInsn(Opcodes.INVOKESTATIC, box, "valueOf", make, false);
            }
        }

        private void array(int column, Class<?> type) {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitIntInsn(Opcodes.SIPUSH, column);
            code.visitInsn(Opcodes.AALOAD);
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type.arrayType()));
        }

        /** What stands in an array of its class need not be looked at to know its own. */
        private void value(int column, Class<?> type) {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitIntInsn(Opcodes.SIPUSH, column);
            code.visitInsn(Opcodes.AALOAD);
            code.visitTypeInsn(Opcodes.CHECKCAST, VALUES);
            if (type == String.class) {
                code.visitVarInsn(Opcodes.ILOAD, 2);
                code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, VALUES, "text", "(I)Ljava/lang/String;", false);
                return;
            }
            code.visitInsn(Opcodes.DUP);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, VALUES, "array", "()[Ljava/lang/Object;", false);
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type.arrayType()));
            code.visitInsn(Opcodes.SWAP);
            code.visitVarInsn(Opcodes.ILOAD, 2);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, VALUES, "place", "(I)I", false);
            code.visitInsn(Opcodes.AALOAD);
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
