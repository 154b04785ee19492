package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.text.ColumnEvidence;
import io.evenkeel.internal.format.text.DateOrder;
import io.evenkeel.internal.format.text.DecimalMark;
import io.evenkeel.internal.format.text.DottedDates;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.ValueSpelling;
import java.io.Serializable;
import java.math.BigInteger;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The evidence in a file's first rows on the notation of numbers and dates, by column. A column's notation follows its
 * own values, else the other columns that are read as numbers, or as dates, else the unread columns that have only
 * numbers, or only dates. Columns that are read as strings never decide. Immutable.
 *
 * @param columns by index, without those that show nothing
 * @param givenMark the decimal mark of the options, or null
 * @param givenDayFirst the date order of the options, or null
 * @param separator the field separator
 * @param mayHaveComma whether decimal commas are likely even if no number that is read has one
 * @param commaElsewhere the columns that have decimal commas in other files of the input
 * @param dotted the evidence on dates with dots, which only {@code dayFirst(false)} needs
 * @param times the time formats of the options
 */
record ValueEvidence(
        Map<Integer, ColumnEvidence> columns,
        @Nullable DecimalMark givenMark,
        @Nullable Boolean givenDayFirst,
        char separator,
        boolean mayHaveComma,
        Set<Integer> commaElsewhere,
        DottedDates dotted,
        TimeFormats times)
        implements Serializable {

    static final ValueEvidence NONE = new ValueEvidence(
            Map.of(), null, null, SeparatorDetector.USUAL, false, Set.of(), DottedDates.NONE, TimeFormats.NONE);

    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(
            byte.class,
            short.class,
            int.class,
            long.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class);

    /** Examines rows, without the header. */
    static ValueEvidence of(List<CsvHead.Row> rows, char separator, CsvOptions options) {
        Map<Integer, ColumnEvidence> columns = new HashMap<>();
        int width = rows.stream().mapToInt(CsvHead.Row::count).max().orElse(0);
        for (int column = 0; column < width; column++) {
            int index = column;
            ColumnEvidence evidence = ColumnEvidence.of(rows.stream()
                    .filter(row -> index < row.count())
                    .map(row -> row.fields().get(index))
                    .filter(value -> !value.isBlank()
                            && !value.equals("\\N")
                            && !options.nullWords().contains(value)
                            && !options.nullWords().contains(value.strip()))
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
                separator,
                isOfSpreadsheet || (hasComma && separator != SeparatorDetector.USUAL),
                Set.of(),
                options.hasDayFirst().orElse(true)
                        ? DottedDates.NONE
                        : DottedDates.of(rows.stream().map(CsvHead.Row::fields).toList()),
                options.times());
    }

    /** Returns this evidence with the columns that show decimal commas, or the day first with dots, in other files. */
    ValueEvidence withOtherFiles(Set<Integer> comma, Set<Integer> dayFirst) {
        return new ValueEvidence(
                columns,
                givenMark,
                givenDayFirst,
                separator,
                mayHaveComma,
                Set.copyOf(comma),
                dotted.withDayFirst(dayFirst),
                times);
    }

    /** Returns whether a column shows a decimal comma. */
    boolean hasComma(int column) {
        return column(column).mark() == DecimalMark.COMMA;
    }

    /** Returns whether the file as a whole appears to have decimal commas, for messages. */
    boolean suggestsComma() {
        Set<DecimalMark> marks = givenMark == null ? shown(columns.keySet(), ColumnEvidence::mark) : Set.of(givenMark);
        return marks.equals(Set.of(DecimalMark.COMMA));
    }

    /**
     * Returns the notation of each column, by index.
     *
     * @param types the types that columns are read as, by index; other columns count as unread
     */
    IntFunction<ValueSpelling> spellings(Map<Integer, Class<?>> types) {
        Set<Integer> numbers = indexes(types, ValueSpelling::isNumber);
        Set<Integer> unread = indexes(columns, ColumnEvidence::isUniform).stream()
                .filter(index -> !types.containsKey(index))
                .collect(Collectors.toSet());
        Set<DecimalMark> marks = shown(numbers, ColumnEvidence::mark);
        DecimalMark unreadMark = only(shown(unread, ColumnEvidence::mark)).orElse(null);
        Set<Integer> dates = indexes(types, Temporal.class::isAssignableFrom);
        Set<Boolean> orders = shown(dates, ColumnEvidence::dayFirst);
        Boolean sharedOrder = only(orders.isEmpty() ? shown(unread, ColumnEvidence::dayFirst) : orders)
                .orElse(null);
        Set<String> readCurrencies = currencies(numbers);
        Set<String> unreadCurrencies = currencies(unread);
        return index -> {
            ColumnEvidence own = column(index);
            Boolean order = own.dayFirst() != null ? own.dayFirst() : sharedOrder;
            Set<String> currencies = !readCurrencies.isEmpty()
                    ? readCurrencies
                    : own.currencies().isEmpty() ? unreadCurrencies : own.currencies();
            return new ValueSpelling(
                    mark(index, types.getOrDefault(index, Object.class), marks, unreadMark),
                    Boolean.FALSE.equals(givenDayFirst)
                            ? dotted.order(index, dates)
                            : DateOrder.of(givenDayFirst != null ? givenDayFirst : order),
                    only(currencies).orElse(""),
                    times);
        };
    }

    private DecimalMark mark(int index, Class<?> type, Set<DecimalMark> shared, @Nullable DecimalMark unread) {
        DecimalMark known = givenMark != null ? givenMark : column(index).mark();
        if (known != null) {
            return known;
        } else if (!shared.isEmpty()) {
            return only(shared).orElse(DecimalMark.UNCLEAR);
        } else if (unread != null) {
            return unread == DecimalMark.POINT || supportsComma(column(index), type) ? unread : DecimalMark.UNCLEAR;
        } else if (mayHaveComma || commaElsewhere.contains(index)) {
            return DecimalMark.UNCLEAR;
        }
        return column(index).hasAmbiguousPoint() ? DecimalMark.ASSUMED_POINT : DecimalMark.USUAL;
    }

    /** An unread {@code 40,42} may be a list, so its comma needs support from the separator or from the column that is read. */
    private boolean supportsComma(ColumnEvidence own, Class<?> type) {
        if (separator == ';') {
            return true;
        }
        return WHOLE_NUMBERS.contains(type)
                ? own.hasAmbiguousPoint()
                : separator != SeparatorDetector.USUAL && own.hasAmbiguousComma() && !own.hasAmbiguousPoint();
    }

    private Set<String> currencies(Set<Integer> indexes) {
        return indexes.stream()
                .flatMap(index -> column(index).currencies().stream())
                .collect(Collectors.toSet());
    }

    private static <T> Set<Integer> indexes(Map<Integer, T> byIndex, Predicate<T> test) {
        return byIndex.entrySet().stream()
                .filter(entry -> test.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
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
