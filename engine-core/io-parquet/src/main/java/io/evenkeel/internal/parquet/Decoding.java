package io.evenkeel.internal.parquet;

import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.apache.parquet.io.api.Binary;

/** Converts the physical values of a column to Java values, throwing any exception for an invalid one. Immutable. */
sealed interface Decoding {

    /** Decodes one physical value, boxed as by the library. */
    static Object value(Decoding decoding, Object physical) {
        if (decoding instanceof OfInt ints) {
            return ints.value().apply((Integer) physical);
        } else if (decoding instanceof OfLong longs) {
            return longs.value().apply((Long) physical);
        } else if (decoding instanceof OfFloat floats) {
            return floats.value().apply((Float) physical);
        } else if (decoding instanceof OfDouble doubles) {
            return doubles.value().apply((Double) physical);
        } else if (decoding instanceof OfBinary binary) {
            return binary.value().apply((Binary) physical);
        }
        return physical;
    }

    /** Applies a function to the values of integer and binary columns. */
    static Decoding mapped(Decoding decoding, UnaryOperator<Object> change) {
        if (decoding instanceof OfInt ints) {
            return new OfInt(value -> change.apply(ints.value().apply(value)));
        } else if (decoding instanceof OfLong longs) {
            return new OfLong(value -> change.apply(longs.value().apply(value)));
        } else if (decoding instanceof OfBinary bytes) {
            return new OfBinary(value -> change.apply(bytes.value().apply(value)));
        }
        return decoding;
    }

    /** Decodes INT32 values. */
    record OfInt(IntFunction<Object> value) implements Decoding {}

    /** Decodes INT64 values. */
    record OfLong(LongFunction<Object> value) implements Decoding {}

    /** Decodes FLOAT values. */
    record OfFloat(DoubleFunction<Object> value) implements Decoding {}

    /** Decodes DOUBLE values. */
    record OfDouble(DoubleFunction<Object> value) implements Decoding {}

    /** Decodes BOOLEAN values. */
    record OfBoolean() implements Decoding {}

    /** Decodes a column that is always null. */
    record OfNothing() implements Decoding {}

    /** Decodes binary values. */
    record OfBinary(Function<Binary, Object> value) implements Decoding {}
}
