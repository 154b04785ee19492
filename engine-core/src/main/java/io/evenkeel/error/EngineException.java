package io.evenkeel.error;

import io.evenkeel.internal.error.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * An engine failure, with an error code for tools and a message that names the offending value, its location and the
 * remedy. Credentials in URLs are redacted in the message.
 */
public class EngineException extends RuntimeException {

    /** Must not change: stored rows may contain exceptions, which Java serialization identifies by this number. */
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
