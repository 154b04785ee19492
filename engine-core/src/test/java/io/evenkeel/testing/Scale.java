package io.evenkeel.testing;

/**
 * Chooses between the reduced size of a test, for the default build, and its full size, for the long suites. A test that
 * uses it has the tag {@code scaled}, so that {@code mvn verify -Dsuite=scaled} runs it at full size.
 */
public final class Scale {
    private Scale() {}

    /** A number of seeds or rounds, or a list of variants. */
    public static <T> T of(T reduced, T full) {
        return Boolean.getBoolean("evenkeel.test.fullSize") ? full : reduced;
    }
}
