package io.evenkeel.testing;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Java type with values that are hard to write and read back.
 *
 * @param type its name in source code
 * @param sql the type of an H2 column that holds the values; empty if there is none
 */
public record SampleColumn(String type, String sql, List<?> hard, Function<Random, ?> ordinary) {

    /** An enum whose names look like other values. */
    public enum Word {
        NULL,
        NA,
        TRUE {
            @Override
            public String toString() {
                return "yes";
            }
        }
    }

    /** A generic nested record. */
    public record Box<T>(T content, Optional<Double> weight) {}

    private static final List<String> STRINGS = List.of(
            "",
            " ",
            " a ",
            "null",
            "NULL",
            "NA",
            "\\N",
            "007",
            "1.250",
            "1,5",
            "1e3",
            "NaN",
            "true",
            "\"",
            "a\"b",
            "a\\",
            "\\\"",
            "'a'",
            "a,b",
            "a;b;c",
            "a|b",
            "a\tb",
            "a\nb",
            "\r",
            "\r\n",
            "#",
            "# a",
            "---",
            "Total",
            "sep=;",
            "{",
            "\uFEFFa",
            "\u0000",
            "é😀",
            "2026-01-31",
            "1/2/2026");
    private static final List<Double> DOUBLES = List.of(
            Double.NaN,
            -0.0,
            0.0,
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY,
            Double.MIN_VALUE,
            Double.MAX_VALUE,
            1.125,
            1e7,
            0.1 + 0.2);
    private static final List<LocalDate> DATES = List.of(
            LocalDate.of(1, 1, 1),
            LocalDate.of(0, 2, 29),
            LocalDate.of(-4000, 3, 1),
            LocalDate.of(1582, 10, 10),
            LocalDate.of(9999, 12, 31),
            LocalDate.of(200_000, 1, 1));

    /** Returns a random value; null among them unless the type is primitive or an optional. */
    public @Nullable Object next(Random random) {
        boolean isNullable = !type.matches("[a-z]+|Optional.*");
        if (isNullable && random.nextInt(6) == 0) {
            return null;
        }
        return hard.isEmpty() || random.nextBoolean() ? ordinary.apply(random) : hard.get(random.nextInt(hard.size()));
    }

