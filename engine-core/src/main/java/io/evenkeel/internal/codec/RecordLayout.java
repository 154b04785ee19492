package io.evenkeel.internal.codec;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the row type of shuffled pairs by the descriptors of the key codec and the value codec. Immutable.
 *
 * @param keyCodec descriptor of the key's codec
 * @param valueCodec descriptor of the value's codec
 * @param section distinguishes the runs of a type that alternates with another. A reducer gets the rows of a map output layout by
 *     layout, so they keep their order only if no layout returns. It is not needed to decode them, and index files omit it
 */
public record RecordLayout(String keyCodec, String valueCodec, int section) implements Serializable {

    /** Creates the layout of a map output's first section. */
    public RecordLayout(String keyCodec, String valueCodec) {
        this(keyCodec, valueCodec, 0);
    }

    /** Returns the type of the pairs. */
    public RowType rowType(CodecRegistry codecs) {
        return RowType.pair(RowType.of(codecs.fromDescriptor(keyCodec)), RowType.of(codecs.fromDescriptor(valueCodec)));
    }

    /** Written out, as for {@link io.evenkeel.id identifiers}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RecordLayout that
                && keyCodec.equals(that.keyCodec)
                && valueCodec.equals(that.valueCodec)
                && section == that.section;
    }

    @Override
    public int hashCode() {
        return 31 * keyCodec.hashCode() + valueCodec.hashCode() + section;
    }
}
