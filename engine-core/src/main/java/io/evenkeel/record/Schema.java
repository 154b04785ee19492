package io.evenkeel.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names and types of the columns of a {@link Row}, in order. Names are unique and case-sensitive. Immutable.
 *
 * <pre>{@code
 * Schema sales = Schema.of().with("shop", ColumnType.STRING).with("amount", ColumnType.decimal(12, 2));
 * }</pre>
 */
public final class Schema implements Serializable {

    private static final long serialVersionUID = 1;

    private static final int NAMES_IN_MESSAGES = 50;

    private final Column[] columns;

    /** Built on demand. */
    private transient volatile @Nullable Map<String, Integer> indexes;

    private transient volatile @Nullable DerivedSchemas derived;

    /** The columns of the last other schema that was equal, as operators compare the same two for each row. Threads may race. */
    private transient @Nullable Object lastEqual;

    /** Computed on demand. Threads may race. */
    private transient int hash;

    /** A name and a type. Immutable. */
    public record Column(String name, ColumnType type) implements Serializable {

        /** Rejects null. */
        public Column {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(type, "type");
        }

        /** Returns the name followed by the type. */
        @Override
        public String toString() {
            return name + " " + type;
        }
    }

    private Schema(Column[] columns) {
        this.columns = columns;
        this.indexes = index(columns);
    }

    /** Returns the schema without columns. */
    public static Schema of() {
        return of(List.of());
    }

    /**
     * Returns a schema of these columns.
     *
     * @throws EngineException if two have the same name
     */
    public static Schema of(List<Column> columns) {
        return new Schema(columns.toArray(Column[]::new));
    }

    /**
     * Returns the columns that a record or another row class is written to.
     *
     * @throws EngineException if the class contains itself, or has a property that no format stores
     */
    public static Schema of(Class<?> rowClass) {
        return ClassSchemas.of(rowClass);
    }

    private static Map<String, Integer> index(Column[] columns) {
        Map<String, Integer> index = new HashMap<>();
        for (int i = 0; i < columns.length; i++) {
            if (index.put(columns[i].name(), i) != null) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, "a schema has two columns named '" + columns[i].name() + "'");
            }
        }
        return index;
    }

    private Map<String, Integer> indexes() {
        Map<String, Integer> known = indexes;
        if (known == null) {
            known = index(columns);
            indexes = known;
        }
        return known;
    }

    /** Returns the columns in order. */
    public List<Column> columns() {
        return List.of(columns);
    }

    /** Returns the column at an index, counted from 0. */
    public Column column(int index) {
        return columns[index];
    }

    /** Returns the names of the columns in order. */
    public List<String> names() {
        return Arrays.stream(columns).map(Column::name).toList();
    }

    /** Returns the number of columns. */
    public int size() {
        return columns.length;
    }

    /** Returns whether there is a column of this name. */
    public boolean has(String name) {
        return indexes().containsKey(name);
    }

    /**
     * Returns the index of a column.
     *
     * @throws EngineException if there is none of this name; the message lists the names
     */
    public int indexOf(String name) {
        Integer index = indexes().get(name);
        if (index == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "there is no column '" + name + "'; the columns are "
                            + names().stream().limit(NAMES_IN_MESSAGES).collect(Collectors.joining(", "))
                            + (columns.length > NAMES_IN_MESSAGES ? ", …" : ""));
        }
        return index;
    }

    /** Returns the type of a column. */
    public ColumnType typeOf(String name) {
        return columns[indexOf(name)].type();
    }

    /** Returns this schema with another type for a column, or with a new last column. */
    public Schema with(String name, ColumnType type) {
        int index = has(name) ? indexOf(name) : columns.length;
        Column[] changed = Arrays.copyOf(columns, Math.max(columns.length, index + 1));
        changed[index] = new Column(name, type);
        return new Schema(changed);
    }

    /** Returns the schema of some columns, in the given order. */
    public Schema select(String... names) {
        Column[] selected = new Column[names.length];
        Arrays.setAll(selected, i -> columns[indexOf(names[i])]);
        return new Schema(selected);
    }

    /** Returns the result of a change that rows ask for one after the other. */
    DerivedSchemas.Derived derived(DerivedSchemas.Change change, @Nullable ColumnType type, String... names) {
        DerivedSchemas known = Objects.requireNonNullElse(derived, DerivedSchemas.NONE);
        DerivedSchemas.Derived result = known.find(change, type, names);
        if (result == null) {
            result = DerivedSchemas.Derived.of(this, change, type, names);
            derived = known.and(change, type, names, result);
        }
        return result;
    }

    /** Returns this schema without some of its columns. */
    public Schema drop(String... names) {
        List<Column> remaining = new ArrayList<>(columns());
        for (String name : names) {
            remaining.remove(columns[indexOf(name)]);
        }
        return of(remaining);
    }

    /** Returns this schema with another name for a column. */
    public Schema rename(String name, String newName) {
        Column[] changed = columns.clone();
        changed[indexOf(name)] = new Column(newName, typeOf(name));
        return new Schema(changed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Schema that && hasColumns(that.columns);
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private boolean hasColumns(Column[] others) {
        if (others == columns || others == lastEqual) {
            return true;
        }
        boolean isEqual = Arrays.equals(columns, others);
        if (isEqual) {
            lastEqual = others;
        }
        return isEqual;
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = Arrays.hashCode(columns);
            hash = known;
        }
        return known;
    }

    /** Returns the columns as in {@code (id Long, name String)}. */
    @Override
    public String toString() {
        return Arrays.stream(columns).map(Column::toString).collect(Collectors.joining(", ", "(", ")"));
    }
}
