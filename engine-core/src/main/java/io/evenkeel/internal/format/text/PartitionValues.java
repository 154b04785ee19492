package io.evenkeel.internal.format.text;

import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** Implements {@link io.evenkeel.internal.format.file.PartitionParser#normalize}. */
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
        if ((type == ScalarType.FLOAT || type == ScalarType.DOUBLE) && isRounded(text, (Number) value.get())) {
            return Optional.empty();
        }
        return value.map(parsed -> parsed instanceof BigDecimal decimal ? decimal.stripTrailingZeros() : parsed)
                .map(Object::toString);
    }

    /**
     * Returns whether a string is another number than the floating-point value that it was parsed to, as 16777217 is
     * for a float. Programs print a value with more or fewer of its digits, and all of these strings stand for it.
     */
    private static boolean isRounded(String text, Number parsed) {
        Optional<Object> decimal;
        try {
            decimal = ValueSpelling.USUAL.read(BigDecimal.class, text);
        } catch (UnclearValueException e) {
            return true;
        }
        if (decimal.isEmpty() || text.equals(parsed.toString())) {
            return false;
        }
        if (!Double.isFinite(parsed.doubleValue())) {
            return true;
        }
        BigDecimal spelled = ((BigDecimal) decimal.get()).stripTrailingZeros();
        BigDecimal exact = new BigDecimal(parsed.doubleValue());
        return Stream.of(RoundingMode.FLOOR, RoundingMode.CEILING)
                .map(mode -> exact.round(new MathContext(spelled.precision(), mode)))
                .noneMatch(printed -> printed.compareTo(spelled) == 0);
    }
}
