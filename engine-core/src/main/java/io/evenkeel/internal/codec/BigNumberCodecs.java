package io.evenkeel.internal.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/** The codecs of arbitrary-precision numbers. Both classes can be extended, but the codecs reject subclasses. */
final class BigNumberCodecs {

    private BigNumberCodecs() {}

    static List<LeafCodec<?>> all() {
        return List.of(new BigIntegerCodec(), new BigDecimalCodec());
    }

    private static void writeInteger(BigInteger value, ByteWriter out) {
        byte[] bytes = value.toByteArray();
        out.writeVarInt(bytes.length);
        out.writeBytes(bytes, 0, bytes.length);
    }

    private static int readLength(ByteReader in) {
        int length = in.readVarInt();
        if (length == 0) {
            throw new MalformedEncodingException("a number of zero bytes");
        }
        return length;
    }

    private static BigInteger readInteger(ByteReader in) {
        int length = readLength(in);
        return new BigInteger(in.array(), in.skip(length), length);
    }

    /** A varint length and the minimal two's complement bytes. */
    private static final class BigIntegerCodec extends LeafCodec<BigInteger> {

        BigIntegerCodec() {
            super(23, BigInteger.class, "biginteger");
        }

        @Override
        public void write(BigInteger value, ByteWriter out) {
            writeInteger(value, out);
        }

        @Override
        public BigInteger read(ByteReader in) {
            return readInteger(in);
        }

        @Override
        public void skip(ByteReader in) {
            in.skip(readLength(in));
        }
    }

    /** The scale, then the unscaled number: 1.0 and 1.00 differ, as they do for {@link BigDecimal#equals}. */
    private static final class BigDecimalCodec extends LeafCodec<BigDecimal> {

        BigDecimalCodec() {
            super(24, BigDecimal.class, "bigdecimal");
        }

        @Override
        public void write(BigDecimal value, ByteWriter out) {
            out.writeVarInt(value.scale());
            if (value.precision() > DecimalWords.MAX_DIGITS) {
                writeInteger(value.unscaledValue(), out);
                return;
            }
            long unscaled = value.scaleByPowerOfTen(value.scale()).longValue();
            int length = (Long.SIZE - Long.numberOfLeadingZeros(unscaled < 0 ? ~unscaled : unscaled)) / Byte.SIZE + 1;
            out.writeVarInt(length);
            for (int shift = Byte.SIZE * (length - 1); shift >= 0; shift -= Byte.SIZE) {
                out.writeByte((byte) (unscaled >> shift));
            }
        }

        @Override
        public BigDecimal read(ByteReader in) {
            int scale = in.readVarInt();
            int length = readLength(in);
            int start = in.skip(length);
            byte[] bytes = in.array();
            if (length > Long.BYTES) {
                return new BigDecimal(new BigInteger(bytes, start, length), scale);
            }
            long unscaled = bytes[start];
            for (int at = start + 1; at < start + length; at++) {
                unscaled = (unscaled << Byte.SIZE) | Byte.toUnsignedLong(bytes[at]);
            }
            return BigDecimal.valueOf(unscaled, scale);
        }

        @Override
        public void skip(ByteReader in) {
            in.readVarInt();
            in.skip(readLength(in));
        }
    }
}
