package io.evenkeel.internal.codec;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * How the records of a run of shuffle data are encoded: a key and a value, one after the other, by the codecs with
 * these descriptors. A record without a key has the key codec {@code none}. Immutable.
 *
 * @param keyCodec descriptor of the key's codec
 * @param valueCodec descriptor of the value's codec
 */
public record RecordLayout(String keyCodec, String valueCodec) implements Serializable {
    /** Stands before the codec of values where the records lie column by column. */
    public static final String COLUMNS = "columns:";

    /** The layout of blocks that have such records column by column. */
    public RecordLayout inColumns() {
        return new RecordLayout(keyCodec, COLUMNS + valueCodec);
    }

    /** Whether it is that of blocks. */
    public boolean isInColumns() {
        return valueCodec.startsWith(COLUMNS);
    }

    /** The layout of the same records one behind the other. */
    public RecordLayout inRows() {
        return isInColumns() ? new RecordLayout(keyCodec, valueCodec.substring(COLUMNS.length())) : this;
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
