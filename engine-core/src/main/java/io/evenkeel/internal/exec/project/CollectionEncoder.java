package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.ListEncoding;
import io.evenkeel.internal.codec.MapEncoding;
import io.evenkeel.internal.vector.Vector;
import org.jspecify.annotations.Nullable;

/** Encodes lists or maps from their child vectors without creating them. Confined to the task's thread. */
interface CollectionEncoder {
    /** Returns null if a codec needs objects. */
    static @Nullable CollectionEncoder of(Codec<Object> codec) {
        return codec instanceof ListEncoding
                ? new ListEncoder(codec)
                : codec instanceof MapEncoding ? new MapEncoder(codec) : null;
    }

    /** Replaces the first rows of a vector by their encodings. Returns false if they must be encoded as objects. */
    boolean encode(Vector column, int count);
}
