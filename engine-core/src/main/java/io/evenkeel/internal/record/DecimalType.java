package io.evenkeel.internal.record;

import java.io.Serializable;

/** The SQL type {@code DECIMAL(precision, scale)}. Immutable. */
public record DecimalType(int precision, int scale) implements Serializable {

    /** The most digits that Spark and DuckDB read. */
    public static final int MAX_PRECISION = 38;

    /** The column type of decimals without a declared or inherited one, as in Spark. */
    public static final DecimalType DEFAULT = new DecimalType(MAX_PRECISION, 18);

    /** Returns whether a column of this type can be written. */
    public boolean isValid() {
        return precision >= 1 && precision <= MAX_PRECISION && scale >= 0 && scale <= precision;
    }

    /** Returns the narrowest type that holds the values of both. It may be invalid. */
    public DecimalType widen(DecimalType other) {
        int digitsAfter = Math.max(scale, other.scale);
        return new DecimalType(Math.max(precision - scale, other.precision - other.scale) + digitsAfter, digitsAfter);
    }
}
