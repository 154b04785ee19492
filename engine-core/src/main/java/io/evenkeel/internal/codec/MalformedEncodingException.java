package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;

/** Thrown for bytes that are not a valid encoding. */
public final class MalformedEncodingException extends EngineException {

    public MalformedEncodingException(String message) {
        super(ErrorCode.CORRUPT_DATA, message);
    }

    MalformedEncodingException(String message, Throwable cause) {
        super(ErrorCode.CORRUPT_DATA, message, cause);
    }
}
