package io.evenkeel.testing.stored;

import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * JDK values as {@code src/test/stored} holds them, in Kryo's formats with and without a marker. Never change them, nor
 * the names and fields of the classes here.
 */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete"}) // such values are stored
public final class JdkValues {

    private JdkValues() {}

    /** A subclass of a collection with a field of its own. */
    public static final class Tagged extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        private final String tag;

        Tagged(String tag) {
            this.tag = tag;
            add("element");
        }

        public String tag() {
            return tag;
        }
    }

    public static List<Object> rows() {
        TreeSet<String> descending = new TreeSet<>(Comparator.reverseOrder());
        descending.addAll(List.of("a", "b"));
        List<Object> values = List.of(
                new Timestamp(1_700_000_000_123L),
                new java.sql.Date(86_400_000L),
                new ConcurrentHashMap<>(Map.of("k", 1)),
                new ConcurrentSkipListSet<>(List.of(2, 1)),
                new CopyOnWriteArrayList<>(List.of("x")),
                descending,
                EnumSet.of(DayOfWeek.FRIDAY),
                Locale.CANADA_FRENCH,
                new UUID(1, 2),
                ZonedDateTime.of(2024, 7, 1, 0, 0, 0, 0, ZoneId.of("Europe/Zurich")),
                new AbstractMap.SimpleEntry<>("k", 1),
                List.of(1, 2, 3),
                Optional.of("o"),
                Collections.unmodifiableMap(new HashMap<>(Map.of("u", 2))),
                new StoredRows.Point(1, 2),
                new Tagged("tag"));
        List<Object> rows = new ArrayList<>(values);
        values.forEach(value -> rows.add(new StoredRows.Visit(1, value)));
        return rows;
    }
}
