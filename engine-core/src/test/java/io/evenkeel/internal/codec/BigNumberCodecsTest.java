package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A decimal is stored as its scale and the bytes of its unscaled {@code BigInteger}, whatever its size. */
final class BigNumberCodecsTest {
    @Test
    @SuppressWarnings("unchecked") // the second codec is that of decimals
    void decimalsAroundEachPowerOfTwo() {
        LeafCodec<BigDecimal> codec =
                (LeafCodec<BigDecimal>) BigNumberCodecs.all().get(1);
        SplittableRandom random = new SplittableRandom(9);
        for (int bits = 0; bits < 80; bits++) {
            for (int variant = 0; variant < 6; variant++) {
                BigInteger magnitude = BigInteger.ONE.shiftLeft(bits).add(BigInteger.valueOf(variant / 2 - 1L));
                BigInteger unscaled = variant % 2 == 0 ? magnitude : magnitude.negate();
                BigDecimal value = new BigDecimal(unscaled, random.nextInt() >> random.nextInt(32));
                byte[] digits = unscaled.toByteArray();
                ByteWriter expected = new ByteWriter(0);
                expected.writeVarInt(value.scale());
                expected.writeVarInt(digits.length);
                expected.writeBytes(digits, 0, digits.length);
                ByteWriter out = new ByteWriter(0);

                codec.write(value, out);

                assertThat(out.toByteArray()).isEqualTo(expected.toByteArray());
                assertThat(codec.read(new ByteReader(out.toByteArray()))).isEqualTo(value);
            }
        }
    }
}
