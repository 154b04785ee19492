package io.evenkeel.record;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the Parquet type {@code DECIMAL(precision, scale)} of a {@code BigDecimal} property, or of the decimals in a
 * list or map. A value that does not fit fails the job; nothing is rounded.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Decimal {
    /** Returns the total number of digits, from 1 to 38. */
    int precision();

    /** Returns the number of digits after the decimal point, from 0 to the precision. */
    int scale();
}
