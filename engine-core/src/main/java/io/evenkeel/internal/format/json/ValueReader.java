package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.text.ByteParser;
import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.ValueType;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads values of one type. Confined to one thread. */
interface ValueReader {

    /**
     * Reads the value that begins with a token, to its end.
     *
     * @param field its path in the row
     * @return null for null
     */
    @Nullable
    Object read(JsonParser json, JsonToken token, String field) throws BadValueException;

    /** Returns the value of a missing field. */
    default @Nullable Object missing(String field) throws BadValueException {
        return null;
    }

    /** Returns the value of a partition column, to which time formats do not apply. */
    default @Nullable Object ofPath(@Nullable String text, String field) throws BadValueException {
        return ofText(text, field);
    }

    /** Returns the value of a string, a name or the digits of a number. */
    default @Nullable Object ofText(@Nullable String text, String field) throws BadValueException {
        if (text == null) {
            return missing(field);
        }
        throw new BadValueException(field, text, "partition values in a path are strings");
    }

    /** Returns the reader of a type that JSON {@linkplain DataFormat#holds holds}. */
    static ValueReader of(ValueType type, ValueSpelling spelling, NumberStrings numbers) {
        if (type instanceof ValueType.Scalar scalar) {
            OfScalar reader = new OfScalar(
                    scalar.javaClass(),
                    FieldType.of(scalar.javaClass()).orElseThrow(),
                    spelling,
                    numbers,
                    ByteParser.of(scalar.javaClass(), spelling));
            return scalar.kind() == ScalarType.BYTES
                    ? new OfBytes(reader, of(TypeMapping.of(byte.class).stored(), spelling, numbers))
                    : reader;
        } else if (type instanceof ValueType.ListOf list) {
            return new OfList(of(list.element(), spelling, numbers));
        } else if (type instanceof ValueType.MapOf map) {
            return new OfMap(of(map.key(), spelling, numbers), of(map.value(), spelling, numbers));
        }
        return type instanceof ValueType.Row row ? new OfRow(row, spelling, numbers) : AnyValue.READER;
    }

    /** Nested rows. Their reader is created for the first one, because a class may contain itself. Confined to one thread. */
    final class OfRow implements ValueReader {

        private final ValueType.Row type;
        private final ValueSpelling spelling;
        private final NumberStrings numbers;
        private @Nullable RecordReader reader;

        OfRow(ValueType.Row type, ValueSpelling spelling, NumberStrings numbers) {
            this.type = type;
            this.spelling = spelling;
            this.numbers = numbers;
        }

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            return reader().read(json, token, field);
        }

        RecordReader reader() {
            if (reader == null) {
                reader = new RecordReader(type.rowClass(), spelling, numbers);
            }
            return reader;
        }
    }

    /** Byte arrays: lists of numbers, or strings in Base64. */
    record OfBytes(OfScalar base64, ValueReader numbers) implements ValueReader {

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            if (token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NULL) {
                return base64.read(json, token, field);
            }
            List<?> list = (List<?>) Objects.requireNonNull(new OfList(numbers).read(json, token, field));
            byte[] bytes = new byte[list.size()];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (Byte) list.get(i);
            }
            return bytes;
        }
    }

    /**
     * Reads strings, numbers, booleans, enums and dates from JSON strings, and all but strings also from unquoted
     * values.
     */
    record OfScalar(
            Class<?> plain,
            FieldType type,
            ValueSpelling spelling,
            NumberStrings numbers,
            @Nullable ByteParser common) implements ValueReader {

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            if (token == JsonToken.VALUE_NULL) {
                return missing(field);
            }
            if (!token.isScalarValue() || (plain == String.class && token != JsonToken.VALUE_STRING)) {
                throw new BadValueException(field, AnyValue.shown(json, token), "it is not a valid " + type.title());
            }
            String text = json.getString();
            if (token == JsonToken.VALUE_STRING) {
                checkString(text, field);
            }
            return ofText(text, field);
        }

        /** Checks a value that is in quotes. */
        void checkString(String text, String field) {
            if (plain != String.class && ValueSpelling.isNumber(plain)) {
                numbers.check(field, text);
            }
        }

        @Override
        public @Nullable Object ofText(@Nullable String text, String field) throws BadValueException {
            if (text == null) {
                return missing(field);
            }
            Object value = common == null ? null : common.value(text);
            return value != null ? value : parse(text, field, spelling);
        }

        @Override
        public @Nullable Object ofPath(@Nullable String text, String field) throws BadValueException {
            return text == null ? missing(field) : parse(text, field, ValueSpelling.USUAL);
        }

        private Object parse(String text, String field, ValueSpelling how) throws BadValueException {
            Optional<Object> value = how.isUsual(plain) ? type.parse(text) : Optional.empty();
            if (value.isEmpty()) {
                value = spelled(text, field, how);
            }
            // The other advice is about options of the CSV reader.
            boolean isTime = TemporalAccessor.class.isAssignableFrom(plain)
                    && text.chars().anyMatch(Character::isDigit);
            return value.orElseThrow(() -> new BadValueException(
                    field, text, isTime ? how.problem(plain, type, text) : "it is not a valid " + type.title()));
        }

        /** Strings may hold dates and numbers in human-readable notations. */
        private Optional<Object> spelled(String text, String field, ValueSpelling how) throws BadValueException {
            try {
                return how.parse(plain, type, text);
            } catch (UnclearValueException e) {
                String advice = TemporalAccessor.class.isAssignableFrom(plain)
                        ? "set its pattern with dateFormat(…) or timestampFormat(…)"
                        : "read it as a string and parse it in the program";
                throw new BadValueException(
                        field, text, e.readings() + "; " + advice, how.contradictsDateOrder(plain, text));
            }
        }

        @Override
        public @Nullable Object missing(String field) throws BadValueException {
            if (type.primitive()) {
                throw new BadValueException(
                        field,
                        "null",
                        "it is missing, but must be a " + type.title()
                                + "; " + RecordColumns.boxedTypeAdvice(plain)
                                + "; if the field has another name, specify it with @ColumnName(\"…\") on the component");
            }
            return null;
        }
    }

    /** Lists, whose elements may be null. */
    record OfList(ValueReader elements) implements ValueReader {

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            if (token == JsonToken.VALUE_NULL) {
                return null;
            }
            if (token != JsonToken.START_ARRAY) {
                throw new BadValueException(field, AnyValue.shown(json, token), "it is not a list");
            }
            List<@Nullable Object> list = new ArrayList<>();
            for (JsonToken next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
                list.add(elements.read(json, AnyValue.whole(next), field + "[" + list.size() + "]"));
            }
            return Collections.unmodifiableList(list);
        }
    }

    /** Objects with arbitrary field names, in field order. */
    record OfMap(ValueReader keys, ValueReader values) implements ValueReader {

        OfMap(ValueReader values) {
            this(AnyValue.READER, values);
        }

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            if (token == JsonToken.VALUE_NULL) {
                return null;
            }
            if (token != JsonToken.START_OBJECT) {
                throw new BadValueException(field, AnyValue.shown(json, token), "it is not an object");
            }
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                map.put(
                        keys.ofText(name, field),
                        values.read(json, AnyValue.whole(json.nextToken()), AnyValue.below(field, name)));
            }
            return Collections.unmodifiableMap(map);
        }
    }
}
