package io.evenkeel.internal.launcher;

/** A program was called with wrong arguments; the message names them and the correct usage. Ends with exit code 2. */
public final class UsageException extends RuntimeException {

    public UsageException(String message) {
        super(message);
    }
}
