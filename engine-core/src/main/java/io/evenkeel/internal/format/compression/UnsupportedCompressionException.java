package io.evenkeel.internal.format.compression;

import java.io.IOException;

/** A valid compressed file that can't be decompressed here: it needs more memory than is available, or a dictionary. */
public final class UnsupportedCompressionException extends IOException {

    UnsupportedCompressionException(String message) {
        super(message);
    }

    UnsupportedCompressionException(String message, Throwable cause) {
        super(message, cause);
    }
}
