package io.evenkeel.iceberg;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.types.Type;

/**
 * The ranges in which the library's partition transforms overflow, so that partitions no longer have the order of their
 * values: {@code truncate} near the smallest int or long, and {@code hour} more than 245,000 years from 1970.
 * Immutable.
 */
record TransformRanges(List<PartitionField> fields) {

    private static final Pattern TRUNCATE = Pattern.compile("truncate\\[(\\d+)]");
    private static final long MAX_HOUR_MICROS = TimeUnit.HOURS.toMicros(Integer.MAX_VALUE - 1);

    static TransformRanges of(Collection<PartitionSpec> specs) {
        return new TransformRanges(specs.stream()
                .flatMap(spec -> spec.fields().stream())
                .distinct()
                .toList());
    }

    /** Returns whether a transform of a column may overflow for a stored value, or for the one before or after it. */
    boolean mayOverflow(int column, Type type, Object value) {
        return fields.stream()
                .filter(field -> field.sourceId() == column)
                .anyMatch(field -> (isHour(field, type) && isBeyondHours((Long) value))
                        || (isTruncated(column, type)
                                && ((Number) value).longValue()
                                        <= smallest(type).longValue() + width(field)));
    }

    /** Returns whether a field has the hours of a timestamp in microseconds. */
    static boolean isHour(PartitionField field, Type source) {
        return field.transform().toString().equals("hour") && source.typeId() == Type.TypeID.TIMESTAMP;
    }

    static boolean isBeyondHours(long micros) {
        return micros > MAX_HOUR_MICROS || micros < -MAX_HOUR_MICROS;
    }

    /** Returns whether a column has integers that a transform truncates. */
    boolean isTruncated(int column, Type type) {
        return (type.typeId() == Type.TypeID.INTEGER || type.typeId() == Type.TypeID.LONG)
                && fields.stream().anyMatch(field -> field.sourceId() == column && width(field) > 0);
    }

    /** Returns the smallest int or long. All values that {@code truncate} overflows for are in its partition. */
    static Number smallest(Type type) {
        if (type.typeId() == Type.TypeID.INTEGER) {
            return Integer.MIN_VALUE;
        }
        return Long.MIN_VALUE;
    }

    private static long width(PartitionField field) {
        Matcher truncate = TRUNCATE.matcher(field.transform().toString());
        return truncate.matches() ? Long.parseLong(truncate.group(1)) : 0;
    }
}
