package io.evenkeel.internal.exec.result;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one partition of a result. They stay encoded until they are used, so that the driver can reject a result that is
 * too large before it fills the heap with objects. Confined to one thread at a time.
 *
 * <pre>
 * for each chunk: varint length, codec descriptor in UTF-8
 *                 varint rows, varlong estimated bytes once decoded
 *                 varint length, the rows
 * </pre>
 */
public final class ResultRows<T> extends AbstractList<T> {

    private final int rows;
    private final byte[] bytes;
    private final CodecRegistry codecs;
    private @Nullable List<T> decoded;

    ResultRows(int rows, byte[] bytes, CodecRegistry codecs) {
        this.rows = rows;
        this.bytes = bytes;
        this.codecs = codecs;
    }

    /** The header of rows that share a codec. */
    record Chunk(String codec, int rows, long decodedBytes, int encodedBytes) {

        byte[] header() {
            byte[] descriptor = codec.getBytes(StandardCharsets.UTF_8);
            ByteWriter out = new ByteWriter(descriptor.length + 32);
            out.writeVarInt(descriptor.length);
            out.writeBytes(descriptor, 0, descriptor.length);
            out.writeVarInt(rows);
            out.writeVarLong(decodedBytes);
            out.writeVarInt(encodedBytes);
            return out.toByteArray();
        }

        static Chunk read(ByteReader in) {
            int length = in.readVarInt();
            String codec = new String(in.array(), in.skip(length), length, StandardCharsets.UTF_8);
            return new Chunk(codec, in.readVarInt(), in.readVarLong(), in.readVarInt());
        }
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the estimated heap bytes of the decoded rows; too low rather than too high. */
    public long decodedBytes() {
        long sum = 0;
        for (ByteReader in = new ByteReader(bytes); in.remaining() > 0; ) {
            Chunk chunk = Chunk.read(in);
            sum += chunk.decodedBytes();
            in.skip(chunk.encodedBytes());
        }
        return sum;
    }

    /** Decodes the rows without keeping them, and charges them to a budget. */
    @SuppressWarnings("unchecked") // as they were written
    public void decode(ResultBudget budget, Consumer<? super T> consumer) {
        for (ByteReader in = new ByteReader(bytes); in.remaining() > 0; ) {
            Chunk chunk = Chunk.read(in);
            long rowBytes = Math.max(chunk.decodedBytes(), chunk.encodedBytes()) / chunk.rows();
            Codec<Object> codec = codecs.fromDescriptor(chunk.codec());
            for (int i = 0; i < chunk.rows(); i++) {
                budget.allocate(rowBytes);
                consumer.accept((T) codec.read(in));
            }
        }
    }

    @Override
    public int size() {
        return rows;
    }

    @Override
    public T get(int index) {
        if (decoded == null) {
            List<T> all = new ArrayList<>(rows);
            decode(ResultBudget.ofAction("the action"), all::add);
            decoded = all;
        }
        return decoded.get(index);
    }
}
