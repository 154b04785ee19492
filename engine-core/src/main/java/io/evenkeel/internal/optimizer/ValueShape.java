package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Schema;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the optimizer knows about a row, or a part of it. Only records and {@code Row}s have parts, since these are
 * immutable. Immutable.
 *
 * @param id is the same for two parts only if they are the same value, so it follows a column through maps and joins
 * @param parts by accessor
 * @param row null unless the values are {@code Row}s
 */
record ValueShape(
        int id,
        Class<?> valueType,
        boolean isNullable,
        Map<String, ValueShape> parts,
        @Nullable RowForm row) implements InputShape {

    /** Returns the shape of a value whose parts are unknown. */
    static ValueShape opaque(Class<?> type, IntSupplier ids) {
        return new ValueShape(ids.getAsInt(), type, !type.isPrimitive(), Map.of(), null);
    }

    static ValueShape pair(ValueShape key, ValueShape value, IntSupplier ids) {
        return new ValueShape(
                ids.getAsInt(), Pair.class, false, Map.of(PartsRead.KEY, key, PartsRead.VALUE, value), null);
    }

    /**
     * Returns the shape of the rows of a scan.
     *
     * @param withoutNulls the names of the properties that are never null
     */
    static ValueShape of(RowForm form, Set<String> withoutNulls, IntSupplier ids) {
        Class<?> type = form.valueType();
        Schema schema = form.schema();
        Map<String, String> accessors = new LinkedHashMap<>();
        if (schema != null) {
            schema.names().forEach(name -> accessors.put(name, PartsRead.column(name)));
        } else if (type.isRecord()) {
            for (RecordComponent component : type.getRecordComponents()) {
                accessors.put(component.getName(), PartsRead.accessor(type, component.getName()));
            }
        }
        Map<String, ValueShape> parts = new LinkedHashMap<>();
        accessors.forEach((name, accessor) -> {
            RowForm part = form.part(accessor);
            if (part != null) {
                ValueShape shape = of(part, Set.of(), ids);
                parts.put(accessor, withoutNulls.contains(name) ? shape.with(shape.id, false) : shape);
            }
        });
        return new ValueShape(ids.getAsInt(), type, form.isNullable(), parts, schema == null ? null : form);
    }

    /** Returns the shape of the result of a function that was analysed for this shape. */
    ValueShape after(Value result, IntSupplier ids) {
        if (result instanceof Value.Input input && find(input) instanceof ValueShape part) {
            return part;
        } else if (result instanceof Value.Struct struct && struct.type().isRecord()) {
            RecordComponent[] components = struct.type().getRecordComponents();
            Map<String, ValueShape> fields = new LinkedHashMap<>();
            for (String accessor : PartsRead.accessors(struct.type())) {
                Class<?> declared = components[fields.size()].getType();
                Value part = struct.parts().get(fields.size());
                // The JVM computes booleans and small integers as ints.
                boolean isComputedNumber = declared.isPrimitive() && !(part instanceof Value.Input);
                fields.put(accessor, isComputedNumber ? opaque(declared, ids) : after(part, ids));
            }
            return new ValueShape(ids.getAsInt(), struct.type(), false, fields, null);
        }
        return opaque(result.type(), ids);
    }

    /** Returns the shape of this value as the side of an outer join that may be missing. */
    ValueShape orNull(IntSupplier ids) {
        return with(ids.getAsInt(), true);
    }

    private ValueShape with(int newId, boolean mayBeNull) {
        return new ValueShape(newId, valueType, mayBeNull, parts, row);
    }

    @Override
    public @Nullable ValueShape part(String accessor) {
        return parts.get(accessor);
    }

    @Override
    public @Nullable Schema schema() {
        return row == null ? null : row.schema();
    }

    @Override
    public boolean hasTypedColumn(String name) {
        return row != null && row.hasTypedColumn(name);
    }

    @Override
    public List<?> keyParts() {
        return List.of(valueType, List.copyOf(parts.values()));
    }
}
