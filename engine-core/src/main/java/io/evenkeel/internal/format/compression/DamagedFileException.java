package io.evenkeel.internal.format.compression;

import java.io.IOException;

/** A compressed file was read successfully, but its content is corrupt or truncated. */
public final class DamagedFileException extends IOException {

    DamagedFileException(String message) {
        super(message);
    }

    DamagedFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
