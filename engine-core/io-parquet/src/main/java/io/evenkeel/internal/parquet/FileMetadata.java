package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.format.table.LegacyCalendar;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** The key-value metadata of a footer, and how it changes the values that are read. Immutable. */
record FileMetadata(Map<String, String> entries) {
    /** Followed by the path of a decimal column: the scale that all its values had when they were written. */
    static final String DECIMAL_SCALE = "evenkeel.decimalScale.";

    private static final String SPARK_VERSION = "org.apache.spark.version";

    /**
     * Spark 3 rejects dates before 1582 and timestamps before 1900 unless a file names a version that has today's
     * calendar.
     */
    static final Map<String, String> PROLEPTIC_CALENDAR = Map.of(SPARK_VERSION, "3.1.0");

    /** Returns the metadata for a file of a table, whose decimals have the scale of their column in every file. */
    FileMetadata withoutDecimalScales() {
        Map<String, String> others = new HashMap<>(entries);
        others.keySet().removeIf(key -> key.startsWith(DECIMAL_SCALE));
        return new FileMetadata(others);
    }

    /** Adjusts the values of all columns below a reading. */
    GroupReading applyTo(GroupReading group) {
        return group.withParts(applyTo(group.parts()));
    }

    private List<ColumnReading> applyTo(List<ColumnReading> columns) {
        return columns.stream().map(this::adjusted).toList();
    }

    private ColumnReading adjusted(ColumnReading reading) {
        if (reading instanceof ScalarReading scalar) {
            return applyTo(scalar);
        } else if (reading instanceof GroupReading group) {
            return applyTo(group);

        } else if (reading instanceof ListReading list) {
            return new ListReading(list.projection(), adjusted(list.element()), list.isWrapped());
        } else if (reading instanceof RepeatedReading list) {
            return new RepeatedReading(list.projection(), adjusted(list.element()));
        } else if (reading instanceof MapReading map) {
            return new MapReading(map.projection(), applyTo(map.entry()), map.place());
        }
        return reading;
    }

    /** Adjusts the values of a scalar column. */
    ScalarReading applyTo(ScalarReading reading) {
        if (hasLegacyCalendar(reading.projection())) {
            ZoneId zone = LegacyCalendar.zone(entries::get);
            WordParser words = reading.words();
            // The calendars agree on all values since 1970.
            return reading.mapped(
                    words == null ? null : WordDecodings.from(0, words), value -> LegacyCalendar.rebase(value, zone));
        }
        OptionalInt scale = decimalScale(reading);
        if (scale.isEmpty()) {
            return reading;
        }
        int digits = scale.getAsInt();
        WordParser words = reading.words() == null ? null : WordDecodings.decimal(reading.projection(), digits);
        return reading.mapped(words, value -> value instanceof BigDecimal decimal ? rescaled(decimal, digits) : value);
    }

    /** Returns the scale that all values of a decimal column had when they were written, if it is recorded. */
    OptionalInt decimalScale(ScalarReading reading) {
        String scale = entries.get(DECIMAL_SCALE + reading.place());
        boolean isValid = scale != null
                && scale.matches("-?\\d{1,2}")
                && reading.projection().getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation;
        return isValid ? OptionalInt.of(Integer.parseInt(scale)) : OptionalInt.empty();
    }

    /** A program that rewrote the file may have kept the metadata and changed the values. */
    private static BigDecimal rescaled(BigDecimal value, int scale) {
        try {
            return value.setScale(scale);
        } catch (ArithmeticException e) {
            return value;
        }
    }

    /** Whether the statistics of these columns bound the values that are read: they do not where values are rebased. */
    boolean hasUsableStatistics(MessageType schema, List<String> columns) {
        return schema.getFields().stream()
                .noneMatch(field -> columns.contains(field.getName())
                        && field.isPrimitive()
                        && hasLegacyCalendar(field.asPrimitiveType()));
    }

    /** Spark changed calendars in 3.0, for INT96 in 3.1; later versions set a key when they write the old one. */
    private boolean hasLegacyCalendar(PrimitiveType column) {
        String version = entries.get(SPARK_VERSION);
        if (version == null) {
            return false;
        }
        if (column.getPrimitiveTypeName() == PrimitiveTypeName.INT96) {
            return version.matches("([0-2]|3\\.0)\\..*") || entries.containsKey("org.apache.spark.legacyINT96");
        }
        LogicalTypeAnnotation type = column.getLogicalTypeAnnotation();
        boolean isAffected = type instanceof DateLogicalTypeAnnotation
                || (type instanceof TimestampLogicalTypeAnnotation time && time.isAdjustedToUTC());
        return isAffected && LegacyCalendar.isUsed(entries::get);
    }
}
