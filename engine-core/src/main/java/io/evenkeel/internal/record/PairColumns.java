package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the parts of one pair to the columns of a declared schema. The parts take consecutive columns, the key's first. A
 * {@link Row} or an instance of a row class takes as many as it has, by name if they have its names and otherwise by position.
 * A null takes what the other parts leave, at least one column. Any other value takes one. Confined to one call.
 */
public final class PairColumns {

    /**
     * A side that is not a pair itself.
     *
     * @param isNamed whether the names are its own; a single value is named after its side
     */
    private record Part(List<String> names, List<?> values, boolean isNamed) {

        boolean isNull() {
            return !isNamed && values.get(0) == null;
        }
    }

    private final Pair<?, ?> pair;
    private final Schema schema;
    private final List<Part> parts = new ArrayList<>();

    private PairColumns(Pair<?, ?> pair, Schema schema) {
        this.pair = pair;
        this.schema = schema;
    }

    /**
     * Returns the value of each column, to be passed to {@link Row#of}.
     *
     * @throws EngineException if the pair does not fit the schema, or fits it in several ways
     */
    public static List<@Nullable Object> values(Pair<?, ?> pair, Schema schema) {
        PairColumns columns = new PairColumns(pair, schema);
        columns.addParts("", pair);
        return columns.values();
    }

    private void addParts(String name, @Nullable Object side) {
        if (side instanceof Pair<?, ?> inner) {
            addParts("key", inner.key());
            addParts("value", inner.value());
        } else if (side instanceof Row row) {
            parts.add(new Part(row.schema().names(), row.values(), true));
        } else if (side != null && RowClass.isRowClass(side.getClass())) {
            List<String> names = new ArrayList<>();
            List<@Nullable Object> values = new ArrayList<>();
            for (Property property : RowClass.of(side.getClass()).properties()) {
                names.add(property.column());
                values.add(property.getForColumn(side));
            }
            parts.add(new Part(names, values, true));
        } else {
            parts.add(new Part(List.of(name), Collections.singletonList(side), false));
        }
    }

    private List<@Nullable Object> values() {
        int width = parts.stream().mapToInt(part -> part.names().size()).sum();
        boolean hasNull = parts.stream().anyMatch(Part::isNull);
        if (hasNull ? width > schema.size() : width != schema.size()) {
            throw misfit("it has " + (hasNull ? "at least " : "") + width + " columns");
        }
        List<@Nullable Object> values = new ArrayList<>(schema.size());
        int spare = schema.size() - width;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (part.isNull()) {
                int extra = extraColumns(i, values.size() + 1, spare);
                spare -= extra;
                values.addAll(Collections.nCopies(1 + extra, null));
            } else {
                values.addAll(arranged(part, values.size()));
            }
        }
        return values;
    }

    /**
     * Returns how many of the spare columns a null takes. The last of adjacent nulls takes all. With values between two
     * nulls, one pair does not show where these belong, unless the first null is the key and their names follow it.
     *
     * @param start the column at which the next part starts if it takes none
     */
    private int extraColumns(int index, int start, int spare) {
        List<Part> rest = parts.subList(index + 1, parts.size());
        List<Part> between = rest.stream().takeWhile(part -> !part.isNull()).toList();
        if (spare == 0 || between.size() == rest.size()) {
            return spare;
        }
        List<String> names =
                between.stream().flatMap(part -> part.names().stream()).toList();
        boolean followsKey = index == 0
                && pair.key() == null
                && IntStream.rangeClosed(0, spare).allMatch(extra -> hasNames(start + extra, names) == (extra == 0));
        if (!names.isEmpty() && !followsKey) {
            throw misfit("it is unclear which columns belong to the values between two nulls; use toRows() without a"
                    + " schema, or map the pairs to records");
        }
        return 0;
    }

    /** Returns whether the columns from {@code start} on have these names in this order, or their numbered forms. */
    private boolean hasNames(int start, List<String> names) {
        return IntStream.range(0, names.size()).allMatch(i -> {
            String name = schema.column(start + i).name();
            return names.get(i).equals(name) || names.get(i).equals(withoutNumber(name));
        });
    }

    /** Returns the values of a part in the order of the columns from {@code start} on. */
    private List<?> arranged(Part part, int start) {
        if (!part.isNamed()) {
            return part.values();
        }
        Optional<List<?>> byName = byName(part, start);
        if (byName.isPresent()) {
            return byName.get();
        }
        for (int i = 0; i < part.names().size(); i++) {
            String own = part.names().get(i);
            String name = schema.column(start + i).name();
            if (!own.equals(name)
                    && parts.stream()
                            .anyMatch(other -> other.isNamed() && other.names().contains(name))) {
                throw misfit("its column '" + own + "' would become '" + name
                        + "', which is the name of another of its columns; list the columns of the key before those of"
                        + " the value");
            }
        }
        return part.values();
    }

    /** Returns empty unless the columns from {@code start} on have the names of the part, or their numbered forms. */
    private Optional<List<?>> byName(Part part, int start) {
        List<String> names = part.names();
        @Nullable Object[] values = new Object[names.size()];
        boolean[] isTaken = new boolean[names.size()];
        for (int i = 0; i < values.length; i++) {
            String name = schema.column(start + i).name();
            int index = names.get(i).equals(name) ? i : names.indexOf(name);
            index = index < 0 ? names.indexOf(withoutNumber(name)) : index;
            if (index < 0 || isTaken[index]) {
                return Optional.empty();
            }
            isTaken[index] = true;
            values[i] = part.values().get(index);
        }
        return Optional.of(Arrays.asList(values));
    }

    /** Returns {@code id} for {@code id_2}, as {@link TableLayout#withUniqueNames} numbers repeated names. */
    private static String withoutNumber(String name) {
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return end < name.length() && name.startsWith("_", end - 1) ? name.substring(0, end - 1) : name;
    }

    private EngineException misfit(String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the pair " + RowText.of(pair) + " does not fit the columns " + RecordColumns.shown(schema.names())
                        + ": " + reason);
    }
}
