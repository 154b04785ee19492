package io.evenkeel.internal.format.text;

import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The evidence in one column's first values on the notation of its numbers and dates. Where they disagree, the majority
 * decides, and the others are rejected when they are read. Immutable.
 *
 * @param mark the decimal mark; null if no value shows it
 * @param hasAmbiguousPoint whether a value such as {@code 1.250} is among them
 * @param hasAmbiguousComma whether a value such as {@code 1,250} is among them
 * @param dayFirst whether the day precedes the month; null if no value shows it
 * @param currencies the currency signs next to numbers
 * @param isUniform whether all values are numbers with one decimal mark, or all are dates or timestamps
 */
public record ColumnEvidence(
        @Nullable DecimalMark mark,
        boolean hasAmbiguousPoint,
        boolean hasAmbiguousComma,
        @Nullable Boolean dayFirst,
        Set<String> currencies,
        boolean isUniform)
        implements Serializable {

    /** The evidence of a column that reveals no notation. */
    public static final ColumnEvidence NONE = new ColumnEvidence(null, false, false, null, Set.of(), false);

    /** With any sign, accounting parentheses or currency around it. */
    private static final Pattern AMBIGUOUS_POINT =
            Pattern.compile("[-+\u2212(\\s\\h\\p{Sc}]*[1-9]\\d{0,2}\\.\\d{3}[-\u2212)\\s\\h\\p{Sc}]*");

    private static final Pattern AMBIGUOUS_COMMA = Pattern.compile("\\s*[-+]?[1-9]\\d{0,2},\\d{3}\\s*");

    /** Copies the signs. */
    public ColumnEvidence {
        currencies = Set.copyOf(currencies);
    }

    /** Examines the values of a column, without nulls. */
    public static ColumnEvidence of(List<String> values) {
        List<String> numbers = values.stream()
                .map(value -> CurrencySign.remove(value, CurrencySign.of(value).orElse("")))
                .toList();
        ColumnEvidence evidence = new ColumnEvidence(
                majority(numbers.stream().map(NumberText::shown)).orElse(null),
                numbers.stream()
                        .anyMatch(number -> AMBIGUOUS_POINT.matcher(number).matches()),
                numbers.stream().anyMatch(AMBIGUOUS_COMMA.asMatchPredicate()),
                majority(values.stream().map(value -> DateText.shownDayFirst(value.strip(), false)))
                        .orElse(null),
                values.stream().map(CurrencySign::of).flatMap(Optional::stream).collect(Collectors.toSet()),
                false);
        if (evidence.equals(NONE)) {
            return NONE;
        }
        boolean isUniform = evidence.dayFirst == null
                ? numbers.stream().allMatch(number -> NumberText.isNumber(number, evidence.mark))
                : values.stream().allMatch(value -> isDate(value.strip(), evidence.dayFirst));
        return new ColumnEvidence(
                evidence.mark,
                evidence.hasAmbiguousPoint,
                evidence.hasAmbiguousComma,
                evidence.dayFirst,
                evidence.currencies,
                isUniform);
    }

    /** Returns whether a string is a number such as {@code 1.250}, whose point may group digits. */
    public static boolean isAmbiguousPoint(String value) {
        return value.indexOf('.') >= 0 && AMBIGUOUS_POINT.matcher(value).matches();
    }

    private static boolean isDate(String value, @Nullable Boolean dayFirst) {
        DateOrder order = DateOrder.of(dayFirst);
        try {
            return DateText.day(value, order).isPresent()
                    || DateText.dateAndTime(value, order).isPresent()
                    || DateText.moment(value, order).isPresent();
        } catch (UnclearValueException e) {
            return false;
        }
    }

    /** Returns the most frequent answer; of equally frequent ones, the first. */
    private static <T> Optional<T> majority(Stream<Optional<T>> answers) {
        Map<T, Integer> counts = new LinkedHashMap<>();
        answers.flatMap(Optional::stream).forEach(answer -> counts.merge(answer, 1, Integer::sum));
        return counts.keySet().stream()
                .reduce((best, next) -> counts.getOrDefault(next, 0) > counts.getOrDefault(best, 0) ? next : best);
    }
}
