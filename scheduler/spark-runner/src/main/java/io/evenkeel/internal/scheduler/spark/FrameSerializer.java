package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.spark.serializer.DeserializationStream;
import org.apache.spark.serializer.SerializationStream;
import org.apache.spark.serializer.Serializer;
import org.apache.spark.serializer.SerializerInstance;
import scala.reflect.ClassTag;

/**
 * Serialises the pairs of reducer and {@link Frame} in Spark's shuffle, whatever {@code spark.serializer} is. A stream retains
 * no frame and has no header, so Spark may reorder serialised frames and concatenate streams. Stateless.
 *
 * <pre>
 * byte     length of the header
 * header   varint map, reducer, sequence, records, length, remaining; long layout;
 *          int CRC32C of the header so far and the records
 * records
 * </pre>
 */
@SuppressWarnings("TypeParameterUnusedInFormals") // Spark's signatures
final class FrameSerializer extends Serializer implements Serializable {

    private static final int MAX_HEADER_BYTES = 6 * 5 + Long.BYTES + Integer.BYTES;

    @Override
    public SerializerInstance newInstance() {
        return new Instance();
    }

    @Override
    public boolean supportsRelocationOfSerializedObjects() {
        return true;
    }

    private static int checksum(byte[] header, int headerLength, byte[] records, int length) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, headerLength);
        crc.update(records, 0, length);
        return (int) crc.getValue();
    }

    private static final class Instance extends SerializerInstance {

        @Override
        public SerializationStream serializeStream(OutputStream out) {
            return new Output(out);
        }

        @Override
        public DeserializationStream deserializeStream(InputStream in) {
            return new Input(in);
        }

        @Override
        public <T> ByteBuffer serialize(T value, ClassTag<T> tag) {
            throw new UnsupportedOperationException("frames are serialised in streams only");
        }

        @Override
        public <T> T deserialize(ByteBuffer bytes, ClassTag<T> tag) {
            throw new UnsupportedOperationException("frames are serialised in streams only");
        }

        @Override
        public <T> T deserialize(ByteBuffer bytes, ClassLoader loader, ClassTag<T> tag) {
            return deserialize(bytes, tag);
        }
    }

    private static final class Output extends SerializationStream {

        private final OutputStream out;
        private final ByteWriter header = new ByteWriter(MAX_HEADER_BYTES);

        Output(OutputStream out) {
            this.out = out;
        }

        /** The key is the frame's reducer. */
        @Override
        public <T> SerializationStream writeKey(T key, ClassTag<T> tag) {
            return this;
        }

        @Override
        public <T> SerializationStream writeObject(T value, ClassTag<T> tag) {
            Frame frame = (Frame) value;
            header.reset();
            header.writeVarInt(frame.map());
            header.writeVarInt(frame.reducer());
            header.writeVarInt(frame.sequence());
            header.writeVarInt(frame.records());
            header.writeVarInt(frame.length());
            header.writeVarInt(frame.remaining());
            header.writeLong(frame.layout());
            header.writeInt(checksum(header.array(), header.position(), frame.bytes(), frame.length()));
            try {
                out.write(header.position());
                out.write(header.array(), 0, header.position());
                out.write(frame.bytes(), 0, frame.length());
            } catch (IOException e) {
                throw Undeclared.thrown(e);
            }
            return this;
        }

        @Override
        public void flush() {
            try {
                out.flush();
            } catch (IOException e) {
                throw Undeclared.thrown(e);
            }
        }

        @Override
        public void close() {
            try {
                out.close();
            } catch (IOException e) {
                throw Undeclared.thrown(e);
            }
        }
    }

    private static final class Input extends DeserializationStream {

        private final InputStream in;
        private final byte[] header = new byte[MAX_HEADER_BYTES];

        Input(InputStream in) {
            this.in = in;
        }

        /** Readers take the reducer from the frame. */
        @Override
        @SuppressWarnings("unchecked") // keys are integers
        public <T> T readKey(ClassTag<T> tag) {
            return (T) Integer.valueOf(0);
        }

        /** Spark takes any {@link EOFException} for the regular end, so a truncated frame must not throw one. */
        @Override
        @SuppressWarnings("unchecked") // values are frames
        public <T> T readObject(ClassTag<T> tag) {
            try {
                int headerLength = in.read();
                if (headerLength >= 0) {
                    return (T) read(headerLength);
                }
            } catch (EOFException e) {
                throw corrupt("is truncated");
            } catch (IOException e) {
                throw Undeclared.thrown(e);
            }
            throw Undeclared.thrown(new EOFException());
        }

        private Frame read(int headerLength) throws IOException {
            if (headerLength > MAX_HEADER_BYTES) {
                throw corrupt("has an invalid header");
            }
            readFully(header, headerLength);
            ByteReader fields = new ByteReader();
            fields.reset(header, 0, headerLength);
            int map = fields.readVarInt();
            int reducer = fields.readVarInt();
            int sequence = fields.readVarInt();
            int records = fields.readVarInt();
            int length = fields.readVarInt();
            int remaining = fields.readVarInt();
            long layout = fields.readLong();
            if (length < 0) {
                throw corrupt("has an invalid header");
            }
            byte[] bytes = new byte[length];
            readFully(bytes, length);
            if (fields.readInt() != checksum(header, headerLength - Integer.BYTES, bytes, length)) {
                throw corrupt("has a wrong checksum");
            }
            return new Frame(map, reducer, sequence, records, layout, bytes, length, remaining);
        }

        private void readFully(byte[] target, int length) throws IOException {
            if (in.readNBytes(target, 0, length) < length) {
                throw new EOFException();
            }
        }

        private static EngineException corrupt(String problem) {
            return new EngineException(ErrorCode.CORRUPT_DATA, "a block of Spark's shuffle " + problem);
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException e) {
                throw Undeclared.thrown(e);
            }
        }
    }
}
