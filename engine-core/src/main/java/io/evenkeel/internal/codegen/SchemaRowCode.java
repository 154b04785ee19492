package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.record.ColumnIndex;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generates the code that creates a {@link Row}, in a form that the JIT can eliminate like a record. Stateless. */
public final class SchemaRowCode {

    /** A longer chain of comparisons is slower than the schema's hash table for a name that is not a constant. */
    private static final int MAX_INDEXED_COLUMNS = 16;

    private static final MethodHandle CONSTRUCTOR;
    private static final MethodHandle CONVERT;

    private static final String CONVERTED = MethodType.methodType(Object.class, Object.class, Schema.Column.class)
            .toMethodDescriptorString();

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Row.class, MethodHandles.lookup());
            CONSTRUCTOR = lookup.findConstructor(
                    Row.class, MethodType.methodType(void.class, Schema.class, Object[].class, ColumnIndex.class));
            CONVERT = lookup.findStatic(
                    Row.class, "converted", MethodType.methodType(Object.class, Schema.Column.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot generate code to create rows", e);
        }
    }

    private SchemaRowCode() {}

    /** Returns a value as a column holds it. Generated code calls this. */
    public static @Nullable Object converted(@Nullable Object value, Schema.Column column) throws Throwable {
        return (Object) CONVERT.invokeExact(column, value);
    }

    /**
     * Pushes a row. Values that may not have the types of their columns are converted.
     *
     * @param wanted the columns that are read; null for all
     * @param loader pushes the value of a form
     */
    static void load(
            RecordCode generated,
            MethodVisitor code,
            Schema schema,
            List<RowForm> parts,
            @Nullable BitSet wanted,
            BiConsumer<MethodVisitor, RowForm> loader) {
        List<Integer> read = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            BitSet columns = parts.get(i).columns();
            if (!(parts.get(i) instanceof RowForm.Unread)
                    && (wanted == null || columns.isEmpty() || columns.intersects(wanted))) {
                read.add(i);
            }
        }
        generated.load(code, CONSTRUCTOR, MethodHandle.class);
        generated.load(code, schema, Schema.class);
        code.visitIntInsn(Opcodes.SIPUSH, parts.size());
        code.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(Object.class));
        int[] weights = RowAssembler.weights(read.stream().map(parts::get).toList(), wanted);
        generated.repeat(code, Object[].class, weights, (step, index) -> {
            int i = read.get(index);
            step.visitInsn(Opcodes.DUP);
            step.visitIntInsn(Opcodes.SIPUSH, i);
            loader.accept(step, parts.get(i));
            if (!hasType(parts.get(i), schema.column(i).type())) {
                generated.load(step, schema.column(i), Schema.Column.class);
                step.visitMethodInsn(
                        Opcodes.INVOKESTATIC, Type.getInternalName(SchemaRowCode.class), "converted", CONVERTED, false);
            }
            step.visitInsn(Opcodes.AASTORE);
        });
        generated.load(code, index(schema, read.size() > MAX_INDEXED_COLUMNS ? List.of() : read), ColumnIndex.class);
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL,
                Type.getInternalName(MethodHandle.class),
                "invokeExact",
                CONSTRUCTOR.type().toMethodDescriptorString(),
                false);
    }

    /** Returns whether a row takes the values of a form unchanged. */
    static boolean hasType(RowForm values, ColumnType type) {
        if (type.javaClass() == Row.class) {
            return type.fields().equals(Optional.ofNullable(values.schema()));
        } else if (type.javaClass() == Map.class) {
            List<ColumnType> entry = type.arguments();
            return entry.get(0).javaClass() == String.class
                    && values.mapValueType() == entry.get(1).javaClass()
                    && isPlain(entry.get(1));
        }
        return type.javaClass() == List.class
                ? values.elementType() == type.arguments().get(0).javaClass() && isReadAsDeclared(type)
                : Primitives.box(values.valueType()) == type.javaClass() && isPlain(type);
    }

    /** Readers and codecs create nested rows with their schema, and list elements with their class. */
    static boolean isReadAsDeclared(ColumnType type) {
        if (type.javaClass() == List.class) {
            ColumnType element = type.arguments().get(0);
            return isPlain(element) || isReadAsDeclared(element);
        }
        return type.javaClass() == Row.class;
    }

    /** Returns whether a column holds any value of its class unchanged. */
    private static boolean isPlain(ColumnType type) {
        return ConstantClasses.isValue(type.javaClass()) && type.precision() == 0;
    }

    private static Object index(Schema schema, List<Integer> columns) {
        RecordCode generated = new RecordCode(ColumnIndex.class, List.of());
        generated.method("of", MethodType.methodType(int.class, String.class), code -> {
            for (int column : columns) {
                Label other = new Label();
                code.visitVarInsn(Opcodes.ALOAD, 1);
                generated.load(code, schema.column(column).name().intern(), String.class);
                code.visitJumpInsn(Opcodes.IF_ACMPNE, other);
                code.visitLdcInsn(column);
                code.visitInsn(Opcodes.IRETURN);
                code.visitLabel(other);
                code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            }
            code.visitInsn(Opcodes.ICONST_M1);
            code.visitInsn(Opcodes.IRETURN);
        });
        return generated.instance();
    }
}
