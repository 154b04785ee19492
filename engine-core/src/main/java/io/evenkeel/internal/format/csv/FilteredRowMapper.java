package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.RowPredicate;
import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.format.text.VectorizedConditions;
import io.evenkeel.internal.record.RowClass;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows of another mapper that satisfy a predicate. Immutable.
 *
 * @param where on the columns of the files, and of their paths
 */
public record FilteredRowMapper<R>(CsvRowMapper<R> mapper, ConditionNode where) implements CsvRowMapper<R> {

    @Override
    public Optional<RowClass> rowClass() {
        return mapper.rowClass();
    }

    @Override
    public Optional<ScanBatch> newBatch() {
        Optional<ScanBatch> batch = mapper.newBatch();
        batch.ifPresent(rows ->
                Outcomes.columns(where).forEach(name -> mapper.componentOf(name).ifPresent(rows::require)));
        return batch;
    }

    @Override
    public Bound<R> bind(CsvFile file, String name) {
        Bound<R> rows = mapper.bind(file, name);
        Map<String, Values> path = new HashMap<>();
        ValueOrder.TextReading reading = ValueOrder.TextReading.of(file.pathSpelling());
        for (String column : Outcomes.columns(where)) {
            Outcomes.ofPath(file.file().columns(), column, reading).ifPresent(value -> path.put(column, value));
        }
        List<String> fields = Outcomes.columns(where).stream()
                .filter(column -> !path.containsKey(column))
                .toList();
        // A predicate without columns, such as an empty in(), prunes no unpartitioned file.
        return fields.isEmpty() && !path.isEmpty()
                ? rows // All rows of a file that is read pass.
                : new Filtered<>(
                        mapper,
                        rows,
                        where,
                        fields.stream().filter(mapper::isStringComponent).toList()::contains,
                        path,
                        fields,
                        Columns.find(
                                fields.stream()
                                        .map(column -> mapper.columnOf(column, file))
                                        .toList(),
                                file,
                                name));
    }

    private static final class Filtered<R> extends Bound<R> {

        private final CsvRowMapper<R> mapper;
        private final Bound<R> rows;
        private final ConditionNode where;
        private final Predicate<String> isString;
        private final Map<String, Values> path;
        private final List<String> fields;
        private final int[] places;
        private final ValueSpelling[] spellings;

        Filtered(
                CsvRowMapper<R> mapper,
                Bound<R> rows,
                ConditionNode where,
                Predicate<String> isString,
                Map<String, Values> path,
                List<String> fields,
                int[] places) {
            this.mapper = mapper;
            this.rows = rows;
            this.where = where;
            this.isString = isString;
            this.path = path;
            this.fields = fields;
            this.places = places;
            this.spellings = Arrays.stream(places).mapToObj(rows::spelling).toArray(ValueSpelling[]::new);
        }

        @Override
        ValueSpelling spelling(int column) {
            return rows.spelling(column);
        }

        /** Rows whose fields are all valid are tested on their vectors, if the predicate only needs components. */
        @Override
        Optional<BoundColumns> columns(CsvParser parser, CsvHeader header) {
            return mapper.rowClass()
                    .flatMap(ScanLayout::of)
                    .flatMap(layout -> rows.columns(parser, header).flatMap(columns -> {
                        Map<String, ScanLayout> components = new HashMap<>();
                        for (int i = 0; i < places.length; i++) {
                            OptionalInt component = mapper.componentOf(fields.get(i));
                            if (component.isPresent() && columns.place(component.getAsInt()) == places[i]) {
                                components.put(
                                        fields.get(i), layout.properties().get(component.getAsInt()));
                            }
                        }
                        return VectorizedConditions.ofParsed(where, components, path)
                                .map(columns::filteredBy);
                    }));
        }

        @Override
        @Nullable
        R make(CsvParser parser) throws BadFieldException {
            Map<String, Values> row = new HashMap<>(path);
            for (int i = 0; i < places.length; i++) {
                String column = fields.get(i);
                int index = i;
                String field = Columns.text(parser, places[i], column);
                Values.Stored value = new Values.Stored(column, field, (type, text) -> read(parser, index, type, text));
                if (field != null && parser.isPaddedNullWord(places[i], field)) {
                    value.markPaddedNullWord();
                }
                row.put(column, field != null && parser.isNullWord(field) ? value.nullIfInvalid() : value);
            }
            if (isWanted(parser, row)) {
                return rows.make(parser);
            }
            checkSkipped(parser);
            return null;
        }

        @Override
        void checkSkipped(CsvParser parser) {
            rows.checkSkipped(parser);
        }

        private boolean isWanted(CsvParser parser, Map<String, Values> row) throws BadFieldException {
            try {
                return RowPredicate.matches(where, column -> row.getOrDefault(column, Values.NONE), isString);
            } catch (RowPredicate.MismatchException e) {
                // A value that its component rejects is reported as such: it may contradict an inferred schema.
                rows.make(parser);
                throw new BadFieldException("", "", e.reason(), !e.isValidValue());
            }
        }

        private Optional<Object> read(CsvParser parser, int index, Class<?> type, String text) {
            if (ValueSpelling.isNumber(type)) {
                parser.checkDecimalMark(places[index], spellings[index], text);
            }
            try {
                return spellings[index].read(type, text);
            } catch (UnclearValueException e) {
                throw parser.unclear(fields.get(index), text, e);
            }
        }
    }
}
