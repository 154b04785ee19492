package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Rows as records: each component is read from the column of its name, or where there is no header from the column at
 * its position. Immutable.
 *
 * @param rows the row class or schema; columns without a component are ignored
 * @param byName whether the files have headers
 */
public record CsvRecordMapper<R>(RowClass rows, boolean byName) implements CsvRowMapper<R> {

    /** Rejects a class that is not a row class, and component types that CSV can't represent. */
    public CsvRecordMapper {
        DataFormat.CSV.requireReadable(rows);
    }

    /** Reads the instances of a class. */
    public CsvRecordMapper(Class<R> type, boolean byName) {
        this(RowClass.of(type), byName);
    }

    @Override
    public Bound<R> bind(CsvFile file, String name) {
        List<String> columns = file.columns();
        int[] places = byName ? byName(file, name) : inOrder(file.header().names(), name);
        List<String> names = byName
                ? Arrays.stream(places).mapToObj(columns::get).toList()
                : RecordColumns.of(rows).names();
        int[] inRows = Columns.inRows(places, file);
        requireNullable(inRows, names, name);
        Bound<R> bound = new BoundRecord<>(rows, names, inRows, file.spellings(types(inRows)));
        return rows.isInferred() ? new InferredRows<>(bound, rows.schema().orElseThrow(), inRows) : bound;
    }

    /** Returns the types of the components, by the index of their columns. */
    private Map<Integer, Class<?>> types(int[] places) {
        List<Property> properties = rows.properties();
        Map<Integer, Class<?>> types = new HashMap<>();
        for (int i = 0; i < places.length; i++) {
            types.put(places[i], properties.get(i).type().javaClass());
        }
        return types;
    }

    /** Returns a predicate that compares columns as the types of their components. */
    public ConditionNode typed(ConditionNode condition, TimeFormats times) {
        return ConditionRewrites.forRecords(condition, rows, times, this::componentOf);
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.of(rows);
    }

    @Override
    public OptionalInt componentOf(String column) {
        return byName
                ? RecordColumns.of(rows).componentOf(column)
                : IntStream.range(0, rows.properties().size())
                        .filter(i -> column.equals("column" + (i + 1)))
                        .findFirst();
    }

    @Override
    public boolean isStringComponent(String name) {
        return componentOf(name).stream()
                .anyMatch(i -> rows.properties().get(i).type().javaClass() == String.class);
    }

    @Override
    public String columnOf(String name, CsvFile file) {
        RecordColumns wanted = RecordColumns.of(rows);
        return wanted.resolve(name, file.header().names())
                .or(() -> wanted.resolve(name, file.columns()))
                .orElse(name);
    }

    /** Returns the indexes of the components' columns. A file's own columns come before closer names in other files. */
    private int[] byName(CsvFile file, String name) {
        RecordColumns wanted = RecordColumns.of(rows);
        try {
            int[] places = wanted.findPresent(file.header().names());
            List<String> columns = file.columns();
            for (int i = 0; i < places.length; i++) {
                if (places[i] < 0) {
                    places[i] = inOtherFiles(wanted, i, columns);
                }
            }
            return places;
        } catch (IllegalArgumentException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, name + " has " + e.getMessage(), e);
        }
    }

    /** Returns the index of a column that a file lacks. It is null there, so any of its spellings will do. */
    private static int inOtherFiles(RecordColumns wanted, int component, List<String> columns) {
        return IntStream.range(0, columns.size())
                .filter(i -> wanted.componentOf(columns.get(i)).orElse(-1) == component)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(wanted.missing(component, columns)));
    }

    private void requireNullable(int[] places, List<String> names, String file) {
        for (int i = 0; i < places.length; i++) {
            Class<?> component = rows.properties().get(i).type().javaClass();
            if (places[i] < 0 && component.isPrimitive()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        file + " has no column '" + names.get(i)
                                + "', which other files have, and a component of the type " + component
                                + " can't be null; declare it as a type that can");
            }
        }
    }

    private int[] inOrder(List<String> columns, String file) {
        int count = rows.properties().size();
        if (columns.size() != count) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    file + " has " + columns.size() + " columns, but " + rows.title() + " has " + count
                            + " components; without a header the numbers must be equal");
        }
        int[] places = new int[count];
        Arrays.setAll(places, i -> i);
        return places;
    }
}
