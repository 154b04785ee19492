package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.WordParser;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads a scalar column. Immutable.
 *
 * @param words does the same as {@code decoding} without creating values; null if there is no such conversion
 */
record ScalarReading(
        PrimitiveType projection,
        Decoding decoding,
        @Nullable WordParser words,
        String place) implements ColumnReading {

    static ScalarReading of(Class<?> wanted, Type stored, String place) {
        if (!stored.isPrimitive()) {
            throw new BadValueException(
                    place,
                    "it is '" + ColumnReading.shown(stored) + "', a group of columns, which can't be a "
                            + wanted.getSimpleName());
        }
        PrimitiveType column = stored.asPrimitiveType();
        Optional<Decoding> decoding = Decodings.of(wanted, column);
        if (decoding.isEmpty()) {
            String better = Decodings.natural(column)
                    .map(type -> "; declare the component as " + type.getSimpleName())
                    .orElse("; leave the component out");
            throw new BadValueException(
                    place,
                    "it is '" + ColumnReading.shown(stored) + "', which can't be a " + wanted.getSimpleName() + better);
        }
        return new ScalarReading(column, decoding.get(), WordDecodings.of(wanted, column), place);
    }

    /** Reads a column in its natural type. */
    static ScalarReading ofAny(PrimitiveType column, String place) {
        Class<?> type = Decodings.natural(column)
                .orElseThrow(() -> new BadValueException(
                        place, "it is '" + ColumnReading.shown(column) + "', which can't be read"));
        return of(type, column, place);
    }

    /**
     * Returns a reading that applies a function to the values of an integer or binary column.
     *
     * @param changedWords the {@code words} of the result
     */
    ScalarReading mapped(@Nullable WordParser changedWords, UnaryOperator<Object> change) {
        return new ScalarReading(projection, Decoding.mapped(decoding, change), changedWords, place);
    }

    @Override
    public Converter converter(Slot slot) {
        return new ScalarConverter(decoding, place, slot);
    }
}
