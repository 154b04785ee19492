package io.evenkeel.internal.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Codecs by their ids in encodings. Immutable. */
final class CodecNumbers {

    private static final Codec<Object> FREE = new NoneCodec();

    /** Indexed by number, with {@link #FREE} for unused numbers. */
    private final List<Codec<Object>> codecs = new ArrayList<>(Collections.nCopies(TaggedCodec.ITSELF, FREE));

    /**
     * Indexes codecs by their unique numbers.
     *
     * @throws IllegalArgumentException with the codecs' names if two share a number, or one has none
     */
    CodecNumbers(Collection<? extends Codec<Object>> numbered) {
        for (Codec<Object> codec : numbered) {
            if (codec.number() <= 0 || codec.number() >= TaggedCodec.ITSELF) {
                throw new IllegalArgumentException(
                        "the codec " + codec.descriptor() + " has no number from 1 to " + (TaggedCodec.ITSELF - 1));
            }
            Codec<Object> other = codecs.set(codec.number(), codec);
            if (other != FREE) {
                throw new IllegalArgumentException("the codecs " + other.descriptor() + " and " + codec.descriptor()
                        + " have the same number, " + codec.number());
            }
        }
    }

    /**
     * Returns the codec with a number.
     *
     * @throws MalformedEncodingException if there is none
     */
    Codec<Object> codec(int number) {
        Codec<Object> codec = number >= 0 && number < codecs.size() ? codecs.get(number) : FREE;
        if (codec == FREE) {
            throw new MalformedEncodingException("no codec has the number " + number
                    + ": the data is corrupt, or written by a newer version of Evenkeel");
        }
        return codec;
    }

    List<Codec<Object>> codecs() {
        return codecs.stream().filter(codec -> codec != FREE).toList();
    }
}
