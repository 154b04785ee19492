package io.evenkeel.testing;

import java.util.List;
import java.util.stream.IntStream;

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

    /**
     * Returns one of {@code shares} interleaved shares of the variants, or all of them at full size. Successive turns
     * get successive shares, so a test of a cross product still covers each value of both factors.
     */
    public static <T> List<T> share(List<T> variants, int shares, int turn) {
        int step = of(shares, 1);
        return IntStream.range(0, variants.size())
                .filter(index -> index % step == turn % step)
                .mapToObj(variants::get)
                .toList();
    }

    /** Returns the share of an enum's constant. The enum needs at least as many constants as there are shares. */
    public static <T> List<T> share(List<T> variants, int shares, Enum<?> turn) {
        List<?> turns = List.of(turn.getDeclaringClass().getEnumConstants());
        return share(variants, shares, turns.indexOf(turn));
    }
}
