package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DescriptorCacheTest {

    /** There are more descriptors than slots, and many of one length. */
    @Test
    void descriptorsThatShareASlotKeepTheirEncodingAndTheirCodec() {
        CodecRegistry registry = CodecRegistryTest.registry(Map.of());
        List<Object> values = List.of(1, 1L, 1.0, "a", true);
        Random random = new Random(1);
        Supplier<Object> any = () -> values.get(random.nextInt(values.size()));
        List<Codec<Object>> codecs = Stream.generate(() ->
                        registry.widened(null, Pair.of(any.get(), Pair.of(any.get(), any.get()))))
                .limit(1_000)
                .toList();
        assertThat(codecs.stream().map(Codec::descriptor).distinct()).hasSizeGreaterThan(100);

        DescriptorCache cache = new DescriptorCache(registry);
        ByteWriter cached = new ByteWriter(0);
        ByteWriter plain = new ByteWriter(0);
        for (Codec<Object> codec : codecs) {
            cache.write(codec, cached);
            new StringCodec().write(codec.descriptor(), plain);
        }
        assertThat(cached.toByteArray()).isEqualTo(plain.toByteArray());

        ByteReader in = new ByteReader();
        in.reset(cached.array(), 0, cached.position());
        codecs.forEach(codec -> assertThat(cache.read(in).descriptor()).isEqualTo(codec.descriptor()));
        assertThat(in.remaining()).isZero();
    }
}
