package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The choices of column types for one output file, and the scales of the decimals written to it. Confined to one
 * thread.
 */
final class WriteTypes {
    private final boolean sparkCompatible;
    private final @Nullable DecimalType declared;
    private final DecimalTypes inherited;
    private final Map<String, Set<Integer>> scales;

    WriteTypes(boolean sparkCompatible, DecimalTypes inherited) {
        this(sparkCompatible, null, inherited, new HashMap<>());
    }

    private WriteTypes(
            boolean sparkCompatible,
            @Nullable DecimalType declared,
            DecimalTypes inherited,
            Map<String, Set<Integer>> scales) {
        this.sparkCompatible = sparkCompatible;
        this.declared = declared;
        this.inherited = inherited;
        this.scales = scales;
    }

    /** The choices for a property. */
    WriteTypes of(RowClass owner, Property property) {
        DecimalTypes part = inherited.part(DecimalTypes.step(owner, property));
        return new WriteTypes(
                sparkCompatible,
                property.decimal().orElse(null),
                part.isEmpty() || property.hasPlainAccessors() ? part : DecimalTypes.NONE,
                scales);
    }

    /** The type of the column that the decimals were read from. */
    Optional<DecimalType> inherited() {
        return inherited.own();
    }

    boolean hasUndeclaredDecimals() {
        return !scales.isEmpty();
    }

    boolean isSparkCompatible() {
        return sparkCompatible;
    }

    @Nullable
    DecimalType declared() {
        return declared;
    }

    /** The set that collects the scales of a column's values. */
    Set<Integer> scalesOf(String column) {
        return scales.computeIfAbsent(column, unused -> new HashSet<>());
    }

    /** The footer entries: the calendar, and the columns whose values all had one scale. */
    Map<String, String> metadata() {
        Map<String, String> entries = new TreeMap<>(FileMetadata.PROLEPTIC_CALENDAR);
        scales.forEach((column, seen) -> {
            // Without an entry, a column of only nulls would widen the scale of the other files of its table.
            if (seen.size() <= 1) {
                entries.put(
                        FileMetadata.DECIMAL_SCALE + column,
                        seen.stream().findFirst().orElse(0).toString());
            }
        });
        return entries;
    }
}
