package io.evenkeel.internal.skew.diagnosis.log;

import java.io.Serial;

/** A line that is not a complete JSON value. Has no stack trace, as a corrupt log may hold millions of such lines. */
final class DamagedJson extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    DamagedJson(String message) {
        super(message, null, false, false);
    }
}
