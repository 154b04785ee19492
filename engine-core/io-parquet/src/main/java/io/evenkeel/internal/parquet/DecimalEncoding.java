package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.file.FieldValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.IntConsumer;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Rescales decimals to the type of a column, and adds them to its encoder. Nothing is rounded. Confined to one thread. */
final class DecimalEncoding {
    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;

    private static final LogicalType WORDS = LogicalType.of(BigDecimal.class).orElseThrow();

    private final int precision;
    private final int scale;
    private final IntConsumer scales;
    private final ValueEncoder encoder;
    private long lastScale = Long.MAX_VALUE;

    /**
     * @param scales receives the scale of each value whose scale differs from that of the previous value
     */
    DecimalEncoding(int precision, int scale, IntConsumer scales) {
        this.precision = precision;
        this.scale = scale;
        this.scales = scales;
        this.encoder =
                precision <= LONG_DIGITS ? new NumberEncoder(physical()) : new BinaryEncoder(2 * Long.BYTES, true);
    }

    PrimitiveTypeName physical() {
        return precision <= INT_DIGITS
                ? PrimitiveTypeName.INT32
                : precision <= LONG_DIGITS ? PrimitiveTypeName.INT64 : PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY;
    }

    ValueEncoder encoder() {
        return encoder;
    }

    /** @throws IllegalArgumentException if the value does not fit */
    void add(BigDecimal value) {
        if (!WORDS.fits(value) || !add(WORDS.first(value), WORDS.second(value))) {
            BigInteger unscaled = unscaled(value);
            store(unscaled.shiftRight(Long.SIZE).longValue(), unscaled.longValue(), value.scale());
        }
    }

    /** Works like {@link StoredScalar.Words#add}. */
    int addAll(FieldValues values, int from, int to) {
        int row = from;
        while (row < to && (values.isNull(row) || add(values.first(row), values.second(row)))) {
            row++;
        }
        return row;
    }

    /** Adds the words of a value if up to 18 zeros more or fewer give it the column's scale, and it then fits. Returns whether it did. */
    private boolean add(long digits, long scaleWord) {
        long missing = (long) scale - DecimalWords.storedScale(scaleWord);
        if (missing < -LONG_DIGITS || missing > Math.min(precision, LONG_DIGITS)) {
            return false;
        }
        long unscaled = missing < 0 ? DecimalWords.rescale(digits, (int) missing) : digits; // NONE exceeds any limit
        int zeros = (int) Math.max(missing, 0);
        long limit = DecimalWords.powerOfTen(Math.min(precision - zeros, LONG_DIGITS));
        if (unscaled >= limit || unscaled <= -limit) {
            return false;
        }
        long factor = DecimalWords.powerOfTen(zeros);
        store(Math.multiplyHigh(unscaled, factor), unscaled * factor, DecimalWords.scale(scaleWord));
        return true;
    }

    private void store(long high, long low, int valueScale) {
        if (encoder instanceof NumberEncoder numbers) {
            numbers.add(low);
        } else {
            ((BinaryEncoder) encoder).add(high, low);
        }
        if (valueScale != lastScale) {
            lastScale = valueScale;
            scales.accept(valueScale);
        }
    }

    private BigInteger unscaled(BigDecimal decimal) {
        BigDecimal scaled;
        try {
            scaled = decimal.setScale(scale);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "it has more than " + scale
                            + " digits after the decimal point; round it, or declare another type with @Decimal",
                    e);
        }
        if (scaled.precision() > precision) {
            throw new IllegalArgumentException("it has more than " + (precision - scale)
                    + " digits before the decimal point; declare another type with @Decimal");
        }
        return scaled.unscaledValue();
    }
}
