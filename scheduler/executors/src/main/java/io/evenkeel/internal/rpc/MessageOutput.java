package io.evenkeel.internal.rpc;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Writes a message in a {@link MessageForm}. Confined to one thread. */
public final class MessageOutput extends DataOutputStream {

    MessageOutput(OutputStream out) {
        super(out);
    }

    /** Writes length-prefixed bytes; null is distinct from empty. */
    public void writeBytesOrNull(byte @Nullable [] bytes) throws IOException {
        writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            write(bytes);
        }
    }

    /** Writes a field that most messages lack, by Java serialisation. */
    public void writeRare(@Nullable Object value) throws IOException {
        writeBytesOrNull(value == null ? null : MessageBytes.ofObject(value));
    }
}
