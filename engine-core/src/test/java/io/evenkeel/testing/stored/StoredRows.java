package io.evenkeel.testing.stored;

import io.evenkeel.aggregate.Statistics;
import io.evenkeel.internal.exec.aggregate.LongCombiner.Kind;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Rows of every kind that can be stored. What {@code src/test/stored} holds was written from them: rows and partitions are
 * added at the end, and never changed; nor are the names and members of the classes here, which stand in the files.
 */
@SuppressWarnings({
    "NullAway", // null is a value like others, and generics can't say so
    "ArrayRecordComponent" // such records are stored too
})
public final class StoredRows {

    private StoredRows() {}

    /** A constant with a body has a class of its own. */
    public enum Colour {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "green";
            }
        }
    }

    public record Point(int x, double y) {}

    /** Components by codecs of their own, by such that are chosen for each value, and with nothing in them. */
    public record Order(
            long id,
            @Nullable String customer,
            Colour colour,
            @Nullable Point place,
            Point[] way,
            int[] amounts,
            @Nullable Object note,
            List<Object> lines,
            Optional<Integer> rank,
            char sort,
            boolean paid) {}

    /** Names a class of the engine that has moved to another package since it was stored. */
    public record Total(Kind kind, long total) {}

    /** No record: a serialiser takes it. */
    public static final class Visit implements Serializable {

        private static final long serialVersionUID = 1;

        private final int page;
        private final @Nullable Object from;

        public Visit(int page, @Nullable Object from) {
            this.page = page;
            this.from = from;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Visit that && page == that.page && Objects.equals(from, that.from);
        }

        @Override
        public int hashCode() {
            return page;
        }

        @Override
        public String toString() {
            return "Visit[" + page + ", " + from + "]";
        }
    }

    /**
     * A partition for each codec: rows that it takes, then a null, from which on the codec that takes any value writes what
     * the codec of each row is.
     */
    public static List<List<Object>> codecs() {
        return rowsOfCodecs().stream()
                .map(rows -> {
                    List<Object> twice = new ArrayList<>(rows);
                    twice.add(null);
                    twice.addAll(rows);
                    return twice;
                })
                .toList();
    }

    private static List<List<Object>> rowsOfCodecs() {
        return List.of(
                List.of(true, false),
                List.of((byte) 1, Byte.MIN_VALUE),
                List.of((short) 2, Short.MIN_VALUE),
                List.of('a', '\uffff'),
                List.of(0, 1, -2, Integer.MAX_VALUE),
                List.of(0L, 3L, Long.MIN_VALUE),
                List.of(1.5f, -0.0f, Float.NaN),
                List.of(2.5, -0.0, Double.NaN, Double.NEGATIVE_INFINITY),
                List.of("", "a", "Zürich \u65e5\u672c \ud83d\ude00 \0", "long".repeat(100)),
                List.of(new byte[0], new byte[] {1, -1}),
                List.of(new UUID(1, -2), new UUID(Long.MIN_VALUE, 0)),
                List.of((Object) new boolean[] {true, false}),
                List.of(new short[] {1, -1}),
                List.of(new char[] {'b'}),
                List.of(new int[] {1, -1}, new int[0]),
                List.of(new long[] {1, -1}),
                List.of(new float[] {0.5f}),
                List.of(new double[] {0.25, Double.POSITIVE_INFINITY}),
                List.of(LocalDate.of(2024, 2, 29), LocalDate.of(-44, 3, 15)),
                List.of(LocalDateTime.of(1969, 12, 31, 23, 59, 59, 999_999_999)),
                List.of(Instant.EPOCH.minusNanos(1), Instant.ofEpochSecond(1_700_000_000, 7)),
                List.of(Duration.ofSeconds(-5, 6)),
                List.of(BigInteger.TWO.pow(100), BigInteger.ONE.negate()),
                List.of(new BigDecimal("1.00"), new BigDecimal("-1E+9")),
                List.of(List.of(1, 2), new ArrayList<>(Arrays.asList("a", null, 2L)), List.of()),
                List.of(Set.of(1), Set.of("b")),
                List.of(Map.of("k", 1), Map.of(2, List.of("v"))),
                List.of(Optional.of("o"), Optional.empty()),
                List.of(
                        new Visit(1, "b"),
                        new Visit(2, null),
                        new Visit(3, Pair.of(4, Colour.RED)),
                        new TreeMap<>(Map.of("t", 1))),
                List.of(Colour.RED, Colour.GREEN),
                List.of(new String[] {"a", null}, new String[0]),
                List.of((Object) new Object[] {"a", 1, null, new Object[] {2L}}),
                List.of((Object) new Point[][] {{new Point(1, 2)}, {null}}),
                List.of(
                        LocalTime.of(1, 2, 3, 4),
                        ZonedDateTime.of(2024, 7, 1, 0, 0, 0, 0, ZoneId.of("Europe/Zurich"))));
    }

    /** Records, also of the engine's, whose components have codecs that are chosen for each partition. */
    public static List<List<Object>> records() {
        return List.of(
                List.of(new Point(1, -0.5), new Point(0, 0)),
                List.of(order(1, null), order(2, "note"), order(3, new Point(5, 6)), order(4, Pair.of(1, List.of(2)))),
                List.of(Pair.of("a", 1L), Pair.of("b", 2L), Pair.of(null, 3L)),
                List.of(Pair.of(new Point(1, 2), Pair.of(1, Pair.of(2L, Pair.of("deep", Pair.of('d', 5)))))),
                List.of(Pair.of(1, "a"), Pair.of("other", 2.0)),
                List.of(new Groups.OfTwo<>(List.of(1, 2), List.of("a"))),
                List.of(new Groups.OfThree<>(List.of(1), List.of(), List.of(Colour.GREEN))),
                List.of(new Groups.OfFour<>(List.of(1), List.of(2), List.of(3), List.of(4))),
                List.of(new Statistics(3, 6, 2, 1, 1, 3)),
                List.of(Kind.SUM),
                List.of((Object) new Kind[] {Kind.MIN, null}),
                List.of(new Total(Kind.MAX, 4)));
    }

    private static Order order(long id, @Nullable Object note) {
        return new Order(
                id,
                id % 2 == 0 ? null : "c" + id,
                id % 2 == 0 ? Colour.RED : Colour.GREEN,
                id == 1 ? null : new Point((int) id, id / 2.0),
                new Point[] {new Point(1, id)},
                new int[] {1, (int) id},
                note,
                Arrays.asList(id, "line", null),
                id == 3 ? Optional.empty() : Optional.of((int) id),
                (char) ('a' + id),
                id % 2 == 0);
    }

    /** What only a serialiser takes: for Java's, and for Kryo with numbers in place of the names of these classes. */
    public static List<List<Object>> serialized() {
        Map<String, Object> ordered = new LinkedHashMap<>();
        ordered.put("z", new Visit(5, Colour.GREEN));
        return List.of(List.of(
                new Visit(1, "b"),
                new Visit(2, new Visit(3, ordered)),
                new Visit(4, new ArrayDeque<>(List.of(1)).peek()),
                new TreeMap<>(Map.of("t", new Visit(6, DayOfWeek.FRIDAY))),
                new Visit(7, Kind.COUNT)));
    }

    /** Pairs with keys of every kind that a hash decides the bucket of. */
    public static List<Pair<Object, Object>> buckets() {
        List<Object> keys = new ArrayList<>(Arrays.asList(null, Colour.RED, Colour.GREEN, DayOfWeek.MONDAY));
        keys.addAll(List.of(Kind.SUM, Kind.MIN, Kind.MAX, new Total(Kind.SUM, 1), new Total(Kind.MAX, 2)));
        for (int i = 0; i < 6; i++) {
            keys.addAll(List.of(
                    i,
                    (long) i,
                    (short) i,
                    (byte) i,
                    (char) i,
                    i / 4.0,
                    i / 4f,
                    i % 2 == 0,
                    "key" + i,
                    "k".repeat(i * 7)));
            keys.addAll(
                    List.of(new UUID(i, 1), BigInteger.TEN.pow(i), new BigDecimal(i + ".50"), LocalDate.ofEpochDay(i)));
            keys.addAll(
                    List.of(Instant.ofEpochSecond(i, i), LocalDateTime.of(2024, 1, 1, i, 0), Duration.ofSeconds(i)));
            keys.addAll(List.of(List.of(i, "l"), Set.of(i, "s"), Map.of(i, "m"), Optional.of(i), new Point(i, i)));
            keys.addAll(List.of(
                    new byte[] {(byte) i}, new long[] {i}, new String[] {"a" + i}, Pair.of(i, "p"), new Visit(i, "v")));
        }
        List<Pair<Object, Object>> pairs = new ArrayList<>();
        keys.forEach(key -> pairs.add(Pair.of(key, pairs.size())));
        return pairs;
    }
}
