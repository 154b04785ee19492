package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads a map: a group with a repeated group of a key and an optional value, which is null if absent. For a duplicate
 * key the last value wins, unless keys are parsed from strings, where two different ones may give one value. Immutable.
 */
record MapReading(GroupType projection, List<ColumnReading> entry, String place) implements ColumnReading {

    static MapReading of(ValueType wantedKey, ValueType wantedValue, Type stored, String place) {
        return bind(
                (column, name) -> ColumnReading.of(wantedKey, column, name),
                (column, name) -> ColumnReading.of(wantedValue, column, name),
                stored,
                place);
    }

    /** Reads a map, given how the columns of its keys and values are read at a dotted path. */
    static MapReading bind(
            BiFunction<Type, String, ColumnReading> keys,
            BiFunction<Type, String, ColumnReading> values,
            Type stored,
            String place) {
        if (!isMap(stored)) {
            throw new BadValueException(place, "it is '" + ColumnReading.shown(stored) + "', which is not a map");
        }
        GroupType entries = stored.asGroupType().getType(0).asGroupType();
        List<ColumnReading> entry = new ArrayList<>();
        entry.add(keys.apply(entries.getType(0), place + ".key"));
        if (entries.getFieldCount() == 2) {
            entry.add(values.apply(entries.getType(1), place + ".value"));
        }
        List<Type> read = entry.stream().map(ColumnReading::projection).toList();
        return new MapReading(
                stored.asGroupType().withNewFields(entries.withNewFields(read)), List.copyOf(entry), place);
    }

    /** Returns whether a group is a map. A map without values is a set. */
    static boolean isMap(Type stored) {
        boolean isMarked = stored.getLogicalTypeAnnotation() instanceof MapLogicalTypeAnnotation
                || stored.getLogicalTypeAnnotation() instanceof MapKeyValueTypeAnnotation;
        if (!isMarked || stored.isPrimitive() || stored.asGroupType().getFieldCount() != 1) {
            return false;
        }
        Type entries = stored.asGroupType().getType(0);
        return entries.isRepetition(Type.Repetition.REPEATED)
                && !entries.isPrimitive()
                && entries.asGroupType().getFieldCount() <= 2;
    }

    /** Returns the reading of one entry as a pair. */
    @SuppressWarnings("NullAway") // keys and values may be null
    GroupReading entries() {
        return GroupReading.of(
                projection.getType(0).asGroupType(),
                entry,
                found -> new Pair<>(found[0], found.length == 1 ? null : found[1]));
    }

    @Override
    public GroupConverter converter(Slot slot) {
        return new MapConverter(slot);
    }

    /** Assembles one map at a time from its entries. */
    private final class MapConverter extends GroupConverter {

        private final Slot slot;
        private final Converter entries = entries().converter(pair -> put((Pair<?, ?>) Objects.requireNonNull(pair)));
        private Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();

        MapConverter(Slot slot) {
            this.slot = slot;
        }

        private void put(Pair<?, ?> pair) {
            int size = map.size();
            Object key = pair.key();
            map.put(key, pair.value());
            if (map.size() == size && key != null && isParsed(key)) {
                throw new BadValueException(
                        place,
                        "two of its keys are the same " + key.getClass().getSimpleName() + "; declare them as String");
            }
        }

        private boolean isParsed(Object key) {
            return entry.get(0).projection().getLogicalTypeAnnotation() instanceof StringLogicalTypeAnnotation
                    && !(key instanceof String || key instanceof Character || key instanceof Enum<?>);
        }

        @Override
        public Converter getConverter(int column) {
            return entries;
        }

        @Override
        public void start() {
            map = new LinkedHashMap<>();
        }

        @Override
        public void end() {
            slot.put(Collections.unmodifiableMap(map));
        }
    }
}
