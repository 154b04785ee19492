package io.evenkeel.avro;

import java.io.IOException;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/** Reads one encoded value as the Java type that the rows have for it. */
@FunctionalInterface
interface ValueDecoder {

    /**
     * Returns the next value.
     *
     * @throws FieldException if the Java type cannot hold it
     */
    @Nullable
    Object read(Decoder in) throws IOException;
}
