package io.evenkeel.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.ColumnIndex;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.record.DerivedSchemas.Change;
import io.evenkeel.record.DerivedSchemas.Derived;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A row whose columns are known only at run time, from its {@link Schema}. Each value is null or has the type of its
 * column. Immutable; a caller must not modify a byte array that a row returns.
 *
 * <p>As in Spark, two rows are equal if their values are, whatever their columns are called. So
 * {@code order.select("customer_id")} joins with {@code customer.select("id")}.
 *
 * <p>Methods throw {@link EngineException} for an unknown column, and for a value that does not have the type that is
 * asked for. Numbers are converted between classes if their value stays the same.
 */
public final class Row implements Serializable {

    private static final long serialVersionUID = 1;

    private final Schema schema;

    @SuppressWarnings("serial") // the values of all column types are serializable
    private final @Nullable Object[] values;

    private final transient @Nullable ColumnIndex shortcut;

    /** Takes over values that have the types of their columns. */
    Row(Schema schema, @Nullable Object[] values) {
        this(schema, values, null);
    }

    /** Generated code calls this through a method handle. */
    private Row(Schema schema, @Nullable Object[] values, @Nullable ColumnIndex shortcut) {
        this.schema = schema;
        this.values = values;
        this.shortcut = shortcut;
    }

    /**
     * Returns a row with one value for each column. Collections and arrays are copied to lists, records to nested rows,
     * and enum constants to their names. The elements of a set are sorted, unless it is a {@code SortedSet}.
     */
    public static Row of(Schema schema, @Nullable Object... values) {
        if (values.length != schema.size()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a row needs " + schema.size() + " values, not " + values.length + ", for the columns " + schema);
        }
        @Nullable Object[] checked = new Object[values.length];
        for (int i = 0; i < checked.length; i++) {
            checked[i] = converted(schema.column(i), values[i]);
        }
        return new Row(schema, checked);
    }

    /** Generated code calls this too. */
    private static @Nullable Object converted(Schema.Column column, @Nullable Object value) {
        return value == null ? null : ColumnValues.convert(column, value);
    }

    /** Converts an instance of a record or another row class to a row with the {@linkplain Schema#of(Class) schema of its class}. */
    public static Row from(Object record) {
        return record instanceof Row row ? row : ColumnValues.rowOf(record);
    }

    /** Converts this row to a record or another row class. Columns are matched by name, as readers match them. */
    public <R> R to(Class<R> type) {
        return ColumnValues.recordOf(this, type);
    }

    /** Returns the names and types of the columns. */
    public Schema schema() {
        return schema;
    }

    /** Returns the values in column order, as an unmodifiable list. */
    public List<@Nullable Object> values() {
        return Collections.unmodifiableList(Arrays.asList(values));
    }

    /** Returns the value at an index, counted from 0. */
    public @Nullable Object get(int index) {
        return values[index];
    }

    /** Returns the value of a column. */
    public @Nullable Object get(String column) {
        int index = shortcut == null ? -1 : shortcut.of(column);
        return values[index < 0 ? schema.indexOf(column) : index];
    }

    /** Returns the value of a column as an instance of a class, such as {@code LocalDate} or {@code Long}, or null. */
    public <V> @Nullable V get(String column, Class<V> type) {
        return ColumnValues.cast(column, get(column), type);
    }

    /** Returns whether the value of a column is null. */
    public boolean isNull(String column) {
        return get(column) == null;
    }

    /** Returns a string, or null. */
    public @Nullable String getString(String column) {
        return get(column, String.class);
    }

    /** Returns a number as a decimal, or null. */
    public @Nullable BigDecimal getDecimal(String column) {
        return get(column, BigDecimal.class);
    }

    /** Returns a nested row, or null. */
    public @Nullable Row getRow(String column) {
        return get(column, Row.class);
    }

    /** Returns a list whose elements are converted as by {@link #get(String, Class)}, or null. */
    public <V> @Nullable List<V> getList(String column, Class<V> elementType) {
        List<?> list = get(column, List.class);
        return list == null
                ? null
                : list.stream()
                        .map(element -> ColumnValues.cast(column, element, elementType))
                        .toList();
    }

    /** Returns a boolean that is not null. */
    public boolean getBoolean(String column) {
        return required(column, Boolean.class);
    }

    /** Returns an integer that is not null. */
    public int getInt(String column) {
        return required(column, Integer.class);
    }

    /** Returns an integer that is not null. */
    public long getLong(String column) {
        return required(column, Long.class);
    }

    /** Returns the {@code double} that is nearest to a number that is not null. */
    public double getDouble(String column) {
        return required(column, Number.class).doubleValue();
    }

    private <V> V required(String column, Class<V> type) {
        V value = get(column, type);
        if (value == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "column '" + column + "' is null; test it with isNull(name), or read it with get(name, type)");
        }
        return value;
    }

    /** Returns this row with another value in one of its columns. */
    public Row with(String column, @Nullable Object value) {
        return with(schema, schema.indexOf(column), value);
    }

    /** Returns this row with another type and value for a column, or with a new last column. */
    public Row with(String column, ColumnType type, @Nullable Object value) {
        Derived changed = schema.derived(Change.WITH, type, column);
        return with(changed.schema(), changed.columns()[0], value);
    }

    private Row with(Schema changed, int index, @Nullable Object value) {
        @Nullable Object[] copy = Arrays.copyOf(values, changed.size());
        copy[index] = ColumnValues.convert(changed.column(index), value);
        return new Row(changed, copy);
    }

    /** Returns a row of some columns, in the given order. */
    public Row select(String... columns) {
        return projected(schema.derived(Change.SELECT, null, columns));
    }

    /** Returns this row without some of its columns. */
    public Row drop(String... columns) {
        return projected(schema.derived(Change.DROP, null, columns));
    }

    /** Returns this row with another name for a column. */
    public Row rename(String column, String newName) {
        return new Row(schema.derived(Change.RENAME, null, column, newName).schema(), values);
    }

    private Row projected(Derived part) {
        int[] columns = part.columns();
        @Nullable Object[] selected = new Object[columns.length];
        for (int i = 0; i < selected.length; i++) {
            selected[i] = values[columns[i]];
        }
        return new Row(part.schema(), selected);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Row that && ValueEquality.equal(values, that.values);
    }

    @Override
    public int hashCode() {
        return ValueEquality.hash(values);
    }

    /** Returns the columns as in {@code {id=7, name=Ada}}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < values.length; i++) {
            text.add(schema.column(i).name() + "=" + RowText.whole(values[i]));
        }
        return text.toString();
    }
}
