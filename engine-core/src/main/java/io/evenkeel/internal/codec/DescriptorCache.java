package io.evenkeel.internal.codec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the descriptors of codecs. Every list of records has one, which is often longer than the list, so recent encodings
 * are copied and compared as bytes. Thread-safe: entries are immutable, and a lost one is computed again.
 */
final class DescriptorCache {
    private static final StringCodec STRINGS = new StringCodec();
    private static final int SLOTS = 64;

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    private record Entry(Codec<Object> codec, byte[] encoding) {}

    private final CodecRegistry registry;
    private final @Nullable Entry[] byHash = new Entry[SLOTS];

    /** By the first byte of the encoding, which is part of its length. */
    private final @Nullable Entry[] byLength = new Entry[1 << Byte.SIZE];

    DescriptorCache(CodecRegistry registry) {
        this.registry = registry;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    void write(Codec<Object> codec, ByteWriter out) {
        int slot = System.identityHashCode(codec) & (SLOTS - 1);
        Entry known = byHash[slot];
        if (known != null && known.codec() == codec) {
            out.writeBytes(known.encoding(), 0, known.encoding().length);
            return;
        }
        int start = out.position();
        STRINGS.write(codec.descriptor(), out);
        byHash[slot] = new Entry(codec, Arrays.copyOfRange(out.array(), start, out.position()));
    }

    Codec<Object> read(ByteReader in) {
        int start = in.position();
        int slot = in.remaining() == 0 ? 0 : Byte.toUnsignedInt(in.array()[start]);
        Entry known = byLength[slot];
        if (known != null && startsWith(in, known.encoding())) {
            in.skip(known.encoding().length);
            return known.codec();
        }
        Codec<Object> codec = registry.fromDescriptor(STRINGS.read(in));
        byLength[slot] = new Entry(codec, Arrays.copyOfRange(in.array(), start, in.position()));
        return codec;
    }

    private static boolean startsWith(ByteReader in, byte[] bytes) {
        return bytes.length <= in.remaining()
                && Arrays.equals(in.array(), in.position(), in.position() + bytes.length, bytes, 0, bytes.length);
    }
}
