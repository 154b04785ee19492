package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes the rows of one input of an intersection or a subtraction, and fails on a value that no value of the other input's
 * column can equal. It checks values and not schemas, because inference makes a column of nulls a string column: such a
 * column is rejected only for its own strings, by the check of its own input. Immutable.
 *
 * @param other the schema of the other input
 * @param byName false if the top-level columns are matched by position
 * @param isConverted whether the rows become {@link ComparedRows} afterwards
 */
record ComparableTypes(String site, Schema other, boolean byName, boolean isConverted)
        implements SerializablePredicate<Row> {

    @Override
    public boolean test(Row row) {
        checkColumns(row, other, byName, false);
        return true;
    }

    private void checkColumns(Row row, Schema schema, boolean byName, boolean isUntyped) {
        for (int i = 0; i < row.schema().size(); i++) {
            String name = row.schema().column(i).name();
            if (!byName || schema.has(name)) {
                check(
                        name,
                        row.get(i),
                        isUntyped ? ColumnType.ANY : row.schema().column(i).type(),
                        byName ? schema.typeOf(name) : schema.column(i).type());
            }
        }
    }

    /** Checks a value of the type {@code own} against the type of the other input. */
    private void check(String column, @Nullable Object value, ColumnType own, ColumnType type) {
        boolean isUntyped = own.equals(ColumnType.ANY);
        Class<?> wanted = type.javaClass();
        if (value == null || wanted == String.class) {
            return;
        } else if (wanted == Row.class && value instanceof Row row) {
            checkColumns(row, type.fields().orElseThrow(), true, isUntyped);
        } else if (wanted == List.class && value instanceof List<?> list) {
            list.forEach(element -> check(column, element, argument(own, 0), argument(type, 0)));
        } else if (wanted == Map.class && value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> check(column, key, argument(own, 0), argument(type, 0)));
            map.values().forEach(mapped -> check(column, mapped, argument(own, 1), argument(type, 1)));
        } else if (isUntyped
                ? isUntypedForm(value, wanted)
                : !TypeEquality.SET_COLUMNS.mayBeEqual(wanted, value.getClass())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": column '" + column + "' has the value " + RowText.of(value) + " ("
                            + value.getClass().getSimpleName() + "), but the type " + type
                            + " in the other dataset; read or convert both as the same type");
        }
    }

    /** Returns the type of a list's elements, or of a map's keys or values. Those inside {@code ANY} are {@code ANY}. */
    private static ColumnType argument(ColumnType container, int index) {
        return container.equals(ColumnType.ANY)
                ? container
                : container.arguments().get(index);
    }

    /**
     * Returns whether a value of an {@code ANY} column may be the same JSON as a value of the wanted class, which it does
     * not equal. Other values of such a column may have any class.
     */
    private boolean isUntypedForm(Object value, Class<?> wanted) {
        if (value instanceof String) {
            return wanted == Character.class ? !isConverted : isJsonString(wanted);
        }
        return value instanceof Map && wanted == Row.class;
    }

    private static boolean isJsonString(Class<?> type) {
        return type != Object.class
                && type != Boolean.class
                && !Number.class.isAssignableFrom(type)
                && TypeEquality.containerOf(type).isEmpty();
    }
}
