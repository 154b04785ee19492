package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.ValueType;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads selected columns into maps or lists, with null for a column that a file lacks. Immutable.
 *
 * @param columns the columns, in the order of the values
 * @param asMaps whether the rows are maps from name to value instead of lists
 * @param merged what the files must agree on besides the classes of the columns
 */
public record ChosenColumns<R>(List<Column> columns, boolean asMaps, MergedSchema merged) implements RowShape<R> {

    /**
     * A selected column.
     *
     * @param type the class of its values; {@code Object} for nested types
     */
    record Column(String name, Class<?> type) implements Serializable {}

    /** Copies the columns. */
    public ChosenColumns {
        columns = List.copyOf(columns);
    }

    /**
     * Merges the schemas of the files. Pruned files count too, so that a row does not depend on which files are read.
     *
     * @param names the columns to read; if empty, those of all files in order of first occurrence
     * @throws EngineException if a column is in no file, or has incompatible types in two files
     */
    public static <R> ChosenColumns<R> of(Footers files, List<String> names, boolean asMaps) {
        Map<String, Column> found = new HashMap<>();
        Map<String, Footer> firsts = new HashMap<>();
        List<String> chosen = names.isEmpty() ? files.names() : names;
        Set<String> wanted = Set.copyOf(chosen);
        files.read().forEach(file -> merge(file, wanted, found, firsts));
        for (Footer file : files.skipped()) {
            try {
                merge(file, wanted, found, firsts);
            } catch (EngineException e) {
                // Its values need not go together with those that are read.
            }
        }
        for (String name : names) {
            if (!found.containsKey(name) && !files.read().isEmpty()) {
                throw missing(name, files.read().get(0));
            }
        }
        List<Column> columns = chosen.stream()
                .map(name -> found.getOrDefault(name, new Column(name, Object.class)))
                .toList();
        ChosenColumns<R> unmerged = new ChosenColumns<>(columns, asMaps, MergedSchema.NONE);
        return new ChosenColumns<>(columns, asMaps, MergedSchema.of(unmerged, unmerged.types(), files));
    }

    private List<ValueType> types() {
        return columns.stream()
                .map(column -> TypeMapping.of(column.type()).stored())
                .toList();
    }

    private static void merge(Footer file, Set<String> wanted, Map<String, Column> found, Map<String, Footer> firsts) {
        for (String name : file.names()) {
            if (wanted.contains(name)) {
                Footer first = firsts.putIfAbsent(name, file);
                found.merge(
                        name,
                        new Column(name, typeOf(name, file)),
                        (one, other) -> new Column(name, together(one, other, first, file)));
            }
        }
    }

    private static EngineException missing(String name, Footer file) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                file.file().path() + " has no column '" + name + "'; its columns are "
                        + RecordColumns.shown(file.names()));
    }

    /** Returns the class of a column's values. Partition columns are strings. */
    private static Class<?> typeOf(String name, Footer file) {
        if (file.path().stream().anyMatch(column -> column.name().equals(name))) {
            return String.class;
        }
        Type column = file.columns().getType(name);
        if (!column.isPrimitive() || column.isRepetition(Type.Repetition.REPEATED)) {
            return Object.class;
        }
        Optional<Class<?>> type = Decodings.natural(column.asPrimitiveType());
        return type.orElseThrow(() -> new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                file.file().path() + ": column '" + column.getName() + "' is '" + ColumnReading.shown(column)
                        + "', which can't be read; name the other columns"));
    }

    private static Class<?> together(Column one, Column other, @Nullable Footer first, Footer file) {
        if (one.type() == other.type() || other.type() == Void.class) {
            return one.type();
        }
        if (one.type() == Void.class) {
            return other.type();
        }
        // Numbers are read as one class, so that equal ones are equal whatever file they are from.
        return MergedSchema.widened(Set.of(one.type(), other.type()))
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "column '" + one.name() + "' is a " + one.type().getSimpleName() + " in "
                                + (first == null ? "one file" : first.file().path()) + " and a "
                                + other.type().getSimpleName() + " in "
                                + file.file().path()
                                + "; read these files separately, or leave the column out"));
    }

    /** A column that is an integer or a float in this file may be widened to double. */
    @Override
    public ConditionNode adapted(ConditionNode condition, List<String> names) {
        return ConditionRewrites.typed(
                condition, name -> columns.contains(new Column(name, Double.class)) ? Double.class : Object.class);
    }

    @Override
    public GroupReading reading(MessageType file, List<PathColumn> path, FileMetadata metadata) {
        Map<String, PathColumn> outside = new LinkedHashMap<>();
        path.forEach(column -> outside.put(column.name(), column));
        List<ColumnReading> readings = new ArrayList<>();
        for (Column column : columns) {
            PathColumn fixed = outside.get(column.name());
            if (fixed != null) {
                readings.add(new FixedReading(fixed.value()));
            } else if (file.containsField(column.name())) {
                readings.add(ColumnReading.of(
                        TypeMapping.of(column.type()).stored(), file.getType(column.name()), column.name()));
            } else {
                readings.add(new FixedReading(null));
            }
        }
        List<String> names = columns.stream().map(Column::name).toList();
        GroupReading row = GroupReading.of(
                file,
                readings,
                values ->
                        asMaps ? GroupReading.map(names, values) : Collections.unmodifiableList(Arrays.asList(values)));
        return merged.applyTo(types(), metadata.applyTo(row));
    }
}
