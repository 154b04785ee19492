package io.evenkeel.parquet;

import io.evenkeel.record.Decimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The choices of column types for one output file, and the scales of the decimals written to it. Confined to one thread. */
final class WriteTypes {
    private final boolean sparkCompatible;
    private final @Nullable Decimal declared;
    private final Map<String, Set<Integer>> scales;

    WriteTypes(boolean sparkCompatible) {
        this(sparkCompatible, null, new HashMap<>());
    }

    private WriteTypes(boolean sparkCompatible, @Nullable Decimal declared, Map<String, Set<Integer>> scales) {
        this.sparkCompatible = sparkCompatible;
        this.declared = declared;
        this.scales = scales;
    }

    /** The choices for a property with this annotation. */
    WriteTypes declaring(@Nullable Decimal decimal) {
        return new WriteTypes(sparkCompatible, decimal, scales);
    }

    boolean isSparkCompatible() {
        return sparkCompatible;
    }

    @Nullable
    Decimal declared() {
        return declared;
    }

    /** The set that collects the scales of a column's values. */
    Set<Integer> scalesOf(String column) {
        return scales.computeIfAbsent(column, unused -> new HashSet<>());
    }

    /** Footer entries for the columns whose values all had one scale. */
    Map<String, String> metadata() {
        Map<String, String> entries = new TreeMap<>();
        scales.forEach((column, seen) -> {
            if (seen.size() == 1) {
                entries.put(
                        FileMetadata.DECIMAL_SCALE + column,
                        seen.iterator().next().toString());
            }
        });
        return entries;
    }
}
