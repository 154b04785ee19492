package io.evenkeel.internal.codec;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the row type of shuffled pairs by the descriptors of the key codec and the value codec. Immutable.
 *
 * @param keyCodec descriptor of the key's codec
 * @param valueCodec descriptor of the value's codec
 */
public record RecordLayout(String keyCodec, String valueCodec) implements Serializable {

    /** Returns the type of the pairs. */
    public RowType rowType(CodecRegistry codecs) {
        return RowType.pair(RowType.of(codecs.fromDescriptor(keyCodec)), RowType.of(codecs.fromDescriptor(valueCodec)));
    }

    /** Written out, as for {@link io.evenkeel.id identifiers}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RecordLayout that
                && keyCodec.equals(that.keyCodec)
                && valueCodec.equals(that.valueCodec);
    }

    @Override
    public int hashCode() {
        return 31 * keyCodec.hashCode() + valueCodec.hashCode();
    }
}
