package io.evenkeel.internal.codec;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * A few encoded rows, sent between the driver and tasks. Immutable by convention: the array is never modified.
 *
 * @param codec descriptor of the codec of all rows
 */
@SuppressWarnings("ArrayRecordComponent") // handed over once
public record EncodedRows(String codec, int rows, byte[] bytes) implements Serializable {

    /** Encodes rows, with the codec of their class if they all have the same. */
    public static EncodedRows encode(List<?> rows, CodecRegistry codecs) {
        return encode(rows, codecs, 0);
    }

    /** Encodes rows whose length is roughly known, which avoids the copies of a growing buffer. */
    public static EncodedRows encode(List<?> rows, CodecRegistry codecs, long expectedBytes) {
        Codec<Object> codec = commonCodec(rows, codecs);
        ByteWriter out = new ByteWriter((int) Math.min(1 << 30, 1024 + expectedBytes + expectedBytes / 16));
        for (Object row : rows) {
            codec.write(row, out);
        }
        return new EncodedRows(codec.descriptor(), rows.size(), out.toByteArray());
    }

    private static Codec<Object> commonCodec(List<?> rows, CodecRegistry codecs) {
        if (rows.isEmpty()) {
            return codecs.tagged();
        }
        Codec<Object> codec = codecs.forValue(rows.get(0));
        for (Object row : rows) {
            if (!codec.accepts(row)) {
                return codecs.tagged();
            }
        }
        return codec;
    }

    /** Reads the rows back. */
    public List<Object> decode(CodecRegistry codecs) {
        Codec<Object> reading = codecs.fromDescriptor(codec);
        ByteReader in = new ByteReader(bytes);
        List<Object> decoded = new ArrayList<>(rows);
        for (int i = 0; i < rows; i++) {
            decoded.add(reading.read(in));
        }
        return decoded;
    }
}
