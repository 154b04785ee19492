package io.evenkeel.internal.text;

import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Normalizes partition values by parsing them as the readers do. Stateless. */
public final class PartitionValues {

    private static final Set<ScalarType> TEXTS =
            EnumSet.of(ScalarType.STRING, ScalarType.CHARACTER, ScalarType.ENUM, ScalarType.BYTES);
    private static final Set<ScalarType> TIMES = EnumSet.of(
            ScalarType.LOCAL_TIME,
            ScalarType.LOCAL_DATE_TIME,
            ScalarType.INSTANT,
            ScalarType.OFFSET_DATE_TIME,
            ScalarType.ZONED_DATE_TIME,
            ScalarType.OFFSET_TIME,
            ScalarType.DURATION);
    private static final Pattern TIME = Pattern.compile("\\d:\\d\\d");

    private PartitionValues() {}

    /** Implements {@link io.evenkeel.internal.file.PartitionParser#normalize}. */
    public static Optional<String> normalize(ScalarType type, String text) {
        if (TEXTS.contains(type)) {
            return Optional.of(text);
        }
        Optional<Object> value;
        try {
            value = ValueSpelling.USUAL.read(type.classes().get(0), text);
        } catch (UnclearValueException e) {
            return Optional.empty();
        }
        if (value.isEmpty()) {
            // Spark, for example, writes instants in its session's time zone, without an offset.
            return TIMES.contains(type) && TIME.matcher(text).find() ? Optional.empty() : Optional.of(text);
        }
        return value.map(parsed -> parsed instanceof BigDecimal decimal ? decimal.stripTrailingZeros() : parsed)
                .map(Object::toString);
    }
}
