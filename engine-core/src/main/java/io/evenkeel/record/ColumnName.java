package io.evenkeel.record;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says which column a record component, field or getter stands for, where its own name does not: in CSV, JSON, Parquet and databases, as
 * they are read and written.
 *
 * <pre>{@code
 * record Order(@ColumnName("Order no.") long id, @ColumnName("Unit price (EUR)") BigDecimal price) {}
 * }</pre>
 *
 * <p>It is not needed where only case, blanks and punctuation differ: {@code Order ID}, {@code order_id} and {@code ORDER-ID}
 * are read as the component {@code orderId} anyway.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface ColumnName {

    /** The column's name. */
    String value();
}
