package io.evenkeel.error;

import io.evenkeel.internal.error.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * A failure the engine knows: a code for tools, and a message for people that names the value, the place and the way
 * out. Credentials in URLs are redacted in the message.
 */
public class EngineException extends RuntimeException {

    /** Rows may hold failures, and Java's serialisation finds them by this number: it stays as it is. */
    private static final long serialVersionUID = -2136982040876969908L;

    private final ErrorCode code;

    public EngineException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public EngineException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(message == null ? null : Credentials.redact(message), cause);
        this.code = code;
    }

    public final ErrorCode code() {
        return code;
    }

    public final ErrorKind kind() {
        return code.kind();
    }
}
