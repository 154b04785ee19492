package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.exec.project.VectorizedMap.Branches;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Functions whose branches are merged, and parses that fail into a handler, against calling them. */
@SuppressWarnings("NullAway") // values may be null
final class MergedBranchesTest {
    private static final Pattern NUMBERED = Pattern.compile("([a-z]+)(\\d)");
    private static final List<String> WORDS = List.of("a", "bc");
    private static final List<Raw> ROWS = rows();

    record Raw(int bits, String name, String number, String day, Long count) {}

    record Clean(String name, Integer number, LocalDate day, long count, boolean isOdd, DayOfWeek weekday) {}

    private static List<Raw> rows() {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.generate(() -> new Raw(
                        random.nextInt(1 << 10),
                        any(random, null, "", " ab1 ", "cd2", "Ef", "gh" + random.nextInt(2_000)),
                        any(random, "N/A", "", "-", "n/a", "-7", "" + random.nextInt(5_000)),
                        any(random, "unknown", "2027-01-08", "2026-02-2" + random.nextInt(9)),
                        random.nextInt(4) == 0 ? null : random.nextLong(9)))
                .limit(2_000)
                .toList();
    }

    private static String any(SplittableRandom random, String... values) {
        return values[random.nextInt(values.length)];
    }

    private static boolean isMerged(SerializableFunction<Raw, ?> function) throws Exception {
        return TestColumns.evaluates(ROWS, TestColumns.columns(ROWS), function, true);
    }

    /** Checks the results with calls for the declined rows, and returns the way that was chosen and the number of calls. */
    @SuppressWarnings("unchecked") // the rows are those of the function
    private static <T> Pair<Branches, Integer> chosen(List<T> input, SerializableFunction<T, ?> typed)
            throws Exception {
        ColumnRows rows = TestColumns.columns(input);
        SerializableFunction<Object, Object> function = (SerializableFunction<Object, Object>) typed;
        ComputedColumns computed =
                rows.records().computed(function, rows.columns().length).orElseThrow();
        int[] calls = {0};
        VectorizedMap map = new VectorizedMap(
                rows.records().form(),
                function,
                computed.rows().form(),
                computed.firstColumn(),
                (columns, end, positions, count) -> {
                    calls[0] += count;
                    return computed.compute(function, columns, end, positions, count, computed.newWriters());
                });
        Vector[] added = map.compute(
                rows.columns(), rows.size(), IntStream.range(0, rows.size()).toArray(), rows.size());
        Vector[] all = Stream.of(rows.columns(), Objects.requireNonNull(added))
                .flatMap(Stream::of)
                .toArray(Vector[]::new);
        for (int row = 0; row < rows.size(); row++) {
            assertThat(computed.rows().row(all, row)).isEqualTo(typed.apply(input.get(row)));
        }
        return Pair.of(map.branches(), calls[0]);
    }

    private static String name(String raw) {
        if (raw == null) {
            return null;
        }
        String trimmed = raw.trim();
        return switch (trimmed.length()) {
            case 0 -> null;
            case 2 -> trimmed.toLowerCase(Locale.ROOT);
            default -> trimmed;
        };
    }

