package io.evenkeel.internal.shuffle.sketch;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.record.RowText;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** A key that a sketch counts, retained so that reports and rules can identify it. Immutable. */
public sealed interface KeySample extends Serializable {

    /** Keys with a longer encoding are stored only as strings. */
    int MAX_KEY_BYTES = 2_048;

    /** Orders complete keys first, so that the retained sample does not depend on arrival order. */
    Comparator<KeySample> ORDER = Comparator.<KeySample>comparingInt(sample -> sample instanceof Whole ? 0 : 1)
            .thenComparing(sample -> sample instanceof Whole whole ? whole.codec() : ((Shortened) sample).text())
            .thenComparing(
                    sample -> sample instanceof Whole whole ? whole.key() : new byte[0], Arrays::compareUnsigned);

    /** Returns the key as a string, truncated if it is long. */
    String text(CodecRegistry codecs);

    /**
     * The complete key, encoded. The array is never modified.
     *
     * @param codec the descriptor of the codec that encoded it
     */
    @SuppressWarnings("ArrayRecordComponent") // handed over once; compared by ORDER
    record Whole(String codec, byte[] key) implements KeySample {

        /** Returns the decoded key. */
        public Object decode(CodecRegistry codecs) {
            return codecs.fromDescriptor(codec).read(new ByteReader(key));
        }

        @Override
        public String text(CodecRegistry codecs) {
            return textOf(decode(codecs));
        }
    }

    /** The prefix of a key that is too long to store. */
    record Shortened(String text) implements KeySample {

        @Override
        public String text(CodecRegistry codecs) {
            return text;
        }
    }

    /** Returns a key as a string, truncated if it is long; never throws. Arrays show their elements. */
    static String textOf(@Nullable Object key) {
        return RowText.of(key);
    }
}
