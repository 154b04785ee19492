package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.record.ValueType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** A column that has the same value in all rows of a file, and is not stored in it. Immutable.
 *
 * @param missing for a column that the file lacks, the error to report if all files lack it
 */
record FixedReading(@Nullable Object value, @Nullable String missing) implements ColumnReading {

    FixedReading(@Nullable Object value) {
        this(value, null);
    }

    /**
     * Returns the reading of a partition column.
     *
     * @throws BadValueException if its value cannot be converted to the wanted type
     */
    static FixedReading of(ValueType wanted, PathColumn column) {

        String text = column.value();
        if (text == null || wanted instanceof ValueType.Any) {
            return new FixedReading(text);
        }
        Object value = ValueOrder.TextReading.USUAL
                .read(wanted.javaClass(), text)
                .orElseThrow(() -> new BadValueException(
                        column.name(),
                        "its path has '" + text + "', which can't be a "
                                + wanted.javaClass().getTypeName()));
        return new FixedReading(value);
    }

    @Override
    public Type projection() {
        throw new IllegalStateException("nothing is read for it");
    }

    @Override
    public Converter converter(Slot slot) {
        throw new IllegalStateException("nothing is read for it");
    }
}
