package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Follows the schema and the columns of an abstract {@code Row} through its changes. Stateless. */
public final class RowExpressions {
    /** The row without columns. The result of {@code Row.of} is this row after a change for each column. */
    public static final Value EMPTY = new Value.Captured(Row.of(Schema.of()));

    private RowExpressions() {}

    /** Returns the schema of a row, given the shapes of the parts of the input; empty if it is not known. */
    public static Optional<Schema> schemaOf(Value row, Function<Input, @Nullable InputShape> shapes) {
        if (row instanceof Value.ChangedRow change) {
            return schemaOf(change.row(), shapes).flatMap(before -> schemaAfter(change, before));
        } else if (row instanceof Value.NarrowedRow some) {
            return schemaOf(some.row(), shapes).flatMap(before -> schemaAfter(some, before));
        } else if (row.equals(EMPTY)) {
            return Optional.of(Schema.of());
        }
        return Optional.ofNullable(row instanceof Input input ? shapes.apply(input) : null)
                .map(InputShape::schema);
    }

    /** Returns the schema after {@code with} or {@code rename}; empty if it is not known, or the call fails. */
    public static Optional<Schema> schemaAfter(Value.ChangedRow change, Schema before) {
        String column = change.column();
        String former = change.former();
        if (former != null) {
            return before.has(former) && !before.has(column)
                    ? Optional.of(before.rename(former, column))
                    : Optional.empty();
        } else if (change.columnType() == null) {
            return before.has(column) ? Optional.of(before) : Optional.empty();
        }
        return change.columnType() instanceof Value.Captured known && known.object() instanceof ColumnType type
                ? Optional.of(before.with(column, type))
                : Optional.empty();
    }

    /** Returns the schema after {@code select} or {@code drop}; empty if the call fails, or repeats a name. */
    public static Optional<Schema> schemaAfter(Value.NarrowedRow some, Schema before) {
        String[] all = some.names().toArray(String[]::new);
        return some.names().stream().filter(before::has).distinct().count() < all.length
                ? Optional.empty()
                : Optional.of(some.drops() ? before.drop(all) : before.select(all));
    }

    /**
     * Returns the last value that a column has got; null if it is not known. The row's schema must be known, and have the column.
     *
     * @param ofInput returns a column of a row of the input, by its name there
     */
    public static @Nullable Value columnOf(Value row, String name, BiFunction<Input, String, @Nullable Value> ofInput) {
        if (row instanceof Value.ChangedRow change) {
            String before = change.column().equals(name) ? change.former() : name;
            return before == null ? change.copied() : columnOf(change.row(), before, ofInput);
        }
        return row instanceof Value.NarrowedRow some
                ? columnOf(some.row(), name, ofInput)
                : ofInput.apply((Input) row, name);
    }
}
