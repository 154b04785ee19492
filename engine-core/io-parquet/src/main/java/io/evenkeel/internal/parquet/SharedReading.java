package io.evenkeel.internal.parquet;

import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Reads a scalar column once and converts it twice: for the row and for a predicate. Immutable. */
record SharedReading(ColumnReading one, ScalarReading other) implements ColumnReading {

    /** Both conversions of a value. */
    private record Both(@Nullable Object first, @Nullable Object second) {}

    /** Returns the row's conversion of a value, which may or may not be shared. */
    static @Nullable Object first(@Nullable Object value) {
        return value instanceof Both both ? both.first() : value;
    }

    /** Returns the predicate's conversion of a value. */
    static @Nullable Object second(@Nullable Object value) {
        return value instanceof Both both ? both.second() : value;
    }

    @Override
    public Type projection() {
        return one.projection();
    }

    @Override
    public Object absent() {
        return new Both(one.absent(), other.absent());
    }

    @Override
    public Converter converter(Slot slot) {
        return new BothConverters(slot);
    }

    /** Passes each value to two converters. Confined to one thread. */
    private final class BothConverters extends PrimitiveConverter {

        private final Slot slot;
        private final PrimitiveConverter ones =
                one.converter(value -> first = value).asPrimitiveConverter();
        private final PrimitiveConverter others =
                other.converter(value -> second = value).asPrimitiveConverter();
        private @Nullable Object first;
        private @Nullable Object second;

        BothConverters(Slot slot) {
            this.slot = slot;
        }

        private void give() {
            slot.put(new Both(first, second));
        }

        @Override
        public boolean hasDictionarySupport() {
            return ones.hasDictionarySupport() && others.hasDictionarySupport();
        }

        @Override
        public void setDictionary(Dictionary dictionary) {
            ones.setDictionary(dictionary);
            others.setDictionary(dictionary);
        }

        @Override
        public void addValueFromDictionary(int id) {
            ones.addValueFromDictionary(id);
            others.addValueFromDictionary(id);
            give();
        }

        @Override
        public void addBinary(Binary value) {
            ones.addBinary(value);
            others.addBinary(value);
            give();
        }

        @Override
        public void addBoolean(boolean value) {
            ones.addBoolean(value);
            others.addBoolean(value);
            give();
        }

        @Override
        public void addInt(int value) {
            ones.addInt(value);
            others.addInt(value);
            give();
        }

        @Override
        public void addLong(long value) {
            ones.addLong(value);
            others.addLong(value);
            give();
        }

        @Override
        public void addFloat(float value) {
            ones.addFloat(value);
            others.addFloat(value);
            give();
        }

        @Override
        public void addDouble(double value) {
            ones.addDouble(value);
            others.addDouble(value);
            give();
        }
    }
}
