package io.evenkeel.parquet;

import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.apache.parquet.io.api.Binary;

/** How the physical values of a column become values of Java. They throw what they like at one that can't. Immutable. */
sealed interface Decoding {

    /** One physical value, as the library boxes it. */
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

    /** Of 32-bit numbers. */
    record OfInt(IntFunction<Object> value) implements Decoding {}

    /** Of 64-bit numbers. */
    record OfLong(LongFunction<Object> value) implements Decoding {}

    /** Of floating-point numbers of 32 bits. */
    record OfFloat(DoubleFunction<Object> value) implements Decoding {}

    /** Of floating-point numbers of 64 bits. */
    record OfDouble(DoubleFunction<Object> value) implements Decoding {}

    /** Of truth values. */
    record OfBoolean() implements Decoding {}

    /** Of a column that never has a value. */
    record OfNothing() implements Decoding {}

    /** Of bytes. */
    record OfBinary(Function<Binary, Object> value) implements Decoding {}
}
