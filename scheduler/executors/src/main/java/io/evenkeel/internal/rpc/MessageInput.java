package io.evenkeel.internal.rpc;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link MessageOutput} wrote. Confined to one thread. */
public final class MessageInput extends DataInputStream {

    MessageInput(byte[] bytes, int offset) {
        super(new ByteArrayInputStream(bytes, offset, bytes.length - offset));
    }

    public byte @Nullable [] readBytesOrNull() throws IOException {
        int length = readInt();
        if (length < 0) {
            return null;
        }
        if (length > available()) {
            throw new IOException("a message that ends before its " + length + " bytes do");
        }
        byte[] bytes = new byte[length];
        readFully(bytes);
        return bytes;
    }

    /**
     * Reads an object.
     *
     * @throws IOException if it has another type, or contains a forbidden class
     */
    public <T> @Nullable T readRare(Class<T> type) throws IOException {
        byte[] bytes = readBytesOrNull();
        Object value = bytes == null ? null : MessageBytes.object(bytes, 0);
        if (value != null && !type.isInstance(value)) {
            throw new IOException("not a " + type.getSimpleName() + ", but a " + value.getClass());
        }
        return type.cast(value);
    }
}
