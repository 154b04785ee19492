package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.text.TypeInference;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads values in their natural types: strings, booleans, integers as {@code Long} or, if too large,
 * {@code BigInteger}, other numbers as {@code Double}, lists and maps. Stateless.
 */
final class AnyValue {

    static final ValueReader READER = new Reader(false);

    /** Reads a number as a {@code BigDecimal} if a double would lose a digit. */
    static final ValueReader EXACT = new Reader(true);

    private record Reader(boolean isExact) implements ValueReader {
        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            boolean needsDecimal =
                    isExact && token == JsonToken.VALUE_NUMBER_FLOAT && TypeInference.exceedsDouble(json.getString());
            return needsDecimal ? json.getDecimalValue() : AnyValue.read(this, json, token, field);
        }

        @Override
        public @Nullable Object ofText(@Nullable String text, String field) {
            return text;
        }
    }

    private AnyValue() {}

    private static @Nullable Object read(ValueReader nested, JsonParser json, JsonToken token, String field)
            throws BadValueException {
        return switch (token) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_STRING -> json.getString();
            case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_NUMBER_INT ->
                json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? (Object) json.getBigIntegerValue()
                        : (Object) json.getLongValue();
            case START_ARRAY -> new ValueReader.OfList(nested).read(json, token, field);
            case START_OBJECT -> new ValueReader.OfMap(nested).read(json, token, field);
            case END_ARRAY, END_OBJECT, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
                throw new BadValueException(field, token.name(), "it is not a value");
        };
    }

    /** Returns a token that must be present; the parser itself rejects truncated input. */
    static JsonToken whole(@Nullable JsonToken token) throws BadValueException {
        if (token == null) {
            throw new BadValueException("", "", "it ends too early");
        }
        return token;
    }

    /** Returns the dotted path of a field of the object at the given path. */
    static String below(String field, String name) {
        return field.isEmpty() ? name : field + "." + name;
    }

    /** Returns a prefix of a value, for messages. */
    static String shown(JsonParser json, JsonToken token) {
        return switch (token) {
            case START_OBJECT -> "{…";
            case START_ARRAY -> "[…";
            case END_OBJECT,
                    END_ARRAY,
                    PROPERTY_NAME,
                    VALUE_EMBEDDED_OBJECT,
                    VALUE_STRING,
                    VALUE_NUMBER_INT,
                    VALUE_NUMBER_FLOAT,
                    VALUE_TRUE,
                    VALUE_FALSE,
                    VALUE_NULL,
                    NOT_AVAILABLE -> String.valueOf(json.getString());
        };
    }
}