    private static Integer number(String raw) {
        try {
            return Integer.parseInt(raw);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static Clean clean(Raw raw) {
        LocalDate day;
        try {
            day = LocalDate.parse(raw.day());
        } catch (DateTimeParseException e) {
            day = null;
        }
        return new Clean(
                name(raw.name()),
                number(raw.number()),
                day,
                Objects.requireNonNullElse(raw.count(), -1L),
                (raw.bits() & 1) != 0 || raw.bits() > 1_000,
                day == null ? DayOfWeek.MONDAY : day.getDayOfWeek());
    }

    @Test
    void fieldsThatAreCleanedIndependentlyNeedNoCall() throws Exception {
        assertThat(TestColumns.isVectorized(ROWS, MergedBranchesTest::clean)).isFalse();
        assertThat(isMerged(MergedBranchesTest::clean)).isTrue();
        assertThat(chosen(ROWS, MergedBranchesTest::clean)).isEqualTo(Pair.of(Branches.MERGED, 0));
        assertThat(chosen(ROWS, raw -> name(raw.name()))).isEqualTo(Pair.of(Branches.FEW_PATHS, 0));
    }

    @Test
    void statementsMergeTheirVariables() throws Exception {
        assertThat(isMerged(raw -> {
                    long score = raw.bits();
                    String label = Optional.ofNullable(raw.name()).orElse("none");
                    if ((raw.bits() & 1) != 0) {
                        double half = score / 2.0;
                        score += (long) half;
                        label = label + "1";
                    }
                    if ((raw.bits() & 2) != 0) {
                        score = (raw.bits() & 4) != 0 ? -score : raw.count() == null ? 0 : raw.count();
                    } else if (label.startsWith("gh")) {
                        label = null;
                    }
                    score += (raw.bits() & 8) != 0 ? 1 : 2;
                    score *= (raw.bits() & 16) != 0 ? 3 : 5;
                    score -= (raw.bits() & 32) != 0 && label != null ? label.length() : 7;
                    switch (raw.bits() >> 8) {
                        case 0 -> score++;
                        case 1 -> label = "one";
                        default -> {}
                    }
                    return Pair.of(label, score);
                }))
                .isTrue();
    }

    @Test
    void aConditionOnAConditionalExpressionKeepsTheValueOfItsIteration() throws Exception {
        assertThat(isMerged(raw -> {
                    int sum = 0;
                    for (String word : WORDS) {
                        for (int i = 0; i < 2; i++) {
                            if ((i == 1 ? raw.bits() : raw.bits() >> 4) % 7 > 3) {
                                sum += i + word.length();
                            }
                        }
                    }
                    return sum;
                }))
                .isTrue();
        assertThat(isMerged(raw -> {
                    int sum = 0;
                    for (String word : WORDS) {
                        if (word.equals("a")) {
                            break;
                        }
                    }
                    for (int i = 0; i < 3; i++) {
                        if ((i % 2 == 1 ? raw.bits() >> i : raw.bits() >> (4 + i)) % 7 > 3) {
                            sum += i + 1;
                        }
                    }
                    return sum;
                }))
                .isTrue();
        assertThat(isMerged(raw -> ((raw.bits() & 1) == 1 ? raw.bits() : raw.bits() >> 4) % 7 > 3 ? "high" : "low"))
                .isTrue();
    }

    @Test
    void equalExpressionsOnTheValuesOfDifferentRegionsStayApart() throws Exception {
        assertThat(isMerged(raw -> {
                    String outer = raw.bits() % 3 == 0 ? "none" : word(raw.bits() % 2 == 0 ? "ab1" : "b");
                    return Pair.of(word(outer + 1), outer);
                }))
                .isTrue();
    }

    private static String word(String text) {
        Matcher match = NUMBERED.matcher(text);
        return match.matches() ? match.group(1) + "x" : "other";
    }

    @Test
    @SuppressWarnings("UnnecessaryStringBuilder") // it is the subject
    void aBranchThatChangesALocalObjectIsNotSkipped() throws Exception {
        assertThat(isMerged(raw -> {
                    StringBuilder text = new StringBuilder();
                    int length =
                            raw.bits() % 2 == 0 ? text.append("even").toString().length() : 0;
                    return text.append(raw.bits() % 3 == 0 ? "three" : raw.day())
                                    .toString()
                            + length;
                }))
                .isTrue();
        assertThat(isMerged(raw -> {
                    StringBuilder first = new StringBuilder();
                    StringBuilder text = first;
                    int length = 0;
                    if (raw.bits() % 2 == 0) {
                        if (raw.bits() % 4 == 0) {
                            text = new StringBuilder();
                        }
                        length = text.append("even").toString().length();
                    }
                    return first.toString() + length;
                }))
                .isTrue();
    }

    @Test
    void anUnusedExpressionBeforeOrWithinARegionStillFails() throws Exception {
        assertThat(isMerged(raw -> {
                    int unused = 1 / (raw.bits() % 500);
                    return raw.count() == null ? 0 : raw.count();
                }))
                .isFalse();
        assertThat(isMerged(raw -> {
                    int unused = raw.count() == null ? 0 : 1 / (raw.bits() % 100);
                    return raw.bits() + 1;
                }))
                .isFalse();
    }

    @Test
    void aFunctionThatNeedsTheConstantsOfItsBranchesGetsMorePaths() throws Exception {
        SerializableFunction<Raw, Pair<BigDecimal, Integer>> function = raw -> {
            int bits = raw.bits();
            RoundingMode mode = (bits & 1) != 0 ? RoundingMode.UP : RoundingMode.DOWN;
            int sum = ((bits & 2) != 0 ? 1 : 2) + ((bits & 4) != 0 ? 3 : 5) + ((bits & 8) != 0 ? 7 : 11);
            String first = raw.day().split((bits & 1) != 0 ? "-" : "0")[0];
            return Pair.of(BigDecimal.valueOf(bits, 2).setScale(1, mode), sum + first.length());
        };
        assertThat(chosen(ROWS, function)).isEqualTo(Pair.of(Branches.MANY_PATHS, 0));
    }

    @Test
    void rowsThatARegionDeclinesAreCalled() throws Exception {
        List<Raw> rows = new ArrayList<>(ROWS);
        for (String odd : List.of("1x", "+5", "99999999999", "\u0663")) {
            rows.add(new Raw(1, "a", odd, "2027-01-08", 1L));
        }
        rows.add(new Raw(1, "a", null, "2027-02-30", 1L));
        assertThat(chosen(rows, MergedBranchesTest::clean)).isEqualTo(Pair.of(Branches.MERGED, 3));
    }

    @Test
    void onlyStringsThatCannotBeNumbersGoToTheHandler() throws Exception {
        List<Raw> rows = Stream.of("N/A", "n/a", "", ".", "MISSING", "Inf", "Na", "NaN", "-Infinity", " NaN ", "1.5")
                .map(number -> new Raw(0, "", number, "", 0L))
                .toList();
        SerializableFunction<Raw, Double> function = raw -> {
            try {
                return Double.parseDouble(raw.number());
            } catch (IllegalStateException e) {
                return -1.0;
            } catch (IllegalArgumentException e) {
                return -2.0;
            } catch (RuntimeException e) {
                return -3.0;
            }
        };
        assertThat(chosen(rows, function).value()).isZero();
        assertThat(TestColumns.isVectorized(ROWS, function)).isTrue();
    }

    @Test
    void aHandlerThatReadsTheExceptionIsCalled() throws Exception {
        assertThat(TestColumns.isVectorized(ROWS, raw -> {
                    try {
                        return new BigDecimal(raw.number()).toString();
                    } catch (NumberFormatException e) {
                        return e == null ? "none" : "bad";
                    }
                }))
                .isFalse();
    }
}
