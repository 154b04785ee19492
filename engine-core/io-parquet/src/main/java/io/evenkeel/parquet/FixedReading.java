package io.evenkeel.parquet;

import io.evenkeel.internal.file.PathColumn;
import io.evenkeel.internal.text.FieldType;
import java.lang.reflect.ParameterizedType;
import java.util.Optional;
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
     * The value that a file's path has.
     *
     * @throws BadValueException if it can't become what is wanted
     */
    static FixedReading of(java.lang.reflect.Type wanted, PathColumn column) {
        if (wanted instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            return new FixedReading(Optional.ofNullable(
                    of(generic.getActualTypeArguments()[0], column).value()));
        }
        String text = column.value();
        if (text == null || wanted == Object.class) {
            return new FixedReading(text);
        }
        Optional<FieldType> type = wanted instanceof Class<?> plain ? FieldType.of(plain) : Optional.empty();
        Object value = type.flatMap(known -> known.parse(text))
                .orElseThrow(() -> new BadValueException(
                        column.name(), "its path has '" + text + "', which can't be a " + wanted.getTypeName()));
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