    /** Returns the scalar types, which the columnar readers take. Times have no digits below the given number of nanoseconds. */
    public static List<SampleColumn> scalars(int nanos) {
        List<LocalTime> times = List.of(
                LocalTime.MIDNIGHT,
                LocalTime.of(12, 30),
                LocalTime.of(23, 59, 59, 1_000_000_000 - nanos),
                LocalTime.ofNanoOfDay(nanos));
        List<LocalDateTime> locals =
                DATES.stream().flatMap(date -> times.stream().map(date::atTime)).toList();
        Function<Random, Instant> instant =
                random -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1000) * (long) nanos);
        List<SampleColumn> columns = new ArrayList<>();
        both(columns, "boolean", "Boolean", "BOOLEAN", List.of(), Random::nextBoolean);
        both(columns, "byte", "Byte", "TINYINT", List.of(Byte.MIN_VALUE), random -> (byte) random.nextInt());
        both(columns, "short", "Short", "SMALLINT", List.of(Short.MIN_VALUE), random -> (short) random.nextInt());
        both(columns, "int", "Integer", "INT", List.of(Integer.MIN_VALUE, 0), Random::nextInt);
        both(columns, "long", "Long", "BIGINT", List.of(Long.MIN_VALUE, Long.MAX_VALUE), Random::nextLong);
        // H2's floating-point columns have no negative zero.
        both(
                columns,
                "float",
                "Float",
                "VARCHAR",
                List.of(Float.NaN, -0f, Float.MIN_VALUE, Float.MAX_VALUE),
                Random::nextFloat);
        both(columns, "double", "Double", "VARCHAR", DOUBLES, Random::nextGaussian);
        both(
                columns,
                "char",
                "Character",
                "VARCHAR",
                List.of(' ', '"', ',', '\n', '\t', '#', '\\', '1', '\0'),
                random -> 'x');
        columns.addAll(List.of(
                new SampleColumn("String", "VARCHAR", STRINGS, random -> "s" + random.nextInt(9999)),
                new SampleColumn("Word", "VARCHAR", List.of(), random -> Word.values()[random.nextInt(3)]),
                new SampleColumn(
                        "BigInteger",
                        "NUMERIC(38)",
                        List.of(BigInteger.TEN.pow(37).negate()),
                        random -> new BigInteger(100, random)),
                new SampleColumn(
                        "BigDecimal",
                        "NUMERIC(30, 3)",
                        List.of(new BigDecimal("0.000"), new BigDecimal("1.250")),
                        random -> BigDecimal.valueOf(random.nextLong(), 3)),
                new SampleColumn("UUID", "UUID", List.of(new UUID(0, 0)), random -> new UUID(random.nextLong(), 1)),
                new SampleColumn("LocalDate", "DATE", DATES, random -> LocalDate.ofEpochDay(random.nextInt(30_000))),
                new SampleColumn(
                        "LocalTime", "TIME(9)", times, random -> LocalTime.ofSecondOfDay(random.nextInt(86_400))),
                new SampleColumn(
                        "LocalDateTime",
                        "TIMESTAMP(9)",
                        locals,
                        instant.andThen(time -> LocalDateTime.ofInstant(time, ZoneOffset.UTC))),
                new SampleColumn(
                        "Instant",
                        "TIMESTAMP(9) WITH TIME ZONE",
                        locals.stream()
                                .map(time -> time.toInstant(ZoneOffset.UTC))
                                .toList(),
                        instant),
                new SampleColumn(
                        "OffsetDateTime",
                        "TIMESTAMP(9) WITH TIME ZONE",
                        locals.stream()
                                .map(time -> time.atOffset(ZoneOffset.ofHours(-9)))
                                .toList(),
                        instant.andThen(time -> time.atOffset(ZoneOffset.UTC))),
                new SampleColumn(
                        "ZonedDateTime",
                        "VARCHAR",
                        List.of(ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Paris]")),
                        instant.andThen(time -> time.atZone(ZoneId.of("Asia/Kolkata")))),
                new SampleColumn(
                        "OffsetTime",
                        "VARCHAR",
                        List.of(),
                        random -> LocalTime.NOON.atOffset(ZoneOffset.ofHours(random.nextInt(9)))),
                new SampleColumn(
                        "Year", "VARCHAR", DATES.stream().map(Year::from).toList(), random -> Year.of(2026)),
                new SampleColumn(
                        "YearMonth",
                        "VARCHAR",
                        DATES.stream().map(YearMonth::from).toList(),
                        random -> YearMonth.of(2026, 1)),
                new SampleColumn("MonthDay", "VARCHAR", List.of(), random -> MonthDay.of(2, 1 + random.nextInt(29))),
                new SampleColumn(
                        "Duration", "VARCHAR", List.of(Duration.ZERO), random -> Duration.ofNanos(random.nextLong()))));
        return columns;
    }

    /** Returns the other types of single values. */
    @SuppressWarnings("JavaUtilDate") // beans have them
    public static List<SampleColumn> converted() {
        return List.of(
                new SampleColumn("byte[]", "VARBINARY", List.of(new byte[0], new byte[] {-1, 0}), random ->
                        new byte[] {(byte) random.nextInt()}),
                new SampleColumn(
                        "Optional<String>",
                        "VARCHAR",
                        STRINGS.stream().map(Optional::of).toList(),
                        random -> Optional.empty()),
                new SampleColumn(
                        "Optional<LocalDate>",
                        "DATE",
                        DATES.stream().map(Optional::of).toList(),
                        random -> Optional.empty()),
                new SampleColumn(
                        "OptionalInt", "INT", List.of(OptionalInt.empty()), random -> OptionalInt.of(random.nextInt())),
                new SampleColumn(
                        "OptionalLong",
                        "BIGINT",
                        List.of(OptionalLong.empty()),
                        random -> OptionalLong.of(random.nextLong())),
                new SampleColumn(
                        "OptionalDouble",
                        "DOUBLE PRECISION",
                        List.of(OptionalDouble.empty(), OptionalDouble.of(Double.NaN)),
                        random -> OptionalDouble.of(random.nextDouble())),
                new SampleColumn(
                        "Date", "TIMESTAMP(9) WITH TIME ZONE", List.of(), random -> new Date(1001L * random.nextInt())),
                new SampleColumn(
                        "java.sql.Timestamp",
                        "TIMESTAMP(9) WITH TIME ZONE",
                        List.of(),
                        random -> Timestamp.from(Instant.ofEpochSecond(random.nextInt(), 123_451_000))),
                new SampleColumn(
                        "java.sql.Date",
                        "DATE",
                        List.of(),
                        random -> java.sql.Date.valueOf(LocalDate.ofEpochDay(random.nextInt(30_000)))),
                new SampleColumn(
                        "java.sql.Time",
                        "TIME",
                        List.of(),
                        random -> Time.valueOf(LocalTime.of(12, random.nextInt(60)))));
    }

    /** Returns collections and nested rows. */
    public static List<SampleColumn> nested() {
        return List.of(
                new SampleColumn(
                        "int[]",
                        "INT ARRAY",
                        List.of(new int[0]),
                        random -> random.ints(3).toArray()),
                new SampleColumn(
                        "String[]", "VARCHAR ARRAY", List.of(), random -> new @Nullable String[] {"", null, "null"}),
                new SampleColumn(
                        "List<Long>",
                        "BIGINT ARRAY",
                        List.of(List.of(), Arrays.asList(null, 1L)),
                        random -> List.of(random.nextLong())),
                new SampleColumn(
                        "Set<Word>", "VARCHAR ARRAY", List.of(Set.of()), random -> Set.of(Word.TRUE, Word.NULL)),
                new SampleColumn(
                        "Optional<List<LocalDate>>",
                        "DATE ARRAY",
                        List.of(Optional.empty()),
                        random -> Optional.of(List.of(LocalDate.EPOCH))),
                new SampleColumn("double[][]", "", List.of(), random -> new double[][] {{}, {Double.NaN, -0.0}}),
                new SampleColumn(
                        "List<Optional<Double>>",
                        "",
                        List.of(List.of(Optional.empty())),
                        random -> DOUBLES.stream().map(Optional::of).toList()),
                new SampleColumn("SortedSet<String>", "", List.of(), random -> new TreeSet<>(STRINGS)),
                new SampleColumn(
                        "Map<String, List<? extends Integer>>",
                        "",
                        List.of(Map.of()),
                        random -> Map.of("", List.of(random.nextInt()))),
                new SampleColumn(
                        "TreeMap<LocalDate, Set<Word>>",
                        "",
                        List.of(),
                        random -> new TreeMap<>(Map.of(LocalDate.EPOCH, Set.of(Word.NA)))),
                new SampleColumn(
                        "Map<Word, Box<Integer>>",
                        "",
                        List.of(),
                        random -> Map.of(Word.TRUE, new Box<>(random.nextInt(), Optional.empty()))),
                new SampleColumn(
                        "Box<Box<Set<UUID>>>",
                        "",
                        List.of(),
                        random -> new Box<>(
                                new Box<>(Set.of(new UUID(1, 2)), Optional.of(Double.NaN)), Optional.empty())));
    }

    private static void both(
            List<SampleColumn> columns,
            String primitive,
            String boxed,
            String sql,
            List<?> hard,
            Function<Random, ?> ordinary) {
        columns.add(new SampleColumn(primitive, sql, hard, ordinary));
        columns.add(new SampleColumn(boxed, sql, hard, ordinary));
    }
}
