package io.evenkeel.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.parsing.ResolvingGrammarGenerator;
import org.apache.avro.util.internal.Accessor;

/**
 * Encodes default values. The default of a union has the first type for which it is valid. The library takes the first
 * array, map, record or number instead, so that null becomes an empty list and a long is truncated. Stateless.
 */
final class Defaults {

    private Defaults() {}

    /**
     * Returns the default of a field in the binary encoding.
     *
     * @throws FieldException if it is not valid
     */
    static byte[] encoded(Schema.Field field) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            encode(
                    field.schema(),
                    Accessor.defaultValue(field),
                    EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (AvroRuntimeException e) {
            throw new FieldException("", "its default in the reader schema is invalid: " + e.getMessage());
        }
        return bytes.toByteArray();
    }

    private static void encode(Schema type, JsonNode value, Encoder out) throws IOException {
        if (type.isUnion()) {
            List<Schema> branches = type.getTypes();
            int index = IntStream.range(0, branches.size())
                    .filter(i -> isValid(branches.get(i), value))
                    .findFirst()
                    .orElseThrow(() -> new AvroRuntimeException(value + " has no type of its union"));
            out.writeIndex(index);
            encode(branches.get(index), value, out);
        } else if (type.getType() == Schema.Type.RECORD) {
            for (Schema.Field field : type.getFields()) {
                encode(
                        field.schema(),
                        value.has(field.name()) ? value.get(field.name()) : Accessor.defaultValue(field),
                        out);
            }
        } else if (type.getType() == Schema.Type.ARRAY) {
            out.setItemCount(value.size());
            for (JsonNode element : value) {
                encode(type.getElementType(), element, out);
            }
            out.writeArrayEnd();
        } else if (type.getType() == Schema.Type.MAP) {
            out.setItemCount(value.size());
            for (Map.Entry<String, JsonNode> entry : value.properties()) {
                out.writeString(entry.getKey());
                encode(type.getValueType(), entry.getValue(), out);
            }
            out.writeMapEnd();
        } else {
            ResolvingGrammarGenerator.encode(out, type, value);
        }
    }

    private static boolean isValid(Schema type, JsonNode value) {
        return type.isValidDefault(value)
                && (type.getType() != Schema.Type.ENUM || type.hasEnumSymbol(value.textValue()));
    }
}
