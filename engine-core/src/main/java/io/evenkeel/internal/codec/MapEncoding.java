package io.evenkeel.internal.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The codec of the JDK's maps, for code that writes a map without creating it. Immutable. */
public interface MapEncoding {
    /** Writes what the codec does for the unmodifiable view of a linked hash map. The keys must be distinct. */
    void writeUnmodifiable(List<@Nullable Object> keys, List<@Nullable Object> values, ByteWriter out);
}
