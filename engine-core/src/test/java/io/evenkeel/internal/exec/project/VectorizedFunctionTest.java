package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A function that is evaluated on vectors returns what calling it does, or gives up. */
@SuppressWarnings("NullAway") // components may be null
final class VectorizedFunctionTest {
    private static final BigDecimal RATE = new BigDecimal("0.19");
    private static final Comparator<Version> NEWEST = Comparator.comparingInt(
                    (Version version) -> (int) version.id() % 2)
            .reversed()
            .thenComparingLong(Version::id);
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    enum Size {
        SMALL,
        LARGE
    }

    static final class Total {
        String label = "none";
        long units;
        boolean isPaid;
        char grade;
        float weight;
        BigDecimal amount;

        Total plus(long more) {
            units += more;
            return this;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Total && toString().equals(other.toString());
        }

        @Override
        public int hashCode() {
            return toString().hashCode();
        }

        @Override
        public String toString() {
            return Arrays.asList(label, units, isPaid, grade, weight, amount).toString();
        }
    }

    record Version(long id, String note, BigDecimal amount, Instant time, Integer rank) {}

    record Sale(
            int quantity,
            long id,
            double weight,
            boolean isPaid,
            BigDecimal price,
            BigDecimal discount,
            Instant time,
            LocalDate day,
            String shop,
            String code,
            Version old,
            Version changed) {}

    private static final class Broken {
        static final BigDecimal RATE = new BigDecimal("none".trim());
    }

    private static Version version(Random random) {
        return new Version(
                random.nextLong(),
                random.nextInt(4) == 0 ? null : "é" + random.nextInt(),
                random.nextInt(4) == 0 ? null : BigDecimal.valueOf(random.nextInt(), 2),
                Instant.ofEpochMilli(random.nextInt()),
                random.nextBoolean() ? null : random.nextInt());
    }

