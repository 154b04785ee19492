package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RecordColumns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Filters the rows of another shape by a predicate, whose columns are read in addition. Immutable. */
record FilteredShape<R>(RowShape<R> shape, ConditionNode condition) implements RowShape<R> {

    /** The marker for a row that was filtered out. */
    static final Object LEFT_OUT = new Object();

    /** Rejects a predicate on a column that no file has. */
    void requireColumns(Footers files) {
        for (String column : Outcomes.columns(condition)) {
            boolean isMissing = !files.read().isEmpty()
                    && files.read().stream().noneMatch(file -> has(file, column))
                    && files.skipped().stream().noneMatch(file -> has(file, column));
            if (isMissing) {
                Footer first = files.read().get(0);
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the predicate " + condition + " names the column '" + column + "', which "
                                + first.file().path() + " does not have; its columns are "
                                + RecordColumns.shown(first.names()));
            }
            if (shape instanceof RowShape.OfRecords) {
                requireOneCase(files, column);
            }
        }
    }

    /** Rejects a column that only some files spell in another case, where it would be null. */
    private void requireOneCase(Footers files, String column) {
        for (Footer file : files.read()) {
            for (String other : file.names()) {
                if (other.equalsIgnoreCase(column)
                        && !has(file, column)
                        && files.read().stream().noneMatch(each -> each.names().containsAll(List.of(column, other)))) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            "the predicate names the column '" + column + "', which "
                                    + file.file().path() + " calls '" + other
                                    + "'; add a component for it, which matches both names");
                }
            }
        }
    }

    private boolean has(Footer file, String column) {
        try {
            return file.names()
                    .containsAll(Outcomes.columns(shape.adapted(new ConditionNode.Missing(column), file.names())));
        } catch (IllegalArgumentException e) {
            return true; // It has several, which is reported if the file is read.
        }
    }

    @Override
    public RowShape<R> unfiltered() {
        return shape;
    }

    /** Returns whether the predicate can be evaluated on batches. */
    boolean isVectorized() {
        return Outcomes.columns(condition).size() <= ConditionColumns.MAX_COLUMNS;
    }

    @Override
    public DecimalTypes decimalTypes() {
        return shape.decimalTypes();
    }

    /** Returns the predicate bound to one file. */
    FileCondition conditionFor(MessageType file, List<PathColumn> path) {
        List<String> names = Stream.concat(
                        file.getFields().stream().map(Type::getName),
                        path.stream().map(PathColumn::name))
                .toList();
        return FileCondition.of(shape.adapted(condition, names), file, path);
    }

    @Override
    public GroupReading reading(MessageType file, List<PathColumn> path, FileMetadata metadata) {
        GroupReading rows = shape.reading(file, path, metadata);
        FileCondition here = conditionFor(file, path);
        List<ColumnReading> columns = new ArrayList<>(rows.columns());
        Map<String, Integer> places = new HashMap<>();
        for (String name : here.columns()) {
            ScalarReading value =
                    metadata.applyTo(ScalarReading.ofAny(file.getType(name).asPrimitiveType(), name));
            int shared =
                    rows.projection().containsField(name) ? rows.projection().getFieldIndex(name) : -1;
            places.put(name, shared < 0 ? columns.size() : shared);
            if (shared < 0) {
                columns.add(value);
            } else {
                columns.set(shared, new SharedReading(columns.get(shared), value));
            }
        }
        return GroupReading.of(file, columns, values -> {
            Outcomes.Known row = name -> {
                Integer place = places.get(name);
                return place == null ? here.known(name) : Values.of(SharedReading.second(values[place]));
            };
            if (!Outcomes.canBeTrue(here.condition(), row)) {
                return LEFT_OUT;
            }
            @Nullable Object[] own = Arrays.copyOf(values, rows.columns().size());
            Arrays.setAll(own, i -> SharedReading.first(own[i]));
            return rows.maker().make(own);
        });
    }
}
