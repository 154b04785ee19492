package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.CanonicalTimes;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.internal.vector.ByteSearch;
import io.evenkeel.record.ColumnType;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads single values of an inferred type. It rejects those of another JSON type, such as {@code "7"} for a number, and those that
 * the type does not {@linkplain TypeInference#admits admit}. Confined to one thread.
 */
record InferredValue(Class<?> type, @Nullable DecimalType decimal, ValueSpelling spelling, ValueReader reader)
        implements ValueReader {

    private static final int DATE_LENGTH = "yyyy-MM-dd".length();

    /** Returns the reader of an inferred type, whose decimals may have a precision and scale. */
    static ValueReader of(
            ValueType type, @Nullable DecimalType decimal, ValueSpelling spelling, NumberStrings numbers) {
        if (type instanceof ValueType.ListOf list) {
            return new OfList(of(list.element(), decimal, spelling, numbers));
        } else if (type instanceof ValueType.MapOf map) {
            return new OfMap(of(map.value(), decimal, spelling, numbers));
        } else if (type.javaClass() == Object.class) {
            return AnyValue.EXACT;
        }
        ValueReader reader = ValueReader.of(type, spelling, numbers);
        return type instanceof ValueType.Scalar
                ? new InferredValue(type.javaClass(), decimal, spelling, reader)
                : reader;
    }

    @Override
    public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
        if (token != JsonToken.VALUE_NULL && !admits(json, token)) {
            ColumnType column =
                    decimal == null ? ColumnType.of(type) : ColumnType.decimal(decimal.precision(), decimal.scale());
            throw new BadValueException(field, AnyValue.shown(json, token), "it is not a valid " + column);
        }
        return reader.read(json, token, field);
    }

    /** Returns a reader without the check of this class. */
    static ValueReader unchecked(ValueReader reader) {
        return reader instanceof InferredValue inferred ? inferred.reader : reader;
    }

    /** Returns the first of some rows whose value needs {@link #read} to check it. */
    int beforeDoubtful(FoundValues found, int count) {
        Slices slices = found.slices();
        int quote = type == Boolean.class || ValueSpelling.isNumber(type) ? 0 : 1;
        for (int row = 0; row < count; row++) {
            int start = slices.starts()[row] + quote;
            int end = start + slices.lengths()[row] - 2 * quote;
            if (!found.isNull(row)
                    && ((found.first(row) == '"') != (quote == 1) || !admits(slices.bytes(), start, end))) {
                return row;
            }
        }
        return count;
    }

    private boolean admits(byte[] bytes, int start, int end) {
        boolean isPlain = TypeInference.admitsPlainly(type, bytes, start, end)
                && (type != LocalDateTime.class || bytes[start + DATE_LENGTH] == 'T');
        return isPlain
                || (ByteSearch.find((byte) '\\', bytes, start, end) < 0
                        && admits(PlainValues.text(bytes, start, end - start)));
    }

    private boolean admits(String text) {
        return TypeInference.admits(type, text, spelling)
                && (!TypeInference.TIMES.contains(type) || CanonicalTimes.isWritten(type, text, spelling.times()))
                && (decimal == null || TypeInference.fits(decimal, text, spelling));
    }

    private boolean admits(JsonParser json, JsonToken token) {
        boolean hasKind;
        if (type == Boolean.class) {
            hasKind = token.isBoolean();
        } else if (ValueSpelling.isNumber(type)) {
            hasKind = token.isNumeric()
                    || (token == JsonToken.VALUE_STRING && TypeInference.isQuotedNotFinite(json.getString()));
        } else {
            hasKind = token == JsonToken.VALUE_STRING;
        }
        return hasKind && admits(json.getString());
    }

    @Override
    public @Nullable Object ofPath(@Nullable String text, String field) throws BadValueException {
        return reader.ofPath(text, field);
    }
}
