package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes structs in the compact protocol that {@link ThriftStruct} reads. The fields of a struct must be written in the order
 * of their ids, each less than 16 above the last. Confined to one thread.
 */
final class ThriftWriter {

    private static final int MAX_NIBBLE = 15;

    private final ByteWriter out = new ByteWriter(0);
    private int lastField;

    /** Writes a whole struct to a stream, and returns its length. */
    int writeTo(OutputStream target, Runnable fields) throws IOException {
        out.reset();
        struct(fields);
        target.write(out.array(), 0, out.position());
        return out.position();
    }

    private void struct(Runnable fields) {
        int outer = lastField;
        lastField = 0;
        fields.run();
        out.writeByte(0);
        lastField = outer;
    }

    private void field(int id, int type) {
        if (id <= lastField || id - lastField > MAX_NIBBLE) {
            throw new IllegalArgumentException("field " + id + " cannot follow field " + lastField);
        }
        out.writeByte((id - lastField) << 4 | type);
        lastField = id;
    }

    void struct(int id, Runnable fields) {
        field(id, ThriftStruct.STRUCT);
        struct(fields);
    }

    void emptyStruct(int id) {
        struct(id, () -> {});
    }

    void bool(int id, boolean value) {
        field(id, value ? ThriftStruct.TRUE : ThriftStruct.FALSE);
    }

    void i8(int id, int value) {
        field(id, ThriftStruct.BYTE);
        out.writeByte(value);
    }

    void i16(int id, short value) {
        field(id, ThriftStruct.SHORT);
        number(value);
    }

    void i32(int id, int value) {
        field(id, ThriftStruct.INT);
        number(value);
    }

    void i64(int id, long value) {
        field(id, ThriftStruct.LONG);
        number(value);
    }

    void binary(int id, byte[] value) {
        field(id, ThriftStruct.BINARY);
        binary(value);
    }

    void string(int id, String value) {
        binary(id, value.getBytes(StandardCharsets.UTF_8));
    }

    /** @param fields writes the fields of one element */
    <T> void structs(int id, List<T> elements, Consumer<T> fields) {
        list(id, ThriftStruct.STRUCT, elements, element -> struct(() -> fields.accept(element)));
    }

    void bools(int id, List<Boolean> elements) {
        list(id, ThriftStruct.TRUE, elements, value -> out.writeByte(value ? ThriftStruct.TRUE : ThriftStruct.FALSE));
    }

    void i32s(int id, List<Integer> elements) {
        list(id, ThriftStruct.INT, elements, value -> number(value));
    }

    void i64s(int id, List<Long> elements) {
        list(id, ThriftStruct.LONG, elements, this::number);
    }

    void binaries(int id, List<byte[]> elements) {
        list(id, ThriftStruct.BINARY, elements, this::binary);
    }

    private <T> void list(int id, int type, List<T> elements, Consumer<T> element) {
        field(id, ThriftStruct.LIST);
        out.writeByte(Math.min(elements.size(), MAX_NIBBLE) << 4 | type);
        if (elements.size() >= MAX_NIBBLE) {
            out.writeVarInt(elements.size());
        }
        elements.forEach(element);
    }

    private void number(long value) {
        out.writeVarLong((value << 1) ^ (value >> (Long.SIZE - 1)));
    }

    private void binary(byte[] value) {
        out.writeVarInt(value.length);
        out.writeBytes(value, 0, value.length);
    }
}
