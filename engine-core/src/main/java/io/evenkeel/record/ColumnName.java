package io.evenkeel.record;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Maps a record component, field or getter to a column with a different name. Applies to reading and writing CSV, JSON,
 * Parquet and databases.
 *
 * <pre>{@code
 * record Order(@ColumnName("Order no.") long id, @ColumnName("Unit price (EUR)") BigDecimal price) {}
 * }</pre>
 *
 * <p>The annotation is not needed if the names differ only in case, spaces and punctuation: {@code Order ID},
 * {@code order_id} and {@code ORDER-ID} are all read into the component {@code orderId}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface ColumnName {

    /** Returns the column name. */
    String value();
}
