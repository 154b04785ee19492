package io.evenkeel.internal.csv;

import io.evenkeel.internal.text.ColumnEvidence;
import io.evenkeel.internal.text.DecimalMark;
import io.evenkeel.internal.text.ValueSpelling;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the first rows of a file show of its numbers and dates, by column. A column is read as its own values show, else as the
 * other columns show that are read as numbers, or as dates. Strings and unread columns never decide. Immutable.
 *
 * @param columns by index, without those that show nothing
 * @param givenMark the decimal mark of the options, or null
 * @param givenDayFirst the date order of the options, or null
 * @param mayHaveComma whether decimal commas are likely even if no number that is read has one
 * @param commaElsewhere the columns that have decimal commas in other files of the input
 */
record ValueEvidence(
        Map<Integer, ColumnEvidence> columns,
        @Nullable DecimalMark givenMark,
        @Nullable Boolean givenDayFirst,
        boolean mayHaveComma,
        Set<Integer> commaElsewhere)
        implements Serializable {

    static final ValueEvidence NONE = new ValueEvidence(Map.of(), null, null, false, Set.of());

    /** Examines rows, without the header. */
    static ValueEvidence of(List<CsvHead.Row> rows, char separator, CsvOptions options) {
        Map<Integer, ColumnEvidence> columns = new HashMap<>();
        int width = rows.stream().mapToInt(CsvHead.Row::count).max().orElse(0);
        for (int column = 0; column < width; column++) {
            int index = column;
            ColumnEvidence evidence = ColumnEvidence.of(rows.stream()
                    .filter(row -> index < row.count())
                    .map(row -> row.fields().get(index))
                    .toList());
            if (!evidence.equals(ColumnEvidence.NONE)) {
                columns.put(column, evidence);
            }
        }
        // Spreadsheets use semicolons where the comma is the decimal mark.
        boolean isOfSpreadsheet = separator == ';' && options.separator().isEmpty();
        boolean hasComma = columns.values().stream().anyMatch(column -> column.mark() == DecimalMark.COMMA);
        return new ValueEvidence(
                Map.copyOf(columns),
                options.decimalMark().map(DecimalMark::of).orElse(null),
                options.hasDayFirst().orElse(null),
                isOfSpreadsheet || (hasComma && separator != SeparatorFinder.USUAL),
                Set.of());
    }

    ValueEvidence withCommaElsewhere(Set<Integer> changed) {
        return new ValueEvidence(columns, givenMark, givenDayFirst, mayHaveComma, Set.copyOf(changed));
    }

    /** Whether a column shows a decimal comma. */
    boolean hasComma(int column) {
        return column(column).mark() == DecimalMark.COMMA;
    }

    /** Whether the file as a whole appears to have decimal commas, for messages. */
    boolean suggestsComma() {
        Set<DecimalMark> marks = givenMark == null ? shown(columns.keySet(), ColumnEvidence::mark) : Set.of(givenMark);
        return marks.equals(Set.of(DecimalMark.COMMA));
    }

    /**
     * How each column is written, by index.
     *
     * @param numbers the columns that are read as numbers
     * @param dates those that are read as dates or timestamps
     */
    IntFunction<ValueSpelling> spellings(Set<Integer> numbers, Set<Integer> dates) {
        Set<DecimalMark> marks = shown(numbers, ColumnEvidence::mark);
        Boolean sharedOrder = only(shown(dates, ColumnEvidence::dayFirst)).orElse(null);
        Set<String> currencies = numbers.stream()
                .flatMap(index -> column(index).currencies().stream())
                .collect(Collectors.toSet());
        return index -> {
            ColumnEvidence own = column(index);
            Boolean order = own.dayFirst() != null ? own.dayFirst() : sharedOrder;
            return new ValueSpelling(
                    mark(index, marks),
                    givenDayFirst != null ? givenDayFirst : order,
                    only(currencies.isEmpty() ? own.currencies() : currencies).orElse(""));
        };
    }

    private DecimalMark mark(int index, Set<DecimalMark> shared) {
        DecimalMark known = givenMark != null ? givenMark : column(index).mark();
        if (known != null) {
            return known;
        } else if (!shared.isEmpty()) {
            return only(shared).orElse(DecimalMark.UNCLEAR);
        } else if (mayHaveComma || commaElsewhere.contains(index)) {
            return DecimalMark.UNCLEAR;
        }
        return column(index).hasAmbiguousPoint() ? DecimalMark.ASSUMED_POINT : DecimalMark.USUAL;
    }

    private ColumnEvidence column(int index) {
        return columns.getOrDefault(index, ColumnEvidence.NONE);
    }

    private <T> Set<T> shown(Set<Integer> indexes, Function<ColumnEvidence, @Nullable T> property) {
        return indexes.stream()
                .flatMap(index -> Stream.ofNullable(property.apply(column(index))))
                .collect(Collectors.toSet());
    }

    private static <T> Optional<T> only(Set<T> values) {
        return values.size() == 1 ? values.stream().findFirst() : Optional.empty();
    }
}