    private static List<Sale> sales(long seed) {
        Random random = new Random(seed);
        double[] weights = {0.0, -0.0, Double.NaN, 2.5, -1e300, Double.POSITIVE_INFINITY};
        return IntStream.range(0, 1_500)
                .mapToObj(row -> new Sale(
                        random.nextInt(19) - 9,
                        random.nextLong(),
                        weights[random.nextInt(weights.length)],
                        random.nextBoolean(),
                        BigDecimal.valueOf(5L * random.nextInt(-2_000, 2_000), row < 700 ? 2 : random.nextInt(4)),
                        random.nextInt(3) == 0
                                ? null
                                : BigDecimal.valueOf(random.nextInt(1, 9) * (random.nextBoolean() ? 1L : -1L), 1),
                        Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000)),
                        LocalDate.ofEpochDay(20_000L + random.nextInt(400)),
                        random.nextInt(9) == 0 ? null : "shöp" + random.nextInt(9),
                        "c" + random.nextLong(),
                        version(random),
                        random.nextBoolean() ? null : version(random)))
                .toList();
    }

    private static void assertVectorized(List<SerializableFunction<Sale, ?>> functions) {
        Seeds.each("VectorizedFunctionTest", 1, seed -> {
            List<Sale> sales = sales(seed);
            ColumnRows rows = columns(sales);
            for (SerializableFunction<Sale, ?> function : functions) {
                assertThat(isVectorized(sales, rows, function))
                        .as("function %d", functions.indexOf(function))
                        .isTrue();
            }
        });
    }

    private static BigDecimal net(Sale sale) {
        BigDecimal gross = sale.price().multiply(BigDecimal.valueOf(sale.quantity()));
        return sale.discount() == null ? gross : gross.subtract(sale.discount());
    }

    @Test
    void decimalsKeepTheirValuesAndScales() {
        assertVectorized(List.of(
                VectorizedFunctionTest::net,
                sale -> net(sale).multiply(RATE).add(BigDecimal.TEN).negate(),
                sale -> Pair.of(sale.price().abs(), BigDecimal.valueOf(sale.quantity(), 3)),
                sale -> Pair.of(sale.price().movePointRight(2), sale.price().movePointLeft(sale.quantity())),
                sale -> Pair.of(sale.price().longValue(), net(sale).doubleValue()),
                sale -> sale.price().compareTo(net(sale)),
                sale -> Pair.of(
                        new BigDecimal(sale.quantity()),
                        sale.price().movePointRight(9).intValue()),
                sale -> Pair.of(
                        net(sale).divide(BigDecimal.valueOf(100)), sale.price().divide(BigDecimal.ONE)),
                sale -> sale.price().setScale(0, RoundingMode.UP).intValueExact(),
                sale -> sale.price().setScale(5)));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNNECESSARY")
    void decimalsAreRounded(RoundingMode mode) {
        assertVectorized(List.of(
                sale -> sale.price().setScale(1, mode),
                sale -> sale.discount() == null ? null : sale.price().divide(sale.discount(), mode),
                sale -> sale.discount() == null ? null : sale.price().divide(sale.discount(), 1, mode)));
    }

    @Test
    void numbersWrapAroundAndCompareAsInJava() {
        assertVectorized(List.of(
                sale -> (int) sale.id() * 31 + sale.quantity() / 2 - sale.quantity() % 4,
                sale -> sale.id() * sale.quantity() - sale.id() / 7 + Math.max(sale.id() % 5, 0),
                sale -> Pair.of((long) (sale.weight() * sale.quantity()), (int) (sale.weight() / 2 + 1)),
                sale -> sale.weight() < sale.quantity() ? 1 : sale.weight() >= sale.quantity() ? 2 : 3,
                sale -> Pair.of(-sale.id() + Math.abs(-sale.quantity()), -Math.abs(sale.weight())),
                sale -> Math.floorDiv(sale.id(), 7)
                        + Math.floorMod(sale.quantity(), 4)
                        + Math.floorDiv(sale.quantity(), 2),
                sale -> Pair.of(
                        Math.floor(sale.weight()) + 2 * Math.ceil(sale.weight()), Math.log(Math.sqrt(sale.weight()))),
                sale -> Pair.of(Math.min(sale.weight(), 0.0), Math.max(sale.weight(), -0.0)),
                sale -> sale.old().rank() == null ? -1L : sale.old().rank() + 1L));
    }

    @Test
    void comparatorsAreFollowed() {
        assertVectorized(List.of(
                sale -> sale.changed() == null || NEWEST.compare(sale.old(), sale.changed()) > 0
                        ? sale.old().id()
                        : sale.changed().id(),
                sale -> Comparator.comparing((BigDecimal amount) -> amount.abs(), Comparator.reverseOrder())
                        .compare(sale.price(), net(sale))));
    }

    private static Duration age(Sale sale) {
        return Duration.between(sale.old().time(), sale.time());
    }

    @Test
    void timestampsAreSplitInAnyZone() {
        assertVectorized(List.of(
                sale -> LocalDate.ofInstant(sale.time(), ZoneOffset.UTC),
                sale -> LocalDateTime.ofInstant(sale.time(), BERLIN),
                sale -> sale.time().atZone(ZoneId.of("Asia/Kathmandu")).toLocalDate(),
                sale -> Pair.of(
                        sale.time().atZone(BERLIN).getHour(),
                        sale.time().atOffset(ZoneOffset.ofHoursMinutes(-3, -30)).getMinute()),
                sale -> Pair.of(
                        sale.time().truncatedTo(ChronoUnit.HOURS), sale.time().truncatedTo(ChronoUnit.DAYS)),
                sale -> sale.time().toEpochMilli() - sale.time().getEpochSecond(),
                sale -> sale.time().getEpochSecond() < 0
                        ? null
                        : sale.time().atZone(BERLIN).getDayOfWeek(),
                sale -> Pair.of(
                        age(sale), Pair.of(age(sale).toMillis(), age(sale).toSeconds())),
                sale -> Pair.of(
                        age(sale).toMinutes(),
                        Pair.of(age(sale).toHours(), age(sale).toDays())),
                sale -> Pair.of(
                        sale.time().plus(age(sale)).plusSeconds(sale.quantity()),
                        sale.time().minus(Duration.ofMillis(1_500)).minusSeconds(2)),
                sale -> ChronoUnit.DAYS.between(LocalDate.of(2025, 1, 1), sale.day())));
    }

    @Test
    void callsOnDatesAreMemoizedWithinLargerExpressions() {
        assertVectorized(List.of(
                sale -> Pair.of(YearMonth.from(sale.day()).toString(), net(sale)),
                sale -> sale.day().plusMonths(1).getMonthValue() + sale.id(),
                sale -> sale.day().get(IsoFields.QUARTER_OF_YEAR) + sale.id(),
                sale -> sale.day().isLeapYear() ? sale.day().atStartOfDay() : null,
                sale -> sale.code().concat("/").concat(sale.day().toString())));
    }

    @Test
    void branchesChooseBetweenColumnsConstantsAndRecords() {
        assertVectorized(List.of(
                sale -> sale.changed() == null ? sale.old() : sale.changed(),
                sale -> sale.isPaid()
                        ? sale.old()
                        : new Version(sale.id(), sale.shop(), sale.discount(), null, sale.quantity()),
                sale -> sale.shop() == null ? "none" : sale.shop(),
                sale -> net(sale).compareTo(BigDecimal.TEN) > 0
                        ? "large"
                        : sale.code().endsWith("1") ? "odd" : null,
                sale -> sale.time().isAfter(sale.old().time()) ? Size.LARGE : Size.SMALL,
                sale -> sale.quantity() == 0 ? 0 : 100 / sale.quantity()));
    }

    private static Pair<String, BigDecimal> graded(Sale sale) {
        String digits = sale.code().substring(1).trim();
        BigDecimal taxed = net(sale).multiply(RATE).setScale(2, RoundingMode.HALF_UP);
        if (digits.startsWith("-") && taxed.compareTo(BigDecimal.ZERO) < 0) {
            return Pair.of(digits.substring(1), taxed.negate());
        } else if (digits.endsWith("7")) {
            return Pair.of(digits, taxed);
        }
        return Pair.of(taxed.compareTo(BigDecimal.TEN) > 0 ? digits : "small", taxed.add(RATE));
    }

    @Test
    void theValuesOfEarlierTestsAreReused() {
        assertVectorized(List.of(VectorizedFunctionTest::graded, sale -> {
            int month = YearMonth.from(sale.day()).getMonthValue();
            return month > 6 ? (sale.isPaid() ? month * 2 : month) : sale.quantity() > month ? -month : 0;
        }));
    }

    @Test
    void switchesAndComparisonsOfStringsAreBranches() {
        assertVectorized(List.of(
                sale -> switch (sale.quantity()) {
                    case -1, 2 -> "a";
                    case 0, 3 -> sale.shop();
                    default -> sale.code();
                },
                sale -> switch (sale.quantity() * 1_000) {
                    case -9_000 -> net(sale);
                    case 5_000 -> RATE;
                    default -> null;
                },
                sale -> switch (Objects.requireNonNullElse(sale.shop(), "BB")) {
                    case "shöp1", "Aa" -> 1;
                    case "shöp2" -> 2;
                    default -> 3;
                }, // "Aa" has the hash of "BB"
                sale -> Objects.equals(sale.old().note(), sale.shop()),
                sale -> sale.shop() != null
                        && sale.shop().substring(4).equals(sale.code().substring(3, 4))));
    }

    @Test
    void enumsAreComparedByTheirOrdinals() throws Exception {
        List<Pair<DayOfWeek, Size>> rows = IntStream.range(0, 900)
                .mapToObj(row -> Pair.of(DayOfWeek.of(1 + row % 7), row % 5 == 0 ? null : Size.values()[row % 2]))
                .toList();
        List<SerializableFunction<Pair<DayOfWeek, Size>, ?>> functions = List.of(
                row -> switch (row.key()) {
                    case SATURDAY, SUNDAY -> row.key().name();
                    case MONDAY -> Size.LARGE.toString();
                    default -> "other";
                },
                row -> Pair.of(row.value() != Size.SMALL, Size.LARGE.equals(row.value())),
                row -> row.value() == null ? null : Size.valueOf(row.value().toString()));
        for (var function : functions) {
            assertThat(isVectorized(rows, function))
                    .as("function %d", functions.indexOf(function))
                    .isTrue();
        }
    }

    private static Total total(Sale sale) {
        Total total = new Total().plus(sale.quantity());
        Total other = new Total().plus(5);
        (sale.isPaid() ? total : other).plus(other.units).label = sale.shop();
        if (sale.discount() != null) {
            total.amount = net(sale);
            total.isPaid = sale.quantity() > 0;
        }
        return total;
    }

    @Test
    void localBeansAndStringBuildersAreNotCreated() {
        assertVectorized(List.of(
                VectorizedFunctionTest::total,
                sale -> Pair.of(sale.id(), sale.quantity() == 0 ? null : new Total().plus(sale.id())),
                sale -> {
                    StringBuilder text = new StringBuilder().append(sale.shop()).append('/');
                    return Pair.of(text.toString(), text.append(sale.day()).toString());
                }));
    }

    @Test
    @SuppressWarnings("UnnecessaryStringBuilder") // the builder is under test
    void charactersAndBooleansAreAppended() {
        assertVectorized(List.of(sale -> new StringBuilder()
                .append(sale.code().charAt(2))
                .append(sale.shop() == null ? '?' : sale.shop().charAt(1))
                .append(sale.isPaid())
                .toString()));
    }

    @Test
    void aBeanThatIsReturnedTwiceStaysAnObject() {
        ColumnRows rows = columns(sales(1));
        SerializableFunction<Object, Object> twice = sale -> {
            Total total = total((Sale) sale);
            return Pair.of(total, total);
        };

        assertThat(rows.records().computed(twice, rows.columns().length)).isEmpty();
    }

    @Test
    void itGivesUpWhereTheFunctionFailsOrItsResultsDoNotFit() throws Exception {
        List<SerializableFunction<Sale, ?>> functions = List.of(
                sale -> sale.price().add(sale.discount()),
                sale -> 100 / sale.quantity(),
                sale -> Pair.of(100 / sale.quantity(), net(sale)).value(),
                sale -> sale.price().setScale(0),
                sale -> BigDecimal.valueOf(sale.id()),
                sale -> sale.price().movePointRight(17),
                sale -> sale.price().setScale(-1, RoundingMode.UP),
                sale -> sale.day().withDayOfMonth(31),
                sale -> sale.code().repeat(sale.quantity()),
                sale -> new StringBuilder().append(sale.code()).reverse().toString(),
                sale -> Size.valueOf(sale.code()),
                sale -> sale.time().plusSeconds(sale.id()),
                sale -> sale.code().concat("\uD83D").concat("\uDE00"),
                sale -> sale.isPaid() ? sale.old() : sale.changed());
        List<Sale> sales = sales(1);
        for (SerializableFunction<Sale, ?> function : functions) {
            assertThat(isVectorized(sales, function))
                    .as("function %d", functions.indexOf(function))
                    .isFalse();
        }
    }

    @Test
    void aClassIsInitializedOnlyIfARowReachesIt() throws Exception {
        assertVectorized(List.of(
                sale -> sale.quantity() < 99 ? net(sale) : Broken.RATE,
                sale -> sale.quantity() > 99 ? Broken.RATE : net(sale)));
        assertThatThrownBy(() -> isVectorized(sales(1), sale -> sale.quantity() > 5 ? Broken.RATE : net(sale)))
                .isInstanceOf(ExceptionInInitializerError.class);
    }

    @Test
    void theColumnsOfRowsAreReadAndChanged() throws Exception {
        Schema schema = Schema.of(List.of(
                new Schema.Column("price", ColumnType.decimal(9, 3)),
                new Schema.Column("units", ColumnType.of(Integer.class))));
        List<Row> rows = sales(2).stream()
                .map(sale -> Row.of(schema, sale.discount(), sale.quantity()))
                .toList();

        assertThat(isVectorized(rows, row -> row.get("price", BigDecimal.class)))
                .isTrue();
        assertThat(isVectorized(
                        rows,
                        row -> row.with("size", ColumnType.STRING, row.getInt("units") > 0 ? "large" : null)
                                .with("units", 0)
                                .with("units", row.getInt("units") + 1)
                                .rename("units", "more")
                                .with("price", BigDecimal.valueOf(row.getInt("units"), 3))
                                .select("price", "more", "size")))
                .isTrue();
        assertThat(isVectorized(rows, row -> row.with("price", BigDecimal.valueOf(row.getInt("units")))))
                .as("rescaled")
                .isTrue();
        assertThat(isVectorized(
                        rows,
                        row -> row.getDecimal("price") == null
                                ? BigDecimal.ZERO
                                : row.getDecimal("price").multiply(BigDecimal.valueOf(row.getInt("units")))))
                .isTrue();
    }

    /** The tests are compiled without {@code invokedynamic} for strings, unlike most programs. */
    @Test
    @SuppressWarnings("unchecked") // as the source declares it
    void thePlusOfStringsJoinsTheirBytes(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Label.java"), """
        import io.evenkeel.function.SerializableFunction;
        import io.evenkeel.record.Pair;
        import java.time.LocalDate;
        public record Label() implements SerializableFunction<Pair<String, LocalDate>, String> {
            public String apply(Pair<String, LocalDate> row) {
                return "<" + row.key() + row.value() + '|' + (row.value().getMonthValue() + 2) / 3;
            }
        }
        """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            var label = (SerializableFunction<Pair<String, LocalDate>, String>)
                    loader.loadClass("Label").getConstructor().newInstance();

            assertThat(isVectorized(
                            sales(3).stream()
                                    .map(sale -> Pair.of(sale.shop(), sale.day()))
                                    .toList(),
                            label))
                    .isTrue();
        }
    }

    static List<SerializablePredicate<Object>> earlierFilters() {
        return List.of(
                row -> ((Sale) row).discount() != null,
                row -> ((Sale) row).discount() != null
                        && ((Sale) row).code().contains("1")
                        && !((Sale) row).day().isLeapYear());
    }

    @ParameterizedTest
    @MethodSource("earlierFilters")
    void aFilterOnAnExpressionBecomesASelectionOfTheRowsThatEarlierOnesLeave(SerializablePredicate<Object> first)
            throws Exception {
        List<Sale> sales = sales(4);
        ColumnRows rows = columns(sales);
        SerializablePredicate<Object> second =
                row -> ((Sale) row).price().multiply(((Sale) row).discount()).compareTo(RATE) > 0;
        List<Object> expected = new ArrayList<>();
        for (Sale sale : sales) {
            if (first.test(sale) && second.test(sale)) {
                expected.add(sale);
            }
        }

        for (SerializablePredicate<Object> filter : List.of(first, second)) {
            rows = Prefilter.of(rows, filter).orElseThrow().apply(rows);
            assertThat(rows.steps()).allMatch(RowWork.Step::isSelection);
        }
        List<Object> passed = new ArrayList<>();
        rows.push(passed::add);
        assertThat(passed).isNotEmpty().isEqualTo(expected);
        assertThat(ColumnWork.withoutKeys(rows, RowWork.ofSteps(rows.steps()))
                        .orElseThrow()
                        .takes(rows))
                .as("needs no new plan for the next batch")
                .isTrue();
    }

    @Test
    void plainArithmeticOnPrimitivesIsVectorized() {
        RecordLoops rows = TestColumns.columns(List.of(1L)).records();
        List<SerializableFunction<Long, ?>> functions =
                List.of(number -> 0.5 / number, number -> 7 / number, number -> number > 1 ? number * 7 : 0);

        assertThat(functions)
                .map(function -> VectorizedFunction.paysToStore(
                        rows.form(),
                        function,
                        rows.computed(Projections.untyped(function), 1).orElseThrow()))
                .containsExactly(true, false, false);
    }

    @Test
    void bitOperatorsMaskTheirDistancesAndKeepSigns() {
        assertVectorized(List.of(
                sale -> Pair.of(sale.id() << sale.quantity(), (long) ((int) sale.id() << sale.quantity())),
                sale -> Pair.of(sale.id() >> sale.quantity(), (long) ((int) sale.id() >> sale.quantity())),
                sale -> Pair.of(sale.id() >>> sale.quantity(), (long) ((int) sale.id() >>> sale.quantity())),
                sale -> Pair.of((sale.id() & -256) | 3, ~sale.quantity() ^ (int) sale.id())));
    }
}
