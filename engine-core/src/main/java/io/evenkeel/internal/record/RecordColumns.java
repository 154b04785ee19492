package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.ColumnName;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Maps the properties of a row class to columns, in every format. A component is named by its {@link ColumnName}, or
 * else by its own name. It matches the column with exactly that name or, failing that, the one that differs only in
 * case, blanks and punctuation. Two components that differ only in these match by exact name only. Immutable.
 */
public final class RecordColumns {

    /** Starts the advice for a primitive property without a value. */
    public static final String BOXED_TYPE_ADVICE = "to read it as null, declare the component with the boxed type, ";

    private static final int SHOWN = 50;
    private static final int SEVERAL = -1;

    private final List<Property> properties;
    private final List<String> names;
    private final Map<String, Integer> exact = new HashMap<>();
    private final boolean isBean;

    /** The components by their {@link #key}, computed on first use. Threads may race to set it, as the map is immutable. */
    private @Nullable Map<String, Integer> alike;

    private RecordColumns(RowClass rows) {
        this.properties = rows.properties();
        this.isBean = !rows.type().isRecord() && rows.schema().isEmpty();
        this.names = properties.stream().map(Property::column).toList();
        for (int i = 0; i < names.size(); i++) {
            Integer other = exact.put(names.get(i), i);
            if (other != null) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the components '" + properties.get(other).name() + "' and '"
                                + properties.get(i).name() + "' of "
                                + rows.type().getName() + " both map to the column '" + names.get(i) + "'");
            }
        }
    }

    private Map<String, Integer> alike() {
        Map<String, Integer> known = alike;
        if (known == null) {
            Map<String, Integer> byKey = new HashMap<>();
            for (int i = 0; i < names.size(); i++) {
                byKey.merge(key(names.get(i)), i, (one, another) -> SEVERAL);
            }
            for (int i = 0; isBean && i < names.size(); i++) {
                // JavaBeans call a field isActive "active".
                byKey.putIfAbsent(key(PropertyFinder.stem(names.get(i))), i);
            }
            byKey.put("", SEVERAL);
            known = Map.copyOf(byKey);
            alike = known;
        }
        return known;
    }

    /**
     * Returns the mapping of a row class.
     *
     * @throws EngineException if two components map to the same column
     */
    public static RecordColumns of(Class<?> type) {
        return of(RowClass.of(type));
    }

    /** Returns the mapping of a class that is already described. */
    public static RecordColumns of(RowClass rows) {
        return new RecordColumns(rows);
    }

    /** Returns the names of the columns that records are written to, in component order. */
    public List<String> names() {
        return names;
    }

    /** Returns the component whose name equals the column's exactly. */
    public OptionalInt exactly(String column) {
        Integer place = exact.get(column);
        return place == null ? OptionalInt.empty() : OptionalInt.of(place);
    }

    /** Returns the component that a column is read into, unless a column with a closer name exists. */
    public OptionalInt componentOf(String column) {
        OptionalInt exactly = exactly(column);
        return exactly.isPresent() ? exactly : loosely(column);
    }

    /** Returns the column with this name, or else the one that the component with this name is read from. */
    public Optional<String> resolve(String name, List<String> columns) {
        if (columns.contains(name)) {
            return Optional.of(name);
        }
        OptionalInt component = componentOf(name);
        int place = component.isPresent() ? findPresent(columns)[component.getAsInt()] : -1;
        return place < 0 ? Optional.empty() : Optional.of(columns.get(place));
    }

    /** Returns the only component whose name differs from the column's in just case, blanks and punctuation. */
    public OptionalInt loosely(String column) {
        int place = exact.containsKey(column) ? SEVERAL : alike().getOrDefault(key(column), SEVERAL);
        return place == SEVERAL ? OptionalInt.empty() : OptionalInt.of(place);
    }

    /**
     * Returns the column index of each component. Of columns with the same name, the first is used.
     *
     * @param columns the names of the available columns
     * @throws IllegalArgumentException if a component has no column, or more than one; the message starts with
     *     {@code no column …} or {@code several columns …}, so that the caller can prefix the owner of the columns
     */
    public int[] find(List<String> columns) {
        int[] found = findPresent(columns);
        for (int i = 0; i < found.length; i++) {
            if (found[i] < 0) {
                throw new IllegalArgumentException(missing(i, columns));
            }
        }
        return found;
    }

    /** Returns the error message for a component without a column. */
    public String missing(int place, List<String> columns) {
        return "no column '" + names.get(place) + "' for the " + properties.get(place) + "; its columns are "
                + shown(columns) + "; " + advice();
    }

    /** Like {@link #find}, but with -1 for a component that has no column. */
    public int[] findPresent(List<String> columns) {
        int[] found = new int[names.size()];
        Arrays.setAll(found, i -> columns.indexOf(names.get(i)));
        if (Arrays.stream(found).anyMatch(place -> place < 0)) {
            int[] near = near(columns, found);
            Arrays.setAll(found, i -> found[i] < 0 ? near[i] : found[i]);
        }
        return found;
    }

    private int[] near(List<String> columns, int[] found) {
        int[] near = new int[found.length];
        Arrays.fill(near, -1);
        for (int column = 0; column < columns.size(); column++) {
            int place = loosely(columns.get(column)).orElse(SEVERAL);
            if (place == SEVERAL || found[place] >= 0) {
                continue;
            }
            if (near[place] < 0) {
                near[place] = column;
            } else if (!columns.get(near[place]).equals(columns.get(column))) {
                throw new IllegalArgumentException(several(
                        place,
                        columns.stream()
                                .filter(name -> loosely(name).equals(OptionalInt.of(place)))
                                .distinct()
                                .toList()));
            }
        }
        return near;
    }

    /** Returns the error message for a component that matches several columns. */
    public String several(int place, List<String> candidates) {
        return "several columns that may be the " + properties.get(place) + ": '" + String.join("', '", candidates)
                + "'; " + advice();
    }

    /** Returns the advice for a column that is not found. */
    public static String advice() {
        return "choose one with @ColumnName(\"…\") on the component";
    }

    /** Returns the advice for a primitive property without a value. */
    public static String boxedTypeAdvice(Class<?> primitive) {
        return BOXED_TYPE_ADVICE + Primitives.box(primitive).getSimpleName() + " instead of " + primitive;
    }

    /** Formats names for messages. */
    public static String shown(List<String> columns) {
        return String.join(", ", columns.subList(0, Math.min(SHOWN, columns.size())))
                + (columns.size() > SHOWN ? ", …" : "");
    }

    /** Returns the letters and digits of a name, case-folded. */
    public static String key(String name) {
        boolean isAscii = name.chars().allMatch(letter -> letter < 0x80); // spares loading the Unicode tables
        String composed = isAscii ? name : Normalizer.normalize(name, Normalizer.Form.NFC);
        return composed.codePoints()
                .filter(letter -> Character.isUnicodeIdentifierPart(letter)
                        && !Character.isIdentifierIgnorable(letter)
                        && Character.getType(letter) != Character.CONNECTOR_PUNCTUATION)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
    }
}
