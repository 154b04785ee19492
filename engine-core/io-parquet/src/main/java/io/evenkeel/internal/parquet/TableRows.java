package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows and columns of a table to read, and their representation. Immutable.
 *
 * @param rowClass null for lists and maps
 * @param columns the columns of lists and maps
 * @param where a predicate with the table's column names and typed constants
 */
public record TableRows(
        TableSchema schema,
        @Nullable RowClass rowClass,
        List<String> columns,
        boolean asMaps,
        @Nullable ConditionNode where)
        implements Serializable {

    /** Copies the list. */
    public TableRows {
        columns = List.copyOf(columns);
    }

    /** Reads instances of a row class, whose property names and types the predicate may use. */
    public static TableRows records(
            TableSchema schema, RowClass rows, Optional<ConditionNode> where, TimeFormats times) {
        UnaryOperator<ConditionNode> resolve = leaf -> {
            TableField column = schema.column(Outcomes.columns(leaf).iterator().next(), rows);
            ConditionNode named = ConditionRewrites.renamed(leaf, unused -> column.name());
            int place = schema.row().fields().indexOf(column);
            int[] places = RecordColumns.of(rows).findPresent(schema.row().names());
            Class<?> type = IntStream.range(0, places.length)
                    .filter(i -> places[i] == place)
                    .<Class<?>>mapToObj(i -> rows.properties().get(i).type().javaClass())
                    .filter(declared -> declared != Object.class)
                    .findFirst()
                    .orElseGet(() -> classOf(schema, column.name()));
            Class<?> boxed = Primitives.box(type);
            return checked(schema, ConditionRewrites.typed(named, times, unused -> boxed));
        };
        return new TableRows(
                schema,
                rows,
                List.of(),
                false,
                where.map(condition -> ConditionRewrites.mapLeaves(condition, resolve))
                        .orElse(null));
    }

    /**
     * Reads lists or maps.
     *
     * @param columns if empty, all columns
     */
    public static TableRows values(
            TableSchema schema,
            List<String> columns,
            boolean asMaps,
            Optional<ConditionNode> where,
            TimeFormats times) {
        columns.forEach(schema::column);
        return new TableRows(
                schema,
                null,
                columns.isEmpty() ? schema.row().names() : columns,
                asMaps,
                where.map(condition -> checked(
                                schema, ConditionRewrites.typed(condition, times, name -> classOf(schema, name))))
                        .orElse(null));
    }

    /** Reads lists of some columns of all rows. */
    public static TableRows lists(TableSchema schema, List<String> columns) {
        return new TableRows(schema, null, columns, false, null);
    }

    /** Returns the same columns of the rows that satisfy a predicate, which is already typed. */
    public TableRows withWhere(@Nullable ConditionNode condition) {
        return new TableRows(schema, rowClass, columns, asMaps, condition);
    }

    /** Returns the top-level columns that are read, and then those of the predicate. */
    List<TableField> usedColumns() {
        List<String> names = schema.row().names();
        Stream<String> read = rowClass == null
                ? columns.stream()
                : IntStream.of(RecordColumns.of(rowClass).findPresent(names))
                        .filter(place -> place >= 0)
                        .mapToObj(names::get);
        Stream<String> tested = where == null
                ? Stream.empty()
                : Outcomes.columns(where).stream().sorted();
        return Stream.concat(read, tested).distinct().map(schema::column).toList();
    }

    /** Rejects a constant that cannot be compared with its column, even if no file is read. */
    private static ConditionNode checked(TableSchema schema, ConditionNode condition) {
        return ConditionRewrites.mapLeaves(condition, leaf -> {
            Class<?> type = classOf(schema, Outcomes.columns(leaf).iterator().next());
            return leaf instanceof ConditionNode.Compared compared
                    ? new ConditionNode.Compared(
                            compared.column(),
                            compared.comparison(),
                            ValueOrder.comparable(compared.value(), type, compared.column()))
                    : leaf;
        });
    }

    private static Class<?> classOf(TableSchema schema, String column) {
        TableType type = schema.column(column).type();
        if (type instanceof TableType.Scalar scalar) {
            return scalar.kind().javaClass();
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "column '" + column + "' is a " + type + ", which a predicate cannot use; filter the rows instead");
    }
}
