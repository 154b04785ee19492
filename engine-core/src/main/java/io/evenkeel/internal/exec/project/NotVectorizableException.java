package io.evenkeel.internal.exec.project;

/** Ends the evaluation of a {@link VectorizedFunction}, which is then called for each row. Never reaches the user. */
final class NotVectorizableException extends RuntimeException {
    NotVectorizableException() {
        super(null, null, false, false);
    }

    static void unless(boolean condition) {
        if (!condition) {
            throw new NotVectorizableException();
        }
    }
}
