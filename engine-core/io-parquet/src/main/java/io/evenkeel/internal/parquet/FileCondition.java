package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.format.text.Values;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/**
 * A predicate bound to one file, with constants that are comparable with its columns. Confined to one thread.
 *
 * @param columns the predicate's columns that are stored in the file
 * @param fixed the values of the partition columns; any other column is null
 */
record FileCondition(ConditionNode condition, List<String> columns, Map<String, Values> fixed) {

    /**
     * Binds a predicate to a file.
     *
     * @throws BadValueException if it refers to a column that is not scalar
     * @throws io.evenkeel.error.EngineException if a column cannot be compared with its constant
     */
    static FileCondition of(ConditionNode condition, MessageType file, List<PathColumn> path) {
        Map<String, Values> fixed = ofPath(path);
        List<String> columns = Outcomes.columns(condition).stream()
                .filter(name -> !fixed.containsKey(name) && file.containsField(name))
                .toList();
        Map<String, Class<?>> types = new HashMap<>();
        for (String name : columns) {
            Type column = file.getType(name);
            if (!column.isPrimitive() || column.isRepetition(Type.Repetition.REPEATED)) {
                throw new BadValueException(
                        name,
                        "it is '" + ColumnReading.shown(column)
                                + "', which is not a scalar and cannot be compared; filter the rows that were read");
            }
            types.put(name, Decodings.natural(column.asPrimitiveType()).orElse(Void.class));
        }
        return new FileCondition(bound(condition, types), columns, fixed);
    }

    private static Map<String, Values> ofPath(List<PathColumn> path) {
        Map<String, Values> fixed = new HashMap<>();
        path.forEach(column -> fixed.put(column.name(), new Values.Stored(column)));
        return fixed;
    }

    /**
     * Converts the constants to the classes of the stored values; those of a typed node already have the class of the
     * row's.
     */
    private static ConditionNode bound(ConditionNode condition, Map<String, Class<?>> types) {
        return ConditionRewrites.mapLeaves(condition, leaf -> {
            if (leaf instanceof ConditionNode.Typed typed && ValueOrder.isComparedAsString(typed.type())) {
                return bound(typed.condition(), types);
            }
            if (leaf instanceof ConditionNode.Typed typed && typed.type() == Duration.class) {
                for (String column : Outcomes.columns(typed)) {
                    if (types.get(column) == byte[].class) {
                        throw new BadValueException(
                                column, "Parquet defines no order for an INTERVAL; filter the rows that were read");
                    }
                }
            }
            if (leaf instanceof ConditionNode.Compared compared && types.containsKey(compared.column())) {
                Class<?> type = types.getOrDefault(compared.column(), Void.class);
                // A bound may lie between two dates or UUIDs, which changes the comparison.
                boolean mayLieBetween = (type == LocalDate.class || type == UUID.class)
                        && (compared.value() instanceof String || compared.value() instanceof LocalDateTime);
                if (mayLieBetween && ConditionRewrites.typed(leaf, name -> type) instanceof ConditionNode.Typed typed) {
                    return typed;
                } else if (mayLieBetween
                        && type == LocalDate.class
                        && compared.comparison() == ConditionNode.Comparison.EQUAL) {
                    // A time of day equals no date.
                    return bound(ConditionNode.between(compared.column(), compared.value(), compared.value()), types);
                }
                return new ConditionNode.Compared(
                        compared.column(),
                        compared.comparison(),
                        ValueOrder.comparable(compared.value(), type, compared.column()));
            }
            return leaf;
        });
    }

    /** Returns the chunks of the predicate's columns in a row group, by name. */
    Map<String, ColumnChunkMetaData> chunks(BlockMetaData group) {
        Map<String, ColumnChunkMetaData> chunks = new HashMap<>();
        for (ColumnChunkMetaData chunk : group.getColumns()) {
            String[] path = chunk.getPath().toArray();
            if (path.length == 1 && columns.contains(path[0])) {
                chunks.put(path[0], chunk);
            }
        }
        return chunks;
    }

    /** Returns whether a row may match, given statistics for the columns that are stored in the file. */
    <S> boolean admits(Map<String, S> statistics, Function<S, Values> values) {
        return Outcomes.canBeTrue(condition, name -> {
            S stored = statistics.get(name);
            return stored == null ? known(name) : values.apply(stored);
        });
    }

    /** Returns the known value of a column that is not stored in the file. */
    Values known(String column) {
        return fixed.getOrDefault(column, Values.NONE);
    }
}
