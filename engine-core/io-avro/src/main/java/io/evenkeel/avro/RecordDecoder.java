package io.evenkeel.avro;

import java.io.IOException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of one file. The library checks the length of an array or map against the rest of its block, but
 * with the element size of the reader schema, so it rejects valid blocks if elements were promoted or got new fields.
 * Such records are decoded from a stream, whose length the library does not know. Confined to one thread.
 */
final class RecordDecoder extends GenericDatumReader<GenericRecord> {

    private boolean mayHaveLargerElements;
    private @Nullable BinaryDecoder stream;

    RecordDecoder() {
        super(null, null, new GenericData());
    }

    /** Sets the fields that are decoded, which are some of those of the file or of a reader schema. */
    void project(Schema projection) {
        mayHaveLargerElements = projection.getFields().stream().anyMatch(field -> {
            Schema.Field stored = getSchema().getField(field.name());
            String type = field.schema().toString();
            return (stored == null || !stored.schema().equals(field.schema()))
                    && (type.contains("\"items\":") || type.contains("\"values\":"));
        });
        setExpected(projection);
    }

    @Override
    public GenericRecord read(@Nullable GenericRecord reuse, Decoder in) throws IOException {
        if (mayHaveLargerElements && in instanceof BinaryDecoder block) {
            stream = DecoderFactory.get().directBinaryDecoder(block.inputStream(), stream);
            return super.read(reuse, stream);
        }
        return super.read(reuse, in);
    }
}
