package io.evenkeel.internal.parquet;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.io.ParquetDecodingException;
import org.jspecify.annotations.Nullable;

/**
 * A struct in Thrift's compact protocol, which encodes footers and page headers. Fields are addressed by their ids in
 * parquet.thrift. Immutable, but strings are valid only as long as the source bytes.
 *
 * <pre>
 * struct:  field ..., 0
 * field:   (delta from the previous id) * 16 + type, the id itself if the delta is 0, value
 * list:    size * 16 + type, the size itself if that nibble is 15, value ...
 * </pre>
 */
final class ThriftStruct {

    static final int TRUE = 1;
    static final int FALSE = 2;
    static final int BYTE = 3;
    static final int SHORT = 4;
    static final int INT = 5;
    static final int LONG = 6;
    private static final int DOUBLE = 7;
    static final int BINARY = 8;
    static final int LIST = 9;
    private static final int SET = 10;
    static final int STRUCT = 12;

    /** Fields with higher ids are skipped. */
    private static final int FIELDS = 16;

    private static final int MOST_DEPTH = 32;

    private final @Nullable Object[] fields = new Object[FIELDS];

    private ThriftStruct() {}

    static ThriftStruct read(PageBytes in) {
        return read(in, 0);
    }

    private static ThriftStruct read(PageBytes in, int depth) {
        ThriftStruct struct = new ThriftStruct();
        long number = 0;
        for (int head = in.readByte(); head != 0; head = in.readByte()) {
            number = head >>> 4 == 0 ? in.readSigned() : number + (head >>> 4);
            int kind = head & 15;
            Object value = kind == TRUE || kind == FALSE ? Boolean.valueOf(kind == TRUE) : value(in, kind, depth + 1);
            if (number > 0 && number < FIELDS) {
                struct.fields[(int) number] = value;
            }
        }
        return struct;
    }

    private static Object value(PageBytes in, int kind, int depth) {
        if (depth > MOST_DEPTH) {
            throw damaged();
        }
        return switch (kind) {
            case TRUE, FALSE, BYTE -> Long.valueOf(in.readByte());
            case SHORT, INT, LONG -> Long.valueOf(in.readSigned());
            case DOUBLE -> in.part(Double.BYTES);
            case BINARY -> in.part(in.readUnsigned());
            case LIST, SET -> readList(in, depth);
            case STRUCT -> read(in, depth);
            default -> throw damaged();
        };
    }

    private static List<Object> readList(PageBytes in, int depth) {
        int head = in.readByte();
        List<Object> values = new ArrayList<>();
        for (long left = head >>> 4 == 15 ? in.readUnsigned() : head >>> 4; left > 0; left--) {
            values.add(value(in, head & 15, depth + 1));
        }
        return values;
    }

    boolean has(int field) {
        return fields[field] != null;
    }

    /** Returns the id of the field that is set in a union, or 0 if it was skipped. */
    int choice() {
        int field = FIELDS - 1;
        while (field > 0 && !has(field)) {
            field--;
        }
        return field;
    }

    long number(int field) {
        return as(Long.class, fields[field]);
    }

    /** Returns a non-negative 32-bit integer. */
    int count(int field) {
        long number = number(field);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw damaged();
        }
        return (int) number;
    }

    boolean isTrue(int field) {
        return as(Boolean.class, fields[field]);
    }

    String text(int field) {
        return textOf(fields[field]);
    }

    ThriftStruct struct(int field) {
        return as(ThriftStruct.class, fields[field]);
    }

    /** Returns the size of a list. */
    int size(int field) {
        return as(List.class, fields[field]).size();
    }

    ThriftStruct structAt(int field, int index) {
        return as(ThriftStruct.class, as(List.class, fields[field]).get(index));
    }

    String textAt(int field, int index) {
        return textOf(as(List.class, fields[field]).get(index));
    }

    /** Returns a number in a list, in which true is 1. */
    long numberAt(int field, int index) {
        return as(Long.class, as(List.class, fields[field]).get(index));
    }

    PageBytes bytes(int field) {
        return as(PageBytes.class, fields[field]);
    }

    PageBytes bytesAt(int field, int index) {
        return as(PageBytes.class, as(List.class, fields[field]).get(index));
    }

    private static String textOf(@Nullable Object value) {
        PageBytes bytes = as(PageBytes.class, value);
        return new String(bytes.array(), bytes.position(), bytes.remaining(), StandardCharsets.UTF_8);
    }

    private static <T> T as(Class<T> type, @Nullable Object value) {
        if (value == null || !type.isInstance(value)) {
            throw damaged();
        }
        return type.cast(value);
    }

    private static RuntimeException damaged() {
        return new ParquetDecodingException("a header is corrupt");
    }
}
